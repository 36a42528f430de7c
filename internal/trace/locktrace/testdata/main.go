// Each scenario leaves a goroutine waiting for a mutex. The test refers to lines by their comments.
package main

import (
	"os"
	"sync"
	"time"
)

type node struct {
	mu sync.Mutex
	sync.RWMutex
	other   *sync.Mutex
	applied chan int
	held    chan bool
	term    int
}

func (n *node) lock() { n.mu.Lock() }

func (n *node) get() int {
	n.mu.Lock() // get
	defer n.mu.Unlock()
	return n.term
}

func (n *node) twice() {
	n.lock() // twice
	n.get()
	n.mu.Unlock()
}

func (n *node) leak(isStale bool) {
	n.mu.Lock() // leak
	if isStale {
		return // stale
	}
	n.mu.Unlock()
	n.held <- true
	<-n.applied // in the same function, but not the holder
}

func (n *node) send() {
	n.mu.Lock() // sender
	defer n.mu.Unlock()
	n.held <- true
	n.applied <- 1 // send
}

func (n *node) read() {
	n.RLock() // reader
	defer n.RUnlock()
	n.held <- true
	select { // select
	case <-n.applied:
	case <-time.After(time.Hour):
	}
}

func (n *node) forward() {
	n.mu.Lock() // forward
	n.held <- true
	n.other.Lock() // other
}

func (n *node) backward() {
	n.other.Lock() // backward
	<-n.held
	n.get()
}

// race has two mutexes, which order nothing unless the probes' own lock does.
func (n *node) race() {
	go func() {
		n.other.Lock()
		n.term++
		n.other.Unlock()
	}()
	for {
		time.Sleep(10 * time.Millisecond)
		n.get()
	}
}

func main() {
	time.AfterFunc(time.Minute, func() { os.Exit(1) })
	n := &node{other: new(sync.Mutex), applied: make(chan int), held: make(chan bool)}
	switch os.Args[1] {
	case "twice":
		n.twice()
	case "leak":
		go n.leak(false)
		<-n.held
		n.leak(true)
	case "send":
		go n.send()
		<-n.held
	case "read":
		go n.read()
		<-n.held
		n.Lock()
	case "order":
		go n.forward()
		n.backward()
	case "race":
		n.race()
	}
	n.get()
}
