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
	"github.com/raftdiag/raftdiag/internal/process/exit"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/parser"
)

// An observation is what the logs show so far.
type observation struct {
	hasBreach bool
	leader    *node // nil if unknown

	// These count only if showsMembers is set, which needs the exactly read logs of one group.
	showsMembers bool
	voters       int
	nonVoters    []*node
	faulty       []*node // by the account of members

	mu      sync.Mutex
	term    raftdiag.Term            // the highest in any line
	commit  raftdiag.Index           // the highest that a node has logged since it returned
	reached map[*node]raftdiag.Index // the highest index that each has accepted, sent, committed or applied since then
}

type section struct{ *io.SectionReader }

func (section) Close() error { return nil }

// observe diagnoses the logs up to their present ends, and sets r.seen.
func (r *run) observe() error {
	seen := &observation{reached: map[*node]raftdiag.Index{}}
	r.seen = seen

	o := diagnose.Options{Formats: r.Formats, IsOneRun: true}
	for _, n := range r.nodes {
		size := n.log.size().bytes
		o.Held = append(o.Held, parser.Held{Name: n.log.file.Name(), Size: size, Written: time.Now(),
			Open: func() io.ReadSeekCloser { return section{io.NewSectionReader(n.log.file, 0, size)} }})
	}
	o.Tap = func(source string, _ int, next func(*raftdiag.Event)) func(*raftdiag.Event) {
		return seen.follow(r.writerOf(source), next)
	}

	report, err := diagnose.Read(r.ctx, nil, o)
	if err != nil && !errors.Is(err, diagnose.ErrNothingRead) {
		return err
	}

	seen.hasBreach = slices.ContainsFunc(report.Groups, func(g raftdiag.Group) bool { return answer.FailsAudit(&g) })

	// A guessed leader may be the wrong node. Accounts need exact messages, whatever other lines are guessed.
	if len(report.Groups) == 1 && (report.Answer.Guess == nil || report.Groups[0].Accounts != nil) {
		r.observeMembers(&report.Groups[0])
	}
	return nil
}

// writerOf returns the node whose log is source, or nil.
func (r *run) writerOf(source string) *node {
	if i := slices.IndexFunc(r.nodes, func(n *node) bool { return n.log.file.Name() == source }); i >= 0 {
		return r.nodes[i]
	}
	return nil
}

// follow returns a function that notes how far the events of n get, and passes them on. n may be nil.
func (o *observation) follow(n *node, next func(*raftdiag.Event)) func(*raftdiag.Event) {
	var offered raftdiag.Index // by the last append that it received
	return func(e *raftdiag.Event) {
		defer next(e)
		o.mu.Lock()
		defer o.mu.Unlock()

		o.term = max(o.term, e.Term)
		if n == nil || e.Pos.Line <= n.returnedAt {
			return
		}

		var stored, commit raftdiag.Index
		switch isSent := e.Kind == raftdiag.Sent || e.Kind == raftdiag.HandedOver; {
		case e.Kind == raftdiag.Committed:
			commit = max(e.Commit, e.Last)
		case e.Kind == raftdiag.Applied:
			commit = e.Index
		case e.Kind == raftdiag.Received && e.Type == raftdiag.MsgApp:
			offered = e.LastIndex()
		case isSent && e.Type == raftdiag.MsgAppResp && !e.Reject:
			stored = offered
		case isSent && e.Type == raftdiag.MsgApp:
			stored, commit = e.LastIndex(), e.Commit
		}

		o.commit, o.reached[n] = max(o.commit, commit), max(o.reached[n], stored, commit)
	}
}

func (r *run) observeMembers(g *raftdiag.Group) {
	seen := r.seen
	seen.showsMembers, seen.voters = g.Accounts != nil, len(g.Voters)

	var leaders []*node
	for _, m := range g.Members {
		if m.LastLine == nil {
			continue
		}

		n := r.writerOf(m.LastLine.Source)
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

	if len(leaders) == 1 {
		seen.leader = leaders[0]
	}
}

// assignRoles returns the roles for each turn of a step. If the logs show no leader, each voter takes that role once.
func (r *run) assignRoles() (turns []roles, err error) {
	seen := r.seen
	voters := filter(r.nodes, func(n *node) bool { return !slices.Contains(seen.nonVoters, n) })
	if len(voters) < leastVoters || seen.showsMembers && seen.voters > len(voters) {
		return nil, exit.Usagef("the logs show %s, of which the Procfile starts %d; the next step needs all of them, and at least %d "+
			"(hint: add the nodes with --setup, or run raftdiag check on the logs)", phrase.CountOf(seen.voters, "voter"), len(voters), leastVoters)
	}

	for i, n := range voters {
		if n == seen.leader || !slices.Contains(voters, seen.leader) {
			turns = append(turns, roles{leader: n, followers: slices.Concat(voters[i+1:], voters[:i])})
		}
	}
	return turns, nil
}
