package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"strconv"
	"strings"
	"syscall"
)

// A process is a node as the launcher sees it.
type process struct {
	cmd     *exec.Cmd
	stdin   io.WriteCloser // the node exits when this is closed, so it cannot outlive even a killed launcher
	address string
}

// launch starts the nodes, and runs the client until it is done, is interrupted or loses its output.
func launch(f fault) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGPIPE)
	defer stop()

	program, err := os.Executable()
	if err != nil {
		return err
	}

	processes := map[int]*process{}
	defer stopAll(processes)

	nodes, err := startAll(processes, program, f, os.Stdout)
	if err != nil {
		return err
	}

	c := client{nodes: nodes, leader: 1, logger: newLogger(os.Stdout).With("component", "client")}
	c.write(ctx, healthyWrites)
	switch f {
	case killedFollowers:
		killFollowers(processes, c.leader)
	case keptVote:
		stopAll(map[int]*process{c.leader: processes[c.leader]})
		delete(processes, c.leader)
	}
	c.write(ctx, laterWrites)
	return nil
}

// startAll adds the nodes to processes, and connects to them.
func startAll(processes map[int]*process, program string, f fault, log *os.File) (connections, error) {
	var addresses []string
	for id := 1; id <= clusterSize; id++ {
		p, err := startProcess(program, id, f, log)
		if err != nil {
			return nil, fmt.Errorf("start node %d: %w", id, err)
		}
		processes[id] = p
		addresses = append(addresses, p.address)
	}

	for id, p := range processes {
		if _, err := fmt.Fprintln(p.stdin, strings.Join(addresses, " ")); err != nil {
			return nil, fmt.Errorf("configure node %d: %w", id, err)
		}
	}
	return newConnections(addresses, 0), nil
}

// startProcess returns once the node listens.
func startProcess(program string, id int, f fault, log *os.File) (p *process, err error) {
	p = &process{cmd: exec.Command(program, "-node", strconv.Itoa(id), "-fault", string(f))}
	p.cmd.Stderr = log
	if p.stdin, err = p.cmd.StdinPipe(); err != nil {
		return nil, err
	}
	stdout, err := p.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := p.cmd.Start(); err != nil {
		return nil, err
	}

	if _, err := fmt.Fscanln(stdout, &p.address); err != nil {
		stopAll(map[int]*process{id: p})
		return nil, fmt.Errorf("read its address: %w", err)
	}
	return p, nil
}

func killFollowers(processes map[int]*process, leader int) {
	for id, p := range processes {
		if id != leader {
			_ = p.cmd.Process.Kill() // it fails only if the node has already exited
			_ = p.cmd.Wait()
			delete(processes, id)
		}
	}
}

func stopAll(processes map[int]*process) {
	for _, p := range processes {
		_ = p.stdin.Close()
	}
	for _, p := range processes {
		_ = p.cmd.Wait() // a node that failed has logged why
	}
}
