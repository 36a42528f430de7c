package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/raftdiag/raftdiag/examples/internal/kv"
)

// step is the interval of the client's writes and of the status requests.
const step = 200 * time.Millisecond

// A cluster is the processes of one run. Nodes 1 to 3 bootstrap it, and node 4 may join.
type cluster struct {
	binary, dir string
	flags, env  []string
	idle        bool // the client does not write
	forwards    bool // followers pass proposals to the leader
	nodes       map[int]*server
	requests    sync.WaitGroup
	ended       time.Time // the scenario, before the servers are killed
	err         error     // the first step of the scenario that failed

	mu     sync.Mutex // guards the fields below, and the samples of each server
	writes []write
	target int // the node that the client tries first
}

type server struct {
	raftAddr, httpAddr string
	process            *os.Process
	done               chan struct{} // closed when the process has exited
	stopped            bool          // by the scenario, at some time
	retired            bool          // stopped and not started again
	samples            []sample
}

type sample struct {
	at time.Time
	kv.Status
}

func (s *server) running() bool {
	select {
	case <-s.done:
		return false
	default:
		return true
	}
}

// lastPort stays below the ephemeral range, so that no outgoing connection takes the port of a stopped node.
var lastPort, firstPort = new(atomic.Int32), 20000 + rand.Int32N(5000)

func (c *cluster) freeAddr() string {
	for range 100 {
		addr := fmt.Sprintf("127.0.0.1:%d", firstPort+lastPort.Add(1))
		if l, err := net.Listen("tcp", addr); err == nil {
			c.fail(l.Close())
			return addr
		}
	}
	c.fail(errors.New("no free port on 127.0.0.1"))
	return ""
}

func (c *cluster) fail(err error) {
	if c.err == nil {
		c.err = err
	}
}

func (c *cluster) ids() []int { return slices.Sorted(maps.Keys(c.nodes)) }

func (c *cluster) add(id int) {
	if c.nodes[id] == nil {
		c.nodes[id] = &server{raftAddr: c.freeAddr(), httpAddr: c.freeAddr()}
	}
}

func (c *cluster) logPath(id int) string { return filepath.Join(c.dir, fmt.Sprintf("node%d.log", id)) }

// boot starts three nodes and gives them time to elect a leader before the client begins.
func (c *cluster) boot() {
	c.nodes = map[int]*server{}
	for id := 1; id <= 3; id++ {
		c.add(id)
	}
	for id := 1; id <= 3; id++ {
		c.start(id)
	}
	for start := time.Now(); c.err == nil && c.leader() == 0 && time.Since(start) < 3*time.Second; {
		time.Sleep(step)
		c.poll()
	}
	c.target = 1
}

// start runs a node, with its standard output and error appended to one log.
func (c *cluster) start(id int) {
	if c.add(id); c.err != nil {
		return
	}
	s, data := c.nodes[id], fmt.Sprint("data", id)
	var peers []string
	for _, peer := range c.ids() {
		peers = append(peers, fmt.Sprintf("%d=%s", peer, c.nodes[peer].raftAddr))
	}
	c.fail(os.MkdirAll(filepath.Join(c.dir, data), 0o755))
	log, err := os.OpenFile(c.logPath(id), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if c.fail(err); err != nil {
		return
	}
	defer log.Close()
	args := []string{"-id", strconv.Itoa(id), "-dir", data, "-http", s.httpAddr, "-peers", strings.Join(peers, ",")}
	if id > 3 {
		args = append(args, "-join")
	}
	cmd := exec.Command(c.binary, append(args, c.flags...)...)
	cmd.Dir, cmd.Env, cmd.Stdout, cmd.Stderr = c.dir, append([]string{"TZ=UTC"}, c.env...), log, log
	if c.fail(cmd.Start()); c.err != nil {
		return
	}
	done := make(chan struct{})
	s.process, s.done, s.retired = cmd.Process, done, false
	go func() {
		_ = cmd.Wait() // some bugs crash the server
		close(done)
	}()
}

// stop shuts a node down cleanly.
func (c *cluster) stop(id int) {
	if c.err != nil {
		return
	}
	s := c.nodes[id]
	s.stopped, s.retired = true, true
	c.fail(s.process.Signal(syscall.SIGTERM))
	select {
	case <-s.done:
	case <-time.After(5 * time.Second):
		c.fail(fmt.Errorf("node %d does not shut down", id))
	}
}

func (c *cluster) killAll() {
	for _, s := range c.nodes {
		if s.process != nil {
			_ = s.process.Kill() // it may have crashed
			<-s.done
		}
	}
}

// wait lets the client write for d, and samples the status of each node.
func (c *cluster) wait(d time.Duration) {
	for start := time.Now(); c.err == nil && time.Since(start) < d; time.Sleep(step) {
		c.poll()
		if !c.idle {
			c.write()
		}
	}
}

func (c *cluster) poll() {
	for _, s := range c.nodes {
		if !s.running() {
			continue
		}
		c.requests.Go(func() {
			resp, err := client.Get("http://" + s.httpAddr + "/status")
			if err != nil {
				return
			}
			defer resp.Body.Close()
			var status kv.Status
			if resp.StatusCode == http.StatusOK && json.NewDecoder(resp.Body).Decode(&status) == nil {
				c.mu.Lock()
				defer c.mu.Unlock()
				s.samples = append(s.samples, sample{time.Now(), status})
			}
		})
	}
}

// leader returns the node that was seen to lead in the highest term, or 0.
func (c *cluster) leader() (leader int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	var term uint64
	for _, id := range c.ids() {
		for _, s := range c.nodes[id].samples {
			if id <= 3 && s.Leader && s.Term > term {
				leader, term = id, s.Term
			}
		}
	}
	return leader
}

// follower returns a running follower among the first three nodes.
func (c *cluster) follower() int {
	for id := 3; id > 0; id-- {
		if id != c.leader() && c.nodes[id].running() {
			return id
		}
	}
	c.fail(errors.New("no follower is running"))
	return 0
}

// roles groups the nodes by what the scenario did to them and by their reported status.
func (c *cluster) roles() map[string][]string {
	roles, leader := map[string][]string{}, c.leader()
	for _, id := range c.ids() {
		s := c.nodes[id]
		for role, has := range map[string]bool{
			"all":       true,
			"leader":    id == leader,
			"followers": id != leader && leader != 0,
			"stopped":   s.stopped,
		} {
			if has {
				roles[role] = append(roles[role], strconv.Itoa(id))
			}
		}
	}
	return roles
}
