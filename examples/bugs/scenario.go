package main

import (
	"net/http"
	"time"
)

// A scenario is what the operator does while the client writes. The servers' election timeout is 1 to 2 s.
type scenario func(*cluster)

// settle is how long a scenario keeps running after its last step.
const settle = 7 * time.Second

func steady(c *cluster) {
	c.boot()
	c.wait(settle)
}

// long is for bugs that start after about 10 commits.
func long(c *cluster) {
	c.boot()
	c.wait(3*time.Second + settle)
}

func idle(c *cluster) {
	c.idle = true
	steady(c)
}

func restartFollower(c *cluster) {
	c.boot()
	c.wait(2 * time.Second)
	id := c.follower()
	c.stop(id)
	c.wait(3 * time.Second)
	c.start(id)
	c.wait(settle)
}

func loseFollower(c *cluster) {
	c.boot()
	c.wait(2 * time.Second)
	c.stop(c.follower())
	c.wait(settle)
}

func restartAll(c *cluster) {
	c.boot()
	c.wait(2 * time.Second)
	c.killAll()
	for id := 1; id <= 3; id++ {
		c.start(id)
	}
	c.wait(2*time.Second + settle)
}

// catchUp keeps a follower down until the leader has discarded the entries that it needs.
func catchUp(c *cluster) {
	c.flags = []string{"-snapshot-every", "10"}
	c.boot()
	c.wait(time.Second)
	id := c.follower()
	c.stop(id)
	c.wait(5 * time.Second)
	c.start(id)
	c.wait(settle)
}

func join(c *cluster) {
	c.boot()
	c.wait(2 * time.Second)
	c.start(4)
	c.changeMember(http.MethodPut, 4)
}

func retire(c *cluster) {
	id := c.follower()
	c.changeMember(http.MethodDelete, id)
	c.wait(300 * time.Millisecond)
	c.stop(id)
}

func addMember(c *cluster) {
	join(c)
	c.wait(settle)
}

func replaceMember(c *cluster) {
	join(c)
	c.wait(2 * time.Second)
	retire(c)
	c.wait(settle)
}

// shrink removes both followers, one after the other.
func shrink(c *cluster) {
	c.boot()
	for range 2 {
		c.wait(1500 * time.Millisecond)
		retire(c)
	}
	c.wait(settle)
}
