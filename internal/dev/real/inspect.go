package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"
)

// An inspected system has a status command.
type inspected interface {
	// Inspect returns the status command that an operator would run for node i, and its output.
	Inspect(ctx context.Context, c *Cluster, i int) (command, output string)
}

// A watch asks all nodes for their status while a fault lasts, once a second.
type watch struct {
	mu    sync.Mutex
	texts map[int]*strings.Builder
}

// watch starts polling each node, up to most times. The outputs are complete after endLoops.
func (r *Run) watch(system System, most int) *watch {
	w := &watch{texts: map[int]*strings.Builder{}}
	asked, ok := system.(inspected)
	if !ok {
		return w
	}
	looks := 0
	r.loop(func(stopped <-chan struct{}) {
		looks++
		if looks <= most {
			var all sync.WaitGroup
			for i := range r.Nodes {
				all.Go(func() {
					ctx, cancel := context.WithTimeout(r.ctx, 2*time.Second)
					defer cancel()
					at := time.Now().UTC().Format("2006-01-02T15:04:05Z")
					command, output := asked.Inspect(ctx, r.Cluster, i)
					w.mu.Lock()
					defer w.mu.Unlock()
					if w.texts[i] == nil {
						w.texts[i] = &strings.Builder{}
					}
					fmt.Fprintf(w.texts[i], "$ date -u +%%FT%%TZ; %s\n%s\n%s\n", command, at, strings.TrimRight(output, "\n"))
				})
			}
			all.Wait()
		}
		select {
		case <-stopped:
		case <-time.After(time.Second):
		}
	})
	return w
}

// write saves each node's outputs in a file.
func (w *watch) write(dir string, nodes []*Node) error {
	for i, text := range w.texts {
		name := strings.TrimSuffix(filepath.Base(nodes[i].Log), ".log")
		if err := os.WriteFile(filepath.Join(dir, "status-"+name+".txt"), []byte(text.String()), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// curlFails formats err as curl would.
func curlFails(err error, addr string) string {
	host, port, _ := net.SplitHostPort(addr)
	switch {
	case errors.Is(err, syscall.ECONNREFUSED):
		return fmt.Sprintf("curl: (7) Failed to connect to %s port %s after 0 ms: Connection refused", host, port)
	case errors.Is(err, context.DeadlineExceeded):
		return "curl: (28) Operation timed out after 2001 milliseconds with 0 bytes received"
	}
	return "curl: (56) Recv failure: " + err.Error()
}

// curl returns the response body from node i, or the error as curl would print it.
func curl(ctx context.Context, c *Cluster, i int, addr, path string) string {
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true,
		DialContext: func(ctx context.Context, _, addr string) (net.Conn, error) { return c.dial(ctx, i, addr) }}}
	req, err := http.NewRequestWithContext(ctx, "GET", "http://"+addr+path, nil)
	if err != nil {
		return curlFails(err, addr)
	}
	resp, err := client.Do(req)
	if err != nil {
		return curlFails(err, addr)
	}
	defer resp.Body.Close()
	data, err := io.ReadAll(resp.Body)
	if err != nil {
		return curlFails(err, addr)
	}
	return string(data)
}

// Inspect asks an etcd server for the status of its Raft.
func (e *etcd) Inspect(ctx context.Context, c *Cluster, i int) (command, output string) {
	addr := c.Nodes[i].Client
	for line := range strings.Lines(curl(ctx, c, i, addr, "/debug/vars")) {
		if strings.Contains(line, "raft.status") || strings.HasPrefix(line, "curl: ") {
			output = line
		}
	}
	return "curl -Ssm2 http://" + addr + "/debug/vars | grep raft.status", output
}

// Inspect asks a NATS server for the Raft groups of its streams and consumers.
func (s *natsSystem) Inspect(ctx context.Context, c *Cluster, i int) (command, output string) {
	const path = "/raftz?acc=$G"
	addr := c.Nodes[i].Monitor
	return "curl -Ssm2 'http://" + addr + path + "'", curl(ctx, c, i, addr, path)
}

// Inspect prints the library's Stats as consul info does.
func (h *hraft) Inspect(ctx context.Context, c *Cluster, i int) (command, output string) {
	command = "curl -Ssm2 http://" + c.Nodes[i].Client + "/status"
	var stats json.RawMessage
	if err := h.call(ctx, c, i, "GET", "/status", nil, &stats); err != nil {
		return command, curlFails(err, c.Nodes[i].Client)
	}
	fields := map[string]string{}
	if err := json.Unmarshal(stats, &fields); err != nil {
		return command, err.Error()
	}
	text := "raft:\n"
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		text += "\t" + key + " = " + fields[key] + "\n"
	}
	return command, text
}
