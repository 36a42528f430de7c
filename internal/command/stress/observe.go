package stress

import (
	"errors"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/parser"
)

// An observation is what the logs show so far.
type observation struct {
	hasBreach bool
	rule      string // of the first breach
	leader    *node  // nil if unknown

	hasAllVoters bool // they are enough for a cluster, and each has written the log of a process

	// These count only if showsMembers is set, which needs the exactly read logs of one group.
	showsMembers bool
	voters       int
	nonVoters    []*node
	faulty       []*node // by the account of members

	mu            sync.Mutex
	term          raftdiag.Term  // the highest in any line
	commit        raftdiag.Index // the highest that a node has logged since it returned
	progress      map[*node]progress
	hasRaftLine   map[*node]bool
	showsArrival  bool // of a client's write
	showsSnapshot bool // that a node has received
}

// progress has the highest indexes that a node has logged since it returned.
type progress struct{ stored, committed, applied raftdiag.Index }

func (p progress) reached() raftdiag.Index { return max(p.stored, p.committed) }

type section struct{ *io.SectionReader }

func (section) Close() error { return nil }

// observe diagnoses the logs up to their present ends, and sets r.seen.
func (r *run) observe() error {
	seen := &observation{progress: map[*node]progress{}, hasRaftLine: map[*node]bool{}}
	r.seen = seen

	o := diagnose.Options{Formats: r.Formats, IsOneRun: true}
	o.Allowed = r.Allowed
	var traces []string
	for _, n := range r.nodes {
		traces = append(traces, journal.ListSegments(r.Dir, n.name)...)
		size := n.log.size().bytes
		o.Held = append(o.Held, parser.Held{Name: n.log.file.Name(), Size: size, Written: time.Now(),
			Open: func() io.ReadSeekCloser { return section{io.NewSectionReader(n.log.file, 0, size)} }})
	}
	o.Tap = func(source string, _ int, next func(*raftdiag.Event)) func(*raftdiag.Event) {
		return journal.PreferTrace(source, seen.follow(r.writerOf(source), next))
	}

	report, err := diagnose.Read(r.ctx, traces, o)
	if err != nil && !errors.Is(err, diagnose.ErrNothingRead) {
		return err
	}

	seen.hasBreach = slices.ContainsFunc(report.Groups, func(g raftdiag.Group) bool { return answer.FailsAudit(&g) })

	if g := answer.GroupOfVerdict(report); g != nil && len(g.Breaches()) > 0 {
		seen.rule = g.Breaches()[0].Rule
	}

	// A guessed leader may be the wrong node. Accounts need exact messages, whatever other lines are guessed.
	if len(report.Groups) == 1 && (report.Answer.Guess == nil || report.Groups[0].Accounts != nil) {
		r.observeMembers(&report.Groups[0])
	}
	return nil
}

// writerOf returns the node whose log or trace is source, or nil.
func (r *run) writerOf(source string) *node {
	if i := slices.IndexFunc(r.nodes, func(n *node) bool { return n.log.file.Name() == journal.LogBeside(source) }); i >= 0 {
		return r.nodes[i]
	}
	return nil
}

// follow returns a function that notes how far the events of n get, and passes them on. n may be nil.
func (o *observation) follow(n *node, next func(*raftdiag.Event)) func(*raftdiag.Event) {
	var offered raftdiag.Index // by the last append or snapshot that it received
	return func(e *raftdiag.Event) {
		defer next(e)
		o.mu.Lock()
		defer o.mu.Unlock()

		o.term = max(o.term, e.Term)
		o.showsArrival = o.showsArrival || slices.Contains(arrivals, e.Kind)
		o.showsSnapshot = o.showsSnapshot || isSnapshotReceipt(e)

		// Any program may log an error, or crash.
		if !slices.Contains([]raftdiag.Kind{raftdiag.SymptomSeen, raftdiag.Panicked, raftdiag.Garbled}, e.Kind) {
			o.hasRaftLine[n] = true
		}
		if n == nil || e.Pos.Line <= n.returnedAt {
			return
		}

		p := o.progress[n]
		switch isSent := e.Kind == raftdiag.Sent || e.Kind == raftdiag.HandedOver; {
		case e.Kind == raftdiag.Committed:
			p.committed = max(p.committed, e.Commit, e.Last)
		case e.Kind == raftdiag.Applied:
			p.applied = max(p.applied, e.Index)
			p.committed = max(p.committed, e.Index)
		case e.Kind == raftdiag.Received && e.Type == raftdiag.MsgApp:
			offered = e.LastIndex()
		case e.Kind == raftdiag.Received && e.Type == raftdiag.MsgSnap:
			offered = e.Snapshot
		case isSent && e.Type == raftdiag.MsgAppResp && !e.Reject:
			p.stored = max(p.stored, offered)
		case isSent && e.Type == raftdiag.MsgApp:
			p.stored = max(p.stored, e.LastIndex())
			p.committed = max(p.committed, e.Commit)
		}

		o.progress[n] = p
		o.commit = max(o.commit, p.committed)
	}
}

// arrivals are the kinds of event that show that a client's write has reached a node.
var arrivals = []raftdiag.Kind{raftdiag.Proposing, raftdiag.Proposed, raftdiag.ProposalDropped, raftdiag.ProposalTimedOut, raftdiag.Replied}

func isSnapshotReceipt(e *raftdiag.Event) bool {
	switch e.Kind {
	case raftdiag.SnapshotReceived:
		return true
	case raftdiag.Received:
		return e.Type == raftdiag.MsgSnap
	case raftdiag.SymptomSeen:
		return e.Symptom != nil && e.Symptom.Sign == raftdiag.SnapshotArrived
	}
	return false
}

func (r *run) observeMembers(g *raftdiag.Group) {
	seen := r.seen
	seen.showsMembers, seen.voters = g.Accounts != nil, len(g.Voters)

	var leaders []*node
	voters, lacksVoter := map[*node]bool{}, false
	for _, m := range g.Members {
		if m.LastLine == nil {
			lacksVoter = lacksVoter || m.Voter
			continue
		}

		n := r.writerOf(m.LastLine.Source)
		seen.hasRaftLine[n] = true
		if m.Voter {
			voters[n] = true
		}
		if m.Role != nil && strings.EqualFold(*m.Role, raftdiag.Leader.String()) {
			leaders = append(leaders, n)
		}
		if !seen.showsMembers {
			continue
		}

		if !m.Voter {
			seen.nonVoters = append(seen.nonVoters, n)
		}
		if slices.ContainsFunc(g.Accounts.Members, func(a raftdiag.MemberAccount) bool { return a.Name == m.Name && a.Standing.IsFault() }) {
			seen.faulty = append(seen.faulty, n)
		}
	}

	seen.hasAllVoters = !lacksVoter && len(voters) >= max(leastVoters, len(g.Voters))
	if len(leaders) == 1 {
		seen.leader = leaders[0]
	}
}
