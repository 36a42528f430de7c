package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// record saves the journals so far as a recording below dir. t holds the times and the writes. Only products with a version
// are recorded: the others have scenarios.
func (d *Drill) record(s *Stage, dir string, t Truth) {
	if s.product.version == "" {
		return
	}
	t.System, t.Version, t.Command = s.product.unit, s.product.version, s.product.command
	t.Fault, t.Variant = "healthy", strings.TrimPrefix(d.Product, t.System+"-")
	t.Impact, t.Nodes, t.Members = "none", []string{}, map[string]Member{}
	if !t.Healthy {
		t.Fault, t.Cause, t.Points = d.Name, d.Causes[0], pointsOf("node-down")
		t.Also = slices.Concat(d.Causes[1:], []string{"node-down", "node-restart"}) // the fault and its repair stop servers
		t.Partial, t.Notes = true, d.Outage+". One write was tried through each machine, so gaps were not measured."
	}
	if t.FailedWrites == t.Writes {
		t.Impact = "blocked"
	}
	if t.End != nil {
		t.Fault += "-healed"
	}
	dir = filepath.Join(dir, t.Fault)
	s.do(func() error { return os.MkdirAll(dir, 0o755) })
	for _, m := range s.remaining() {
		node := fmt.Sprintf("node%d", m.index+1)
		t.Members[node] = Member{Name: m.name, ID: strconv.Itoa(m.index + 1), Address: m.ip}
		if slices.Contains(s.odd, m) {
			t.Nodes = append(t.Nodes, node)
		}
		s.do(func() error { return copyFile(s.journal(m), filepath.Join(dir, node+".log")) })
	}
	s.do(func() error { return t.write(dir) })
}

func now() *time.Time { return new(time.Now().UTC()) }
