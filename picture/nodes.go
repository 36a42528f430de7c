package picture

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

// nodes draws the lanes: when each process ran, and which role it had.
func (b *builder) nodes() {
	tracks := make([][]*track, len(b.names))
	first, last := model.Stamp(math.MaxInt64), model.NoStamp
	if b.Recorder != nil {
		feeds := slices.Clone(b.Recorder.feeds)
		slices.SortStableFunc(feeds, func(x, y *feed) int { return cmp.Compare(x.order, y.order) })
		for _, f := range feeds {
			bystanders := b.findBystanders(f)
			var of []*track
			for _, t := range f.tracks {
				if (t.group == "" || t.group == *cmp.Or(b.LoggedAs, &b.Group.Group)) && !bystanders[t.writer] {
					of = append(of, t)
				}
			}

			slices.SortFunc(of, func(x, y *track) int {
				return cmp.Or(cmp.Compare(x.group, y.group), cmp.Compare(x.writer, y.writer), cmp.Compare(x.node, y.node))
			})
			for _, t := range of {
				if i := b.writer(t); i >= 0 {
					tracks[i] = append(tracks[i], t)
				}
			}

			for author, v := range f.activities {
				if !bystanders[author.writer] {
					first, last = min(first, v.first), max(last, v.last)
				}
			}
		}
	}

	if last != model.NoStamp {
		b.start = first
		b.m.Start, b.m.End = int64(first)/1000, int64(last-first)/1000
		if phrase.Counter(first.Time()) != "" {
			b.m.CountScale = &CountScale{Origin: phrase.TimeOfCount(0).UnixMicro() - b.m.Start, Length: phrase.CountLength.Microseconds()}
		}
	}

	states := map[string]model.NodeState{}
	for _, s := range b.Group.Nodes {
		states[s.Node] = s
	}

	missed := b.missed(tracks)
	hexIDs := screen.HexIDs(b.Group)
	for i, name := range b.names {
		n := Node{Name: hexIDs.Replace(name), Runs: []Run{}, Roles: []Role{}}
		n.Says, n.Logged = states[name].Summary, states[name].Logged
		if len(tracks[i]) > 0 {
			b.addRuns(&n, tracks[i], missed[i])
			n.Pause = b.pause(name, tracks[i], missed[i])
		}
		if !b.adoptLeaders(&n, name) {
			b.markWins(&n, name, tracks[i])
		}
		b.m.Nodes = append(b.m.Nodes, n)
	}

	b.applyAbsences(tracks)
	for i := range b.m.Nodes {
		b.m.Nodes[i].interrupt()
	}
}

// interrupt ends a node's role when its pause begins. If it still has the role after resuming, a later line shows that.
func (n *Node) interrupt() {
	if n.Pause == nil {
		return
	}
	for i := range n.Roles {
		if r := &n.Roles[i]; r.From < n.Pause[0] && r.To > n.Pause[0] {
			r.To = n.Pause[0]
		}
	}
}

// missed returns for each lane when other nodes could not reach it.
func (b *builder) missed(tracks [][]*track) [][]model.Stamp {
	out := make([][]model.Stamp, len(b.names))
	for by, list := range tracks {
		for _, t := range list {
			for _, m := range t.marks {
				if m.what != unreachable {
					continue
				}
				if of := b.laneOf(m.word); of >= 0 && of != by {
					out[of] = append(out[of], m.at)
				}
			}
		}
	}

	// Some servers log a lost peer in other words, from which the judge dates the incident. Messages show it more exactly.
	for k, e := range b.Group.Episodes {
		from, _ := b.findPeriod(k)
		start, isDated := parse(from)
		for i, name := range b.names {
			cause := findFirstCause(e, name)
			isAbsent := causes.Has(cause, causes.NodeIsDown) || cause == causes.NodeRestart || cause == causes.ProcessPaused
			if isDated && isAbsent && len(b.Group.Ledgers.Pairs) == 0 {
				out[i] = append(out[i], start)
			}
		}
	}

	for _, s := range out {
		slices.Sort(s)
	}
	return out
}

// longestGap is the longest time, in microseconds, between two lines of one candidacy or one link failure.
const longestGap = 600e6

// addRuns splits a node's tracks into process runs and roles.
func (b *builder) addRuns(n *Node, tracks []*track, missed []model.Stamp) {
	var marks []mark
	first, last := tracks[0].activity.first, tracks[0].activity.last
	for _, t := range tracks {
		marks = append(marks, t.marks...)
		first, last = min(first, t.activity.first), max(last, t.activity.last)
	}

	slices.SortStableFunc(marks, func(x, y mark) int { return cmp.Compare(x.at, y.at) })
	run := Run{From: b.at(first), End: "runs"}
	said := map[string]bool{} // the lines of this run's start
	var role *Role
	closeRole := func(at int64) {
		if role != nil {
			role.To = max(at, role.From)
			n.Roles = append(n.Roles, *role)
			role = nil
		}
	}

	before := int64(0)
	for _, m := range marks {
		at := b.at(m.at)
		if role != nil && role.Role == "candidate" && at-before > longestGap {
			closeRole(before)
		}

		before = at
		switch m.what {
		case began:
			if said[m.word] || run.End != "runs" {
				m.down = findDowntime(m, b.start+model.Stamp(run.From)*1000, tracks, missed)
				run.Last = b.at(m.down.from)
				if run.End == "runs" && m.word != model.EndsSilently {
					run.End = "died"
				} else if run.End == "runs" {
					run.End = "stopped"
				}
				run.To = b.estimateExit(run.Last, b.at(m.down.to), missed)
				closeRole(run.To)
				n.Runs = append(n.Runs, run)
				run = Run{From: b.at(m.down.to), End: "runs"}
				clear(said)
			}

			said[m.word] = true
			continue
		case ended, died:
			if m.what == died {
				run.End = "died"
			} else if run.End == "runs" {
				run.End = "stopped"
			}
			closeRole(at)
		case campaigned:
			if role != nil && role.Role == "candidate" {
				role.Times++
				role.Term = max(role.Term, uint64(m.term))
				break
			}
			closeRole(at)
			role = &Role{From: at, Role: "candidate", Term: uint64(m.term), Times: 1}
		case took:
			role = b.enterRole(n, role, m, closeRole)
		}
	}

	run.To, run.Last = b.at(last), b.at(last)
	b.end(&run, missed, b.down(n.Name, run))
	closeRole(run.To)
	n.Runs = append(n.Runs, run)
}

// findDowntime returns the silence between the beginning of a run and the next start. A program may log far more than a banner before
// the line that is recognised as its start. If peers missed it during a silence just before that, it was down then.
func findDowntime(start mark, since model.Stamp, tracks []*track, missed []model.Stamp) silence {
	const longestStartup = model.Stamp(5 * time.Second)

	down := start.down
	for _, t := range tracks {
		for _, s := range t.activity.silences {
			first, _ := slices.BinarySearch(missed, s.from)
			isMissed := first < len(missed) && missed[first] < s.to
			isJustBefore := s.from >= since && s.to <= start.at && start.at-s.to < longestStartup
			if isMissed && isJustBefore && s.to-s.from > max(down.to-down.from, longestStartup) {
				down = s
			}
		}
	}
	return down
}

// estimateExit estimates when a process ended between its last line and its next start. It uses the time at which peers
// first failed to reach it, since a healthy server may log nothing for a long time.
func (b *builder) estimateExit(last, next int64, missed []model.Stamp) int64 {
	i := sort.Search(len(missed), func(i int) bool { return b.at(missed[i]) >= last-1000 })
	if i < len(missed) && b.at(missed[i]) <= next {
		return max(b.at(missed[i]), last)
	}
	return last
}

// enterRole moves a node into the role of m and returns the role that is now open.
func (b *builder) enterRole(n *Node, role *Role, m mark, closeRole func(int64)) *Role {
	at := b.at(m.at)
	switch m.role {
	case model.Leader:
		isLeading := role != nil && role.Role == "leader"
		if isLeading && (role.Term == uint64(m.term) || m.term == 0 || role.Term == 0) {
			role.Term = max(role.Term, uint64(m.term))
			return role
		}
		closeRole(at)
		return &Role{From: at, Role: "leader", Term: uint64(m.term)}
	case model.Candidate, model.PreCandidate:
		if role != nil && role.Role == "candidate" {
			if uint64(m.term) > role.Term && role.Term > 0 {
				role.Times++
			}
			role.Term = max(role.Term, uint64(m.term))
			return role
		}
		closeRole(at)
		return &Role{From: at, Role: "candidate", Term: uint64(m.term), Times: 1}
	}

	closeRole(at)
	return nil
}

// down reports whether the report finds a node down at the end of the logs, or in an episode of its last run after which it
// logged nothing. Like the screen, the diagram infers no status on an untested server.
func (b *builder) down(name string, last Run) bool {
	if b.Group.IsStatusInferred {
		return false
	}

	for _, e := range b.Group.Episodes {
		start, _ := parse(e.Start)
		end, hasEnd := parse(e.End)
		outlastsLog := hasEnd && b.at(start) >= last.From && b.at(end) > last.Last
		endsLastRun := outlastsLog && causes.Has(findFirstCause(e, name), causes.NodeIsDown)
		if !e.Ongoing && !endsLastRun {
			continue
		}
		for _, c := range e.Causes {
			if causes.Has(c.Name, causes.NodeIsDown) && slices.Contains(c.Nodes, name) {
				return true
			}
		}
	}
	return false
}

// end decides how the last run ended. A process that the report finds down ran until peers first failed to reach it; any
// other may just have had nothing to log.
func (b *builder) end(run *Run, missed []model.Stamp, down bool) {
	switch {
	case run.End != "runs":
	case down:
		run.End, run.To = "died", b.estimateExit(run.Last, b.m.End, missed)
	default:
		run.To = b.m.End
	}
}

// findFirstCause returns the name of the first cause of e that names a node, or "".
func findFirstCause(e model.Episode, node string) string {
	for _, c := range e.Causes {
		if slices.Contains(c.Nodes, node) {
			return c.Name
		}
	}
	return ""
}

// pause returns when a node was paused, if that is the report's first cause for it.
func (b *builder) pause(name string, tracks []*track, missed []model.Stamp) *[2]int64 {
	isOfPause := func(s silence) bool {
		return slices.ContainsFunc(b.Group.Episodes, func(e model.Episode) bool {
			if b.Group.IsStatusInferred || findFirstCause(e, name) != causes.ProcessPaused {
				return false
			}
			from, _ := parse(e.Start)
			to, hasEnd := parse(e.End)
			return s.to >= from && (!hasEnd || s.from < to)
		})
	}

	var longest silence
	for _, t := range tracks {
		for _, s := range t.activity.silences {
			if s.to-s.from > longest.to-longest.from && isOfPause(s) {
				longest = s
			}
		}
	}

	if longest.to == longest.from {
		return nil
	}

	from, to := b.at(longest.from), b.at(longest.to)
	if len(b.Group.Ledgers.Pairs) == 0 { // an idle server is silent long before it is paused
		from = b.estimateExit(from, to, missed)
	}
	return &[2]int64{from, to}
}

// findBystanders returns the other programs that share a file with a node. Their clocks may be in another zone.
func (b *builder) findBystanders(f *feed) map[string]bool {
	isNode := map[string]bool{}
	for _, t := range f.tracks {
		if t.node != 0 || t.group != "" || len(t.marks) > 0 || b.laneOf(t.writer) >= 0 {
			isNode[t.writer] = true
		}
	}

	bystanders := map[string]bool{}
	for author := range f.activities {
		bystanders[author.writer] = len(isNode) > 0 && !isNode[author.writer] && author.writer != ""
	}
	return bystanders
}
