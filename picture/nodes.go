package picture

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/causes"
)

// nodes draws the lanes: when each process ran, and which role it had.
func (b *builder) nodes() {
	tracks := make([][]*track, len(b.names))
	first, last := raftdiag.Stamp(math.MaxInt64), raftdiag.NoStamp
	if b.Recorder != nil {
		feeds := slices.Clone(b.Recorder.feeds)
		slices.SortStableFunc(feeds, func(x, y *feed) int { return cmp.Compare(x.order, y.order) })
		for _, f := range feeds {
			var of []*track
			for _, t := range f.tracks {
				if t.group == "" || t.group == b.Group.Group {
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
			for _, v := range f.voices {
				first, last = min(first, v.first), max(last, v.last)
			}
		}
	}
	if last != raftdiag.NoStamp {
		b.start = first
		b.m.Start, b.m.End = int64(first)/1000, int64(last-first)/1000
	}
	missed := b.missed(tracks)
	for i, name := range b.names {
		n := Node{Name: name, Runs: []Run{}, Roles: []Role{}}
		for _, s := range b.Group.Nodes {
			if s.Node == name {
				n.Says, n.Logged = s.Summary, s.Logged
			}
		}
		if len(tracks[i]) > 0 {
			b.lives(&n, tracks[i], missed[i])
			n.Pause = b.pause(name, tracks[i])
			n.interrupt()
		}
		b.m.Nodes = append(b.m.Nodes, n)
	}
}

// interrupt ends the role that a node had when it was paused: it had it no more
// when it went on, or a later line says that it had.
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
func (b *builder) missed(tracks [][]*track) [][]raftdiag.Stamp {
	out := make([][]raftdiag.Stamp, len(b.names))
	for by, list := range tracks {
		for _, t := range list {
			for _, m := range t.marks {
				if m.what != missed {
					continue
				}
				if of := b.of(m.word); of >= 0 && of != by {
					out[of] = append(out[of], m.at)
				}
			}
		}
	}
	for _, s := range out {
		slices.Sort(s)
	}
	return out
}

// longestGap is the most time, in microseconds, between two lines of one candidacy or of one trouble with a link.
const longestGap = 600e6

// lives cuts what a node says into process runs and roles.
func (b *builder) lives(n *Node, tracks []*track, missed []raftdiag.Stamp) {
	var marks []mark
	first, last := tracks[0].voice.first, tracks[0].voice.last
	for _, t := range tracks {
		marks = append(marks, t.marks...)
		first, last = min(first, t.voice.first), max(last, t.voice.last)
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
				run.Last = b.at(m.down.from)
				if run.End == "runs" && m.word != raftdiag.EndsSilently {
					run.End = "died"
				} else if run.End == "runs" {
					run.End = "stopped"
				}
				run.To = b.heardUntil(run.Last, b.at(m.down.to), missed)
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
		case sought:
			if role != nil && role.Role == "candidate" {
				role.Times++
				role.Term = max(role.Term, uint64(m.term))
				break
			}
			closeRole(at)
			role = &Role{From: at, Role: "candidate", Term: uint64(m.term), Times: 1}
		case took:
			role = b.take(n, role, m, closeRole)
		}
	}
	run.To, run.Last = b.at(last), b.at(last)
	b.end(&run, missed, b.down(n.Name, run))
	closeRole(run.To)
	n.Runs = append(n.Runs, run)
}

// heardUntil returns when a process ended between its last line and its next
// start: when others first missed it, for a healthy server may say nothing for long.
func (b *builder) heardUntil(last, next int64, missed []raftdiag.Stamp) int64 {
	i := sort.Search(len(missed), func(i int) bool { return b.at(missed[i]) >= last-1000 })
	if i < len(missed) && b.at(missed[i]) <= next {
		return max(b.at(missed[i]), last)
	}
	return last
}

// take moves a node into the role of m and returns the role that is now open.
func (b *builder) take(n *Node, role *Role, m mark, closeRole func(int64)) *Role {
	at := b.at(m.at)
	switch m.role {
	case raftdiag.Leader:
		if role != nil && role.Role == "leader" && (role.Term == uint64(m.term) || m.term == 0) {
			return role
		}
		closeRole(at)
		return &Role{From: at, Role: "leader", Term: uint64(m.term)}
	case raftdiag.Candidate, raftdiag.PreCandidate:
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

// down reports whether the report says that a node is down when the logs end, or in an
// episode of its last run after which its log has no line.
func (b *builder) down(name string, last Run) bool {
	for _, e := range b.Group.Episodes {
		start, _ := parse(e.Start)
		if end, ok := parse(e.End); !e.Ongoing && (!ok || b.at(start) < last.From || b.at(end) <= last.Last || !causes.Has(findFirstCause(e, name), causes.NodeIsDown)) {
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

// end decides how the last run ended. A process that the report finds down lived until
// others first missed it; any other may just have had nothing to log.
func (b *builder) end(run *Run, missed []raftdiag.Stamp, down bool) {
	switch {
	case run.End != "runs":
	case down:
		run.End, run.To = "died", b.heardUntil(run.Last, b.m.End, missed)
	default:
		run.To = b.m.End
	}
}

// findFirstCause returns the name of the first cause of e that names a node, or "".
func findFirstCause(e raftdiag.Episode, node string) string {
	for _, c := range e.Causes {
		if slices.Contains(c.Nodes, node) {
			return c.Name
		}
	}
	return ""
}

// pause is when a node stood still, if that is the cause that the report names first for it.
func (b *builder) pause(name string, tracks []*track) *[2]int64 {
	isOfPause := func(s silence) bool {
		return slices.ContainsFunc(b.Group.Episodes, func(e raftdiag.Episode) bool {
			from, _ := parse(e.Start)
			to, hasEnd := parse(e.End)
			return s.to >= from && (!hasEnd || s.from < to) && findFirstCause(e, name) == "process-paused"
		})
	}
	var longest silence
	for _, t := range tracks {
		for _, s := range t.voice.silences {
			if s.to-s.from > longest.to-longest.from && isOfPause(s) {
				longest = s
			}
		}
	}
	if longest.to == longest.from {
		return nil
	}
	return &[2]int64{b.at(longest.from), b.at(longest.to)}
}
