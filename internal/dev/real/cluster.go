package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"sync"
	"syscall"
	"time"
)

// A System is a Raft implementation that can be recorded.
type System interface {
	// Build builds or locates the system's programs.
	Build(ctx context.Context) error
	// Command returns the command line of node i.
	Command(c *Cluster, i int) (path string, args []string)
	// Prepare is called before the first start of all nodes.
	Prepare(c *Cluster) error
	// Write writes through node i, and returns the error that the client sees.
	Write(ctx context.Context, c *Cluster, i int, key string, value []byte) error
	// Leader returns the index of the leader, or -1 if none is known.
	Leader(ctx context.Context, c *Cluster) int
	// Member is how the system names node i.
	Member(ctx context.Context, c *Cluster, i int) Member
}

// A Node is one member. Its data and its log persist across restarts.
type Node struct {
	Name    string // in its system
	Dir     string // its data
	Log     string // the file with its stdout and stderr
	Client  string // address for clients, as seen from its own namespace
	Socket  string // replaces Client for a system that serves on a Unix socket
	Monitor string // likewise, for systems that serve their status on a separate port
	Listen  string // address for peers
	Peer    string // address advertised to peers
	Extra   []string
	Env     []string

	cmd    *exec.Cmd
	exited chan struct{}
}

// A Cluster is the nodes of one run.
type Cluster struct {
	System  System
	Options Options
	Nodes   []*Node
	Net     Network
	Dir     string
	disks   []disk
	cgroups []string
	busy    []*exec.Cmd
	state   any                   // private to the System
	late    map[int]time.Duration // nodes that start after the others

	background []func() // each stops a loop that a fault started
}

// start starts node i, unless it runs, and does not wait for it to serve.
func (c *Cluster) start(i int) error {
	if c.running(i) {
		return nil
	}
	n := c.Nodes[i]
	path, args := c.System.Command(c, i)
	if ns := c.Net.Namespace(i); ns != "" {
		args = append([]string{"netns", "exec", ns, path}, args...)
		path = "ip"
	}
	log, err := os.OpenFile(n.Log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	defer log.Close()
	cmd := exec.Command(path, args...)
	cmd.Stdout, cmd.Stderr = log, log
	cmd.Env = append([]string{"PATH=" + os.Getenv("PATH")}, n.Env...) // some programs print their environment
	cmd.Dir = c.Dir
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := onForker(cmd.Start); err != nil {
		return fmt.Errorf("start %s: %w", n.Name, err)
	}
	exited := make(chan struct{})
	n.cmd, n.exited = cmd, exited
	if p, ok := c.Net.(*proxies); ok {
		p.started(i, cmd.Process.Pid)
	}
	go func() {
		cmd.Wait()
		close(exited)
	}()
	return nil
}

// forker is the only thread that starts processes. Pdeathsig fires when the parent thread exits, not the parent process, so
// this thread must stay alive.
var forker = sync.OnceValue(func() chan func() {
	work := make(chan func())
	go func() {
		runtime.LockOSThread()
		for f := range work {
			f()
		}
	}()
	return work
})

func onForker(f func() error) error {
	done := make(chan error)
	forker() <- func() { done <- f() }
	return <-done
}

func (c *Cluster) startAll() error {
	for i := range c.Nodes {
		if after, ok := c.late[i]; ok {
			time.AfterFunc(after, func() { c.start(i) })
		} else if err := c.start(i); err != nil {
			return err
		}
	}
	return nil
}

// running reports whether node i's process exists, even if it is paused.
func (c *Cluster) running(i int) bool {
	n := c.Nodes[i]
	if n.cmd == nil {
		return false
	}
	select {
	case <-n.exited:
		return false
	default:
		return true
	}
}

func (c *Cluster) signal(i int, s syscall.Signal) error {
	if !c.running(i) {
		return nil
	}
	return c.Nodes[i].cmd.Process.Signal(s)
}

func (c *Cluster) kill(i int) error { return c.end(i, syscall.SIGKILL) }

func (c *Cluster) stop(i int) error { return c.end(i, syscall.SIGTERM) }

func (c *Cluster) end(i int, s syscall.Signal) error {
	if !c.running(i) {
		return nil
	}
	if err := c.signal(i, s); err != nil && !errors.Is(err, os.ErrProcessDone) {
		return err
	}
	select {
	case <-c.Nodes[i].exited:
	case <-time.After(10 * time.Second):
		c.Nodes[i].cmd.Process.Kill()
		<-c.Nodes[i].exited
	}
	return nil
}

// restart stops node i with signal s and starts it again after the delay.
func (c *Cluster) restart(i int, s syscall.Signal, after time.Duration) error {
	if err := c.end(i, s); err != nil {
		return err
	}
	time.Sleep(after)
	return c.start(i)
}

// isolate sets a policy on all traffic from and to node i.
func (c *Cluster) isolate(i int, p Policy) {
	for j := range c.Nodes {
		if j != i {
			c.Net.Set(i, j, p)
			c.Net.Set(j, i, p)
		}
	}
}

// everywhere sets a policy between all nodes.
func (c *Cluster) everywhere(p Policy) {
	for i := range c.Nodes {
		c.isolate(i, p)
	}
}

func (c *Cluster) followers(leader int) (list []int) {
	for i := range c.Nodes {
		if i != leader {
			list = append(list, i)
		}
	}
	return list
}

// leader waits for a leader and returns its index.
func (c *Cluster) leader(ctx context.Context) (int, error) {
	for {
		if i := c.System.Leader(ctx, c); i >= 0 {
			return i, nil
		}
		select {
		case <-ctx.Done():
			return -1, fmt.Errorf("no leader: %w", ctx.Err())
		case <-time.After(200 * time.Millisecond):
		}
	}
}

// dial connects to an address as seen by node i, or to its socket if it has one.
func (c *Cluster) dial(ctx context.Context, i int, addr string) (net.Conn, error) {
	d := net.Dialer{}
	if socket := c.Nodes[i].Socket; socket != "" {
		return d.DialContext(ctx, "unix", socket)
	}

	ns := c.Net.Namespace(i)
	if ns == "" {
		return d.DialContext(ctx, "tcp", addr)
	}
	var conn net.Conn
	err := inNamespace(ns, func() (err error) {
		conn, err = d.DialContext(ctx, "tcp", addr)
		return err
	})
	return conn, err
}

// close releases the run's processes, network, disks and files.
func (c *Cluster) close() {
	for _, stop := range c.background {
		stop()
	}
	c.unthrottle()
	for i := range c.Nodes {
		c.signal(i, syscall.SIGCONT)
		c.kill(i)
	}
	if c.Net != nil {
		c.Net.Close()
	}
	for _, d := range c.disks {
		d.close()
	}
	for _, g := range c.cgroups {
		os.Remove(g)
	}
	os.RemoveAll(c.Dir)
}

// newCluster sets up a cluster's network and directories without starting it.
func newCluster(system System, o Options) (*Cluster, error) {
	dir, err := os.MkdirTemp("", "raftdiag-real-")
	if err != nil {
		return nil, err
	}
	c := &Cluster{System: system, Options: o, Dir: dir}
	fail := func(err error) (*Cluster, error) {
		c.close()
		return nil, err
	}
	switch o.Net {
	case "", "direct":
		c.Net, err = newDirect(o.Nodes + 1)
	case "proxy":
		c.Net, err = newProxies(o.Nodes + 1)
	case "ns":
		c.Net, err = newRouter(o.Nodes + 1)
	default:
		err = fmt.Errorf("unknown network %q", o.Net)
	}
	if err != nil {
		c.Net = nil
		return fail(err)
	}
	for i := range o.Nodes {
		if err := c.addNode(i); err != nil {
			return fail(err)
		}
	}
	return c, nil
}

// addNode sets up node i without starting it. The network has room for Options.Nodes+1 nodes.
func (c *Cluster) addNode(i int) error {
	n := &Node{Name: c.Options.name(i), Log: filepath.Join(c.Dir, fmt.Sprintf("node%d.log", i+1))}
	n.Dir = filepath.Join(c.Dir, n.Name)
	if err := os.MkdirAll(n.Dir, 0o700); err != nil {
		return err
	}
	if make, ok := diskKinds[c.Options.Disk]; ok {
		d, err := make(n.Dir)
		if err != nil {
			return err
		}
		c.disks = append(c.disks, d)
	}
	n.Listen, n.Peer = c.Net.Listen(i)
	if c.Net.Namespace(i) != "" {
		n.Client, n.Monitor = "127.0.0.1:2379", "127.0.0.1:8222"
	} else {
		a, err := freeAddr()
		if err != nil {
			return err
		}
		n.Client = a
		if n.Monitor, err = freeAddr(); err != nil {
			return err
		}
	}
	c.Nodes = append(c.Nodes, n)
	return nil
}
