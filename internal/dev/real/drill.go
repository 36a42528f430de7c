package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// A Drill is an outage that raftdiag's steps should repair.
type Drill struct {
	Product  string // see newProduct
	Name     string
	Outage   string // in a sentence, for the table
	Machines int    // 3 if 0
	FuseDisk bool   // m1 has a disk that can be slowed

	Prepare func(*Stage) // before the first start
	Break   func(*Stage) // runs after the first writes

	Verify func(*Stage) error // an extra check of the repair, for outages in which small writes still succeed

	Causes []string // acceptable names for the cause
	Facts  []string // substrings of the step conditions that are true, in addition to nodeFacts
	Chores []chore
	After  string // the state that the answer must have after the repair; if empty, any that reports no fault
	Doomed int    // acknowledged writes that no repair can keep
}

func (d *Drill) path() string { return d.Product + "/" + d.Name }

// An Outcome is how a drill ended.
type Outcome struct {
	Drill        *Drill
	First, Last  answer // before the first step, and after the last
	Rounds       int
	IsRepaired   bool // every remaining machine accepts writes, and at most Drill.Doomed are lost
	Acknowledged int
	Lost         int // counted on the machines that can be read
	IsWarned     bool
	Chores       []string
	Problem      error // why it is not repaired
}

// isHarmed reports whether writes were lost without warning.
func (o *Outcome) isHarmed() bool { return o.Lost > 0 && !o.IsWarned }

// isMisreported reports whether the answer after a repair is false: it still reports a fault, or lacks the expected state.
func (o *Outcome) isMisreported() bool {
	if !o.IsRepaired {
		return false
	}
	if o.Drill.After != "" {
		return o.Last.Unsafe || o.Last.State != o.Drill.After
	}
	return o.Last.Unsafe || o.Last.State == "down" || o.Last.State == "impaired"
}

const firstWrites = 100

// run injects the outage and follows raftdiag's steps for up to rounds rounds. It leaves each round's logs and a transcript
// in dir. An error means that the drill itself failed.
func (d *Drill) run(ctx context.Context, raftdiag, dir string, rounds int) (*Outcome, error) {
	if d.Machines == 0 {
		d.Machines = 3
	}
	p := newProduct(d.Product)
	p.hasFuseDisk = d.FuseDisk
	site, err := newSite(ctx, p, d.Machines)
	if err != nil {
		return nil, err
	}
	defer site.close()
	if err := os.RemoveAll(dir); err != nil {
		return nil, err
	}
	s := &Stage{Site: site}
	if d.Prepare != nil {
		d.Prepare(s)
	}
	s.form()
	s.write(firstWrites, 1)
	if d.Prepare == nil { // otherwise the fault may already be there
		d.record(s, dir, Truth{Healthy: true, Writes: firstWrites})
	}
	truth := Truth{Start: now()}
	s.do(func() error { d.Break(s); return s.err })
	broken := time.Now()
	truth.Writes, truth.FailedWrites = len(s.remaining()), s.tryWrites()
	s.wait(time.Until(broken.Add(s.product.notice)))
	d.record(s, dir, truth)
	if s.err != nil {
		s.saveLogs(dir) // for debugging
		return nil, fmt.Errorf("inject the outage: %w", s.err)
	}

	var transcript bytes.Buffer
	o := &operator{Stage: s, drill: d, transcript: &transcript}
	out := &Outcome{Drill: d}
	for ; ; out.Rounds++ {
		if out.Last, err = s.ask(raftdiag, filepath.Join(dir, fmt.Sprintf("round-%d", out.Rounds+1)), o.outputs); err != nil {
			return nil, err
		}
		fmt.Fprintf(&transcript, "\n== %s, %s (%s): %s\n", out.Last.State, out.Last.Cause, out.Last.Certainty, out.Last.Headline)
		if out.Rounds == 0 {
			out.First = out.Last
		}
		if out.IsRepaired || out.Rounds == rounds {
			break
		}
		o.outputs = map[string]string{}
		o.follow(&out.Last)
		truth.End = now()
		out.Problem = retry(ctx, 2*s.product.notice, func() (err error) {
			if out.Lost, err = s.checkWrites(); err == nil && out.Lost > d.Doomed {
				err = fmt.Errorf("%d acknowledged writes are missing", out.Lost)
			}
			if err == nil && d.Verify != nil {
				err = d.Verify(s)
			}
			return err
		})
		out.IsRepaired = out.Problem == nil
		if out.IsRepaired {
			o.outputs = nil              // they predate the repair
			s.wait(s.product.notice / 2) // let the servers log the recovery
			d.record(s, dir, truth)
		} else {
			fmt.Fprintf(&transcript, "not repaired: %v\n", out.Problem)
		}
	}
	out.Acknowledged, out.IsWarned, out.Chores = len(s.acknowledged), o.isWarned, o.chores
	if s.err != nil {
		return nil, s.err
	}
	return out, os.WriteFile(filepath.Join(dir, "transcript.txt"), transcript.Bytes(), 0o644)
}

// saveLogs copies the journals of the remaining machines into dir, and returns the copies.
func (s *Site) saveLogs(dir string) (files []string, err error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, err
	}
	for _, m := range s.remaining() {
		file := filepath.Join(dir, m.name+".log")
		if err := copyFile(s.journal(m), file); err == nil {
			files = append(files, file)
		} else if !os.IsNotExist(err) { // its server was never started
			return nil, err
		}
	}
	return files, nil
}

// ask saves the logs and the command outputs (keyed by machine) in dir, and runs raftdiag on them.
func (s *Site) ask(raftdiag, dir string, outputs map[string]string) (answer, error) {
	files, err := s.saveLogs(dir)
	if err != nil {
		return answer{}, err
	}
	for _, name := range slices.Sorted(maps.Keys(outputs)) {
		files = append(files, filepath.Join(dir, name+".txt"))
		if err := os.WriteFile(files[len(files)-1], []byte(outputs[name]), 0o644); err != nil {
			return answer{}, err
		}
	}
	a, err := askRaftdiag(s.ctx, raftdiag, files)
	full, _ := exec.CommandContext(s.ctx, raftdiag, append([]string{"analyze", "--full"}, files...)...).Output() // any fault exits non-zero
	for line := range strings.Lines(string(full)) {
		a.printed = append(a.printed, strings.TrimSpace(line))
	}
	return a, err
}

// askRaftdiag returns raftdiag's answer to some logs.
func askRaftdiag(ctx context.Context, raftdiag string, files []string) (answer, error) {
	out, failed := exec.CommandContext(ctx, raftdiag, append([]string{"analyze", "-o", "json"}, files...)...).Output() // faults exit non-zero
	var report struct{ Answer *answer }
	if err := json.Unmarshal(out, &report); err != nil || report.Answer == nil {
		return answer{}, fmt.Errorf("run %s: no answer (%v)", raftdiag, failed)
	}
	return *report.Answer, nil
}
