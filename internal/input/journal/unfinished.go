package journal

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal/linear"
	"github.com/raftdiag/raftdiag/model"
)

// The runner checks the clients' calls only at the end of a step or a wait. If it is interrupted or killed before, the journal may
// prove a failure all the same. What needs a timeout to pass, such as an outage, is never concluded from a part of that wait.

// A call is a record of a read or a write.
type call struct {
	kind         Kind
	node, key    string
	n            int
	began, ended time.Time
	ok           bool
	ending       ending
	reply        int // see Record
	hasExited    bool
	isCut        bool
	output       string // if it was the first to end so
	line         int64
}

func (c *call) isWrite() bool { return c.kind == Wrote || c.kind == Put }

// An ending is the same for calls that have failed for the same reason.
type ending struct{ code, number int }

// A callLog has what it takes to judge the calls of a run.
type callLog struct {
	calls     []call
	calmSince int       // the index of the first call after the last action or step
	newest    time.Time // of all records
	isClosed  bool      // the clock was set back, so later times cannot be compared with earlier ones

	replies map[int]Reply // by their number

	majorityStopped *Record // while that lasts

	// These are of the first such period in which writes have succeeded: their $N, and the nodes that were stopped.
	withoutMajority []int
	stoppedNodes    []string
}

func (l *callLog) add(r Record, line int64) {
	if r.Time.Before(l.newest) {
		l.isClosed = true
	}
	if l.isClosed {
		return
	}
	l.newest = r.Time

	switch r.Kind {
	case StepBegan, Started, Killed, Paused, Resumed, Cut, Healed:
		l.calmSince = len(l.calls)
		if r.Kind == Started || r.Kind == Resumed {
			l.majorityStopped = nil
		}
	case MajorityStopped:
		if l.withoutMajority == nil {
			l.majorityStopped = &r
		}
	case Wrote, ReadFrom, Put, Got:
		l.addCall(r, line)
	}
}

func (l *callLog) addCall(r Record, line int64) {
	if len(r.Nodes) == 0 || r.Since.IsZero() || r.Since.After(r.Time) {
		return
	}

	c := call{kind: r.Kind, node: r.Nodes[0], key: r.Key, n: r.N, began: r.Since, ended: r.Time, ok: r.OK,
		reply: r.Reply, isCut: r.IsCut, output: r.Output, line: line}
	if r.Exit != nil {
		c.hasExited, c.ending = true, ending{*r.Exit, r.Ending}
	}
	l.calls = append(l.calls, c)

	if _, isKnown := l.replies[r.Reply]; r.Reply != 0 && !isKnown {
		l.replies[r.Reply] = NewReply(r.Output)
	}

	if stop := l.majorityStopped; stop != nil && r.Kind == Wrote && r.OK && r.Since.After(stop.Time) {
		l.withoutMajority, l.stoppedNodes = append(l.withoutMajority, r.N), stop.Nodes
	}
}

// DescribeNoMajority returns the failure for writes that began and succeeded while a majority was stopped.
func DescribeNoMajority(writes []int, stopped []string) *Record {
	return &Record{Outcome: model.StressNoMajority, Writes: writes,
		Summary: fmt.Sprintf("%s began and succeeded without a majority, while %s were stopped.",
			phrase.CountOf(len(writes), "write"), phrase.List(stopped))}
}

// judgeUnfinished gives a run without an outcome the failure that its journal proves, if there is one.
func (j *Journal) judgeUnfinished() {
	if j.Run.Outcome != model.StressUnfinished {
		return
	}

	// A node that has escaped the signals was never stopped. What clients have read holds all the same.
	if j.hasEscaped {
		j.failure, j.log.withoutMajority = nil, nil
	}

	// What the runner has concluded rests on its own comparison of the replies.
	if j.failure == nil {
		j.dropRefusals()
	}

	// The order is the runner's.
	failure := cmp.Or(j.failure, j.log.findLoss(j.findTimeout()), FindViolation(j.log.listHistories()))
	if failure == nil && len(j.log.withoutMajority) > 0 {
		failure, j.Run.StoppedMajority = DescribeNoMajority(j.log.withoutMajority, j.log.stoppedNodes), j.log.stoppedNodes
	}
	if failure != nil {
		j.setOutcome(*failure, j.log.findLine(failure.Witness))
	}
}

// dropRefusals keeps the writes that may have been refused from accusing the cluster.
func (j *Journal) dropRefusals() {
	refused := j.log.dropRefusals()
	j.log.withoutMajority = slices.DeleteFunc(j.log.withoutMajority, func(n int) bool { return refused[n] })

	isRefused := map[model.StressSuccess]bool{}
	for n := range refused {
		isRefused[j.acks[n].success()] = true
	}
	j.Run.Successes = slices.DeleteFunc(j.Run.Successes, func(s model.StressSuccess) bool { return isRefused[s] })
	j.Run.Acknowledged -= len(refused)
}

// findTimeout returns the run's --timeout.
func (j *Journal) findTimeout() time.Duration {
	words := j.Origin.Arguments
	for i := 1; i < len(words); i++ {
		if timeout, err := time.ParseDuration(words[i]); err == nil && words[i-1] == "--timeout" {
			return timeout
		}
	}
	return DefaultTimeout
}

// listHistories returns the history of each key of --linearizable. A record is written after its call has ended, which only makes more
// calls concurrent.
func (l *callLog) listHistories() (histories []*History) {
	isRecorded := map[int]bool{linear.Missing: true}
	for _, c := range l.calls {
		if c.kind == Put {
			isRecorded[c.n] = true
		}
	}

	byKey := map[string]*History{}
	for _, c := range l.calls {
		// A put that was still running at the end has no record, so a get of its value cannot be placed.
		if isChecked := c.kind == Put || c.kind == Got && c.ok && isRecorded[c.n]; !isChecked {
			continue
		}

		h := byKey[c.key]
		if h == nil {
			h = &History{Key: c.key, Origin: l.calls[0].began}
			byKey[c.key], histories = h, append(histories, h)
		}
		h.Add(c.node, linear.Operation{IsWrite: c.kind == Put, Value: c.n, Began: c.began.Sub(h.Origin), Ended: c.ended.Sub(h.Origin),
			IsOpen: !c.ok})
	}
	return histories
}

// findLine returns the line of the last get that has returned the wrong value of a witness. That may be nil, and the line is then 0.
func (l *callLog) findLine(w *model.StressWitness) (line int64) {
	if w == nil {
		return 0
	}

	read := w.WrongRead()
	for _, c := range l.calls {
		if c.kind == Got && c.key == w.Key && c.node == read.Node && c.n == read.Value {
			line = c.line
		}
	}
	return line
}
