package stress

import (
	"errors"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// An observation is what the logs show so far.
type observation struct {
	at         time.Time
	end        mark
	isWindow   bool
	returnedAt map[*node]moment // of each node, at that time

	hasBreach  bool   // by the whole logs
	rule       string // of the first breach
	needsAudit bool   // a window has shown one since they were last read

	leader       *node // nil if unknown
	showsLeaders bool  // this or an earlier observation has had one

	group *model.Group // nil unless the logs are of one group, and their meaning is not guessed

	hasAllVoters bool // they are enough for a cluster, and each has written the log of a process

	// These count only if showsMembers is set, which needs the exactly read logs of one group.
	showsMembers bool
	voters       int
	nonVoters    []*node
	faulty       []*node // by the account of members

	mu            sync.Mutex
	term          model.Term  // the highest in any line
	commit        model.Index // the highest that a node has logged since it returned
	progress      map[*node]progress
	hasRaftLine   map[*node]bool
	showsArrival  bool // of a client's write
	showsSnapshot bool // that a node has received
}

// progress has the highest indexes that a node has logged since it returned.
type progress struct{ stored, committed, applied model.Index }

func (p progress) reached() model.Index { return max(p.stored, p.committed) }

type section struct{ *io.SectionReader }

func (section) Close() error { return nil }

// observe diagnoses the logs up to their present ends, and sets r.seen. It may read only a window; see window.go.
func (r *run) observe() error {
	if err := r.observeFrom(r.findWindow()); err != nil || !r.seen.isWindow {
		return err
	}

	// Many servers log their leader only when it changes.
	isFaultInForce := slices.ContainsFunc(r.nodes, func(n *node) bool { return !n.isUp.Load() || n.isApart() })
	if r.seen.leader == nil && r.seen.showsLeaders && !isFaultInForce {
		return r.observeAll()
	}
	return nil
}

func (r *run) observeAll() error { return r.observeFrom(window{}) }

// observeUntil is observe for a wait that fails at a deadline. It reads the whole logs a few times before that.
func (r *run) observeUntil(deadline time.Time) error {
	if time.Until(deadline) < r.Timeout/2 && time.Since(r.readWholeAt) > r.Timeout/8 {
		return r.observeAll()
	}
	return r.observe()
}

func (r *run) observeFrom(w window) error {
	earlier, from := r.seen, w.logs
	seen := &observation{
		at: time.Now(), end: r.measureLogs(), isWindow: from != nil,
		returnedAt: map[*node]moment{}, progress: map[*node]progress{}, hasRaftLine: map[*node]bool{},
	}
	r.seen = seen

	o := diagnose.Options{Formats: r.Formats, IsOneRun: true}
	o.Allowed = r.Allowed
	var traces []string
	for _, n := range r.nodes {
		segments, isWhole := w.selectSegments(r.Dir, n.name)
		traces = append(traces, segments...)
		seen.isWindow = seen.isWindow || !isWhole

		seen.returnedAt[n] = n.returnedAt
		size := seen.end[n].bytes - from[n].bytes
		o.Held = append(o.Held, parser.Held{Name: n.log.file.Name(), Size: size, Written: time.Now(),
			Open: func() io.ReadSeekCloser { return section{io.NewSectionReader(n.log.file, from[n].bytes, size)} }})
	}
	o.Tap = func(source string, _ int, next func(*model.Event)) func(*model.Event) {
		n := r.writerOf(source)
		return journal.PreferTrace(source, seen.follow(n, from[n].lines, next))
	}

	report, err := diagnose.Read(r.ctx, traces, o)
	if err != nil && !errors.Is(err, diagnose.ErrNothingRead) {
		return err
	}

	seen.hasBreach = slices.ContainsFunc(report.Groups, func(g model.Group) bool { return answer.FailsAudit(&g) })

	if g := answer.GroupOfVerdict(report); g != nil && len(g.Breaches()) > 0 {
		seen.rule = g.Breaches()[0].Rule
	}

	// A guessed leader may be the wrong node. Accounts need exact messages, whatever other lines are guessed.
	if len(report.Groups) == 1 && (report.Answer.Guess == nil || report.Groups[0].Accounts != nil) {
		r.observeMembers(&report.Groups[0])
	}

	seen.showsLeaders = seen.leader != nil || earlier.showsLeaders
	if seen.isWindow {
		seen.needsAudit, r.hasReadWindow = seen.hasBreach, true
		seen.inherit(earlier)
	} else {
		r.readWholeAt = time.Now()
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

// follow returns a function that notes how far the events of n get, and passes them on. n may be nil. skipped is how many
// lines precede the window.
func (o *observation) follow(n *node, skipped int64, next func(*model.Event)) func(*model.Event) {
	var offered model.Index // by the last append or snapshot that it received
	return func(e *model.Event) {
		defer next(e)
		o.mu.Lock()
		defer o.mu.Unlock()

		o.term = max(o.term, e.Term)
		o.showsArrival = o.showsArrival || slices.Contains(arrivals, e.Kind)
		o.showsSnapshot = o.showsSnapshot || isSnapshotReceipt(e)

		// Any program may log an error, or crash.
		if !slices.Contains([]model.Kind{model.SymptomSeen, model.Panicked, model.Garbled}, e.Kind) {
			o.hasRaftLine[n] = true
		}
		if n == nil || !n.returnedAt.precedes(e, skipped) {
			return
		}

		p := o.progress[n]
		switch isSent := e.Kind == model.Sent || e.Kind == model.HandedOver; {
		case e.Kind == model.Committed:
			p.committed = max(p.committed, e.Commit, e.Last)
		case e.Kind == model.Applied:
			p.applied = max(p.applied, e.Index)
			p.committed = max(p.committed, e.Index)
		case e.Kind == model.Received && e.Type == model.MsgApp:
			offered = e.LastIndex()
		case e.Kind == model.Received && e.Type == model.MsgSnap:
			offered = e.Snapshot
		case isSent && e.Type == model.MsgAppResp && !e.Reject:
			p.stored = max(p.stored, offered)
		case isSent && e.Type == model.MsgApp:
			p.stored = max(p.stored, e.LastIndex())
			p.committed = max(p.committed, e.Commit)
		}

		o.progress[n] = p
		o.commit = max(o.commit, p.committed)
	}
}

// A moment is a place in a node's log and in its trace.
type moment struct {
	lines int64 // of its log before that
	time  time.Time
}

func (n *node) now() moment { return moment{n.log.size().lines, time.Now()} }

// precedes reports whether the node wrote e after m. skipped is how many lines of its log precede the window.
func (m moment) precedes(e *model.Event, skipped int64) bool {
	// Each segment counts its own lines, and the hooks use this machine's clock. A log may have any time, or none.
	if isOfTrace := journal.LogBeside(e.Pos.Source) != e.Pos.Source; isOfTrace {
		return !e.Time.Time().Before(m.time)
	}
	return skipped+e.Pos.Line > m.lines
}

// arrivals are the kinds of event that show that a client's write has reached a node.
var arrivals = []model.Kind{model.Proposing, model.Proposed, model.ProposalDropped, model.ProposalTimedOut, model.Replied}

func isSnapshotReceipt(e *model.Event) bool {
	switch e.Kind {
	case model.SnapshotReceived:
		return true
	case model.Received:
		return e.Type == model.MsgSnap
	case model.SymptomSeen:
		return e.Symptom != nil && e.Symptom.Sign == model.SnapshotArrived
	}
	return false
}

func (r *run) observeMembers(g *model.Group) {
	seen := r.seen
	seen.group = g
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
		if m.Role != nil && strings.EqualFold(*m.Role, model.Leader.String()) {
			leaders = append(leaders, n)
		}
		if !seen.showsMembers {
			continue
		}

		if !m.Voter {
			seen.nonVoters = append(seen.nonVoters, n)
		}
		if slices.ContainsFunc(g.Accounts.Members, func(a model.MemberAccount) bool { return a.Name == m.Name && a.Standing.IsFault() }) {
			seen.faulty = append(seen.faulty, n)
		}
	}

	seen.hasAllVoters = !lacksVoter && len(voters) >= max(leastVoters, len(g.Voters))
	if len(leaders) == 1 {
		seen.leader = leaders[0]
	}
}
