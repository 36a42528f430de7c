package main

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/examples/internal/kv"
)

var client = &http.Client{Timeout: 2 * kv.Timeout}

// A write is a finished request of the client.
type write struct {
	start time.Time
	ok    bool
}

// request returns the status code of the response, or 0 if there is none.
func request(method, url, body string) int {
	req, err := http.NewRequest(method, url, strings.NewReader(body))
	if err != nil {
		return 0
	}
	resp, err := client.Do(req)
	if err != nil {
		return 0
	}
	defer resp.Body.Close()
	return resp.StatusCode
}

// write puts a new key in the background. It uses the nodes round-robin if the server forwards proposals, and otherwise the
// node that accepted the last write. After a "not the leader" error it tries the others.
func (c *cluster) write() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.forwards {
		c.target = c.target%3 + 1
	}
	ids := []int{c.target, c.target%3 + 1, (c.target+1)%3 + 1}
	ids = slices.DeleteFunc(ids, func(id int) bool { return !c.nodes[id].running() })
	addrs := map[int]string{}
	for _, id := range ids {
		addrs[id] = c.nodes[id].httpAddr
	}
	w := write{start: time.Now()}
	c.requests.Go(func() {
		for _, id := range ids {
			code := request(http.MethodPut, fmt.Sprintf("http://%s/keys/%d", addrs[id], w.start.UnixNano()), strings.Repeat("v", 100))
			if code == http.StatusMisdirectedRequest {
				c.mu.Lock()
				c.target = id%3 + 1
				c.mu.Unlock()
				continue
			}
			w.ok = code == http.StatusOK
			break
		}
		c.mu.Lock()
		defer c.mu.Unlock()
		c.writes = append(c.writes, w)
	})
}

// changeMember asks the leader to add (PUT) or remove (DELETE) a node. A new node has time to open its ports first.
func (c *cluster) changeMember(method string, id int) {
	c.wait(2 * step)
	leader := c.leader()
	if leader == 0 {
		c.fail(fmt.Errorf("%s member %d: no leader", method, id))
	}
	if c.err != nil {
		return
	}
	url := fmt.Sprintf("http://%s/members/%d", c.nodes[leader].httpAddr, id)
	if code := request(method, url, c.nodes[id].raftAddr); code != http.StatusOK {
		c.fail(fmt.Errorf("%s member %d: status %d", method, id, code))
	}
}
