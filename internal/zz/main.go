package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"io"
	"os"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/diagnose"
)

type Case struct {
	Name, Dir string
	Args      []string
}

func open(c Case) (*diagnose.Logs, diagnose.Options) {
	os.Chdir(c.Dir)
	o := diagnose.Options{Workers: 1, Complete: slices.Contains(c.Args, "--complete")}
	l, _ := diagnose.Open(context.Background(), slices.DeleteFunc(slices.Clone(c.Args), func(s string) bool { return s == "--complete" }), o)
	return l, o
}

var mutate func([]Case)

func main() {
	debug.SetGCPercent(400)
	var cases []Case
	b, _ := os.ReadFile("/tmp/z/cases.json")
	json.Unmarshal(b, &cases)
	if os.Args[1] == "mkcut" {
		for _, c := range cases {
			var t struct {
				End     time.Time
				Healthy bool
			}
			b, _ := os.ReadFile(c.Dir + "/truth.json")
			if json.Unmarshal(b, &t); t.End.IsZero() || t.Healthy {
				continue
			}
			os.Chdir(c.Dir)
			last := map[string]int64{}
			diagnose.Open(context.Background(), c.Args, diagnose.Options{Workers: 1, Tap: func(s string, _ int, next func(*raftdiag.Event)) func(*raftdiag.Event) {
				return func(e *raftdiag.Event) {
					if e.Time != raftdiag.NoStamp && int64(e.Time) >= t.End.UnixNano()-5e8 && (last[s] == 0 || e.Pos.Line < last[s]) {
						last[s] = e.Pos.Line
					}
					next(e)
				}
			}})
			n := Case{Name: "cut/" + c.Name[5:], Dir: "/tmp/z/cut/" + c.Name[5:]}
			os.MkdirAll(n.Dir, 0o755)
			for _, a := range c.Args {
				b, _ := os.ReadFile(a)
				if z, err := gzip.NewReader(bytes.NewReader(b)); err == nil {
					b, _ = io.ReadAll(z)
				}
				if last[a] > 0 {
					b = bytes.Join(bytes.SplitAfter(b, []byte("\n"))[:last[a]-1], nil)
				}
				a = strings.TrimSuffix(a, ".gz")
				os.WriteFile(n.Dir+"/"+a, b, 0o644)
				n.Args = append(n.Args, a)
			}
			cases = append(cases, n)
			for _, a := range n.Args[:min(len(n.Args), 3)] {
				cases = append(cases, Case{"one/" + c.Name[5:] + "/" + a, n.Dir, []string{a}})
			}
		}
		b, _ := json.Marshal(cases)
		os.WriteFile("/tmp/z/cases.json", b, 0o644)
		return
	}
	re := regexp.MustCompile(os.Args[2])
	cases = slices.DeleteFunc(cases, func(c Case) bool { return !re.MatchString(c.Name) })
	if os.Args[1] == "mutate" {
		mutate(cases)
		return
	}
	f, _ := os.Create(os.Args[1])
	enc := json.NewEncoder(f)
	for _, c := range cases {
		l, o := open(c)
		if l == nil {
			continue
		}
		r, _ := l.Report(o)
		if r == nil {
			enc.Encode(map[string]any{"name": c.Name, "dir": c.Dir, "eps": "CRASH"})
			continue
		}
		eps := ""
		for _, g := range r.Groups[:min(len(r.Groups), 3)] {
			for _, e := range g.Episodes {
				if e.FailurePoint != nil {
					eps += *e.FailurePoint
				}
				if len(e.Causes) > 0 {
					eps += ":" + e.Causes[0].Name
				}
				eps += ";"
			}
		}
		enc.Encode(map[string]any{"name": c.Name, "dir": c.Dir, "verdict": r.Verdict, "answer": r.Answer, "eps": eps})
	}
}
