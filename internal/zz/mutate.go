//go:build mut

package main

import (
	"crypto/sha1"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/zz/m"
)

func init() {
	mutate = func(cases []Case) {
		type in struct {
			name  string
			run   func() [20]byte
			sum   [20]byte
			cost  time.Duration
			fired [8192]bool
		}
		var ins []*in
		for _, c := range cases {
			l, o := open(c)
			if l == nil || len(l.Timelines.Speakers())+len(l.Timelines.HintSpeakers()) == 0 {
				continue
			}
			ho := diagnose.ZZ(l, o)
			ho.Text = func(raftdiag.Position) string { return "" }
			groups, _ := json.Marshal(hypotheses.Alone(l.Timelines, ho, 1))
			x := &in{name: c.Name, run: func() (s [20]byte) {
				defer func() { recover() }()
				var g []raftdiag.Group
				json.Unmarshal(groups, &g)
				var k []any
				for _, g := range hypotheses.Conclude(l.Timelines, g, ho).Groups {
					k = append(k, g.Verdict, g.Violations)
					if a := g.Answer; a != nil {
						k = append(k, a.State, a.Cause, a.CauseNodes, a.Certainty, a.FailurePoint)
					}
					for _, e := range g.Episodes {
						k = append(k, e.FailurePoint, e.Impact)
						if len(e.Causes) > 0 {
							k = append(k, e.Causes[0].Name, e.Causes[0].Nodes)
						}
					}
				}
				b, _ := json.Marshal(k)
				return sha1.Sum(b)
			}}
			m.Fired = [8192]bool{}
			x.sum = x.run()
			x.fired = m.Fired
			t := time.Now()
			if x.run() != x.sum {
				fmt.Println("unstable", c.Name)
				continue
			}
			x.cost = time.Since(t)
			ins = append(ins, x)
		}
		slices.SortFunc(ins, func(a, b *in) int { return int(a.cost - b.cost) })
		var total time.Duration
		for _, x := range ins {
			total += x.cost
		}
		fmt.Println(len(ins), "inputs", total)
		var clauses []map[string]any
		b, _ := os.ReadFile("/tmp/z/clauses.json")
		json.Unmarshal(b, &clauses)
		clauses = m.Names
		f, _ := os.Create("/tmp/z/idleobs.jsonl")
		for id, c := range clauses {
			m.Off[id] = true
			n, idle := 0, true
			for k, x := range ins {
				if !x.fired[id] {
					continue
				}
				n++
				if x.run() != x.sum {
					idle = false
					copy(ins[1:k+1], ins[:k]) // it may decide the next clause too
					ins[0] = x
					break
				}
				if n >= 1500 {
					idle = false // it fires everywhere: a guard or a shortcut
					break
				}
			}
			if m.Off[id] = idle; idle {
				c["Fired"] = n
				json.NewEncoder(f).Encode(c)
			}
		}
	}
}
