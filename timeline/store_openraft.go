package timeline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// An OpenraftLog is the state of the openraft nodes of one process at the end of its log. A debug log has hundreds of
// lines for each write, so they update this state and are not kept. systems/openraft/lines.yaml marks them by their What.
type OpenraftLog struct {
	Nodes []*OpenraftNode
	End   model.Stamp
	Panic model.Position // the first panic of a runtime thread since the last start

	groups   map[string][]*OpenraftNode
	starting []model.Event   // the lines of a start, until one gives the node's ID
	members  model.Event     // the last call of Raft::initialize, until a campaign shows that it was accepted
	quitting []*OpenraftNode // the nodes whose RaftCore has left its loop, and has not yet logged the error
	backlog  int             // ticks and requests that were queued, less those that a RaftCore took
}

// An OpenraftNode is one Raft instance since its last start.
type OpenraftNode struct {
	Group, ID   string // the ID is empty for the lines that cannot be attributed, such as most info lines of a test
	Starts      int
	Initialized []model.Event // the first two accepted calls of Raft::initialize, in any run

	Start, Stop, Seen Streak
	Metrics           model.Event // the last report; debug level only
	Vote              model.Event // the last campaign, or line that names the leader
	Voters            []model.Member
	Faults            map[string]*Streak // by condition
	Links             map[string]*OpenraftLink

	// What the node has waited for, without progress. Blocked begins at RaftCore's last line before a silence.
	Blocked, Flush, Apply, Commit Streak
	HasTicks                      bool

	core              model.Event // RaftCore's last line
	backlog, applying int         // the log's backlog at that line; unfinished calls of apply
}

// An OpenraftLink holds a node's calls to one peer.
type OpenraftLink struct {
	Errors    Streak      // since the last success
	Responded model.Stamp // debug level only
	Batch     uint64      // entries in the request that failed first; debug level only

	prev, last, failed model.Index // the range of the last request; where the failed one began
}

// A Streak is a series of lines about one state. It is empty if Times is 0.
type Streak struct {
	First, Last model.Event
	Times       int
	LongestGap  model.Stamp
}

// Length returns the time from the first line to the last.
func (s *Streak) Length() model.Stamp { return s.Last.Time - s.First.Time }

// Lasts reports whether the lines may still be repeating at the given time. Retries back off, to a few seconds.
func (s *Streak) Lasts(at model.Stamp) bool {
	return s.Times > 0 && at-s.Last.Time <= max(2*s.LongestGap, 1e9)
}

func (s *Streak) add(e *model.Event) {
	s.Times++
	if s.Times == 1 {
		s.First = *e
	} else {
		s.LongestGap = max(s.LongestGap, e.Time-s.Last.Time)
	}
	s.Last = *e
}

// repeat adds an error, and begins again after a longer break than any retry or election timeout.
func (s *Streak) repeat(e *model.Event) {
	if gap := e.Time - s.Last.Time; gap > 30e9 || s.Times > 3 && gap > max(4*s.LongestGap, 2e9) {
		*s = Streak{}
	}
	s.add(e)
}

// wait extends a wait, or ends it if there was progress.
func (s *Streak) wait(e *model.Event, isWaiting, hasProgressed bool) {
	if !isWaiting || hasProgressed {
		*s = Streak{}
	}
	if isWaiting {
		s.add(e)
	}
}

// followOpenraft updates the process's OpenraftLog, and returns what to keep of e as a symptom.
func (proc *Speaker) followOpenraft(e *model.Event) *model.Event {
	y := e.Symptom
	isOwnPanic := e.Kind == model.Panicked && strings.Contains(e.Text, "openraft") && !strings.Contains(e.Text, "tests")
	isOwnLine := y != nil && (strings.HasPrefix(y.What, "openraft") || strings.HasPrefix(y.Condition, "openraft/"))
	if proc.Openraft == nil {
		if !isOwnLine && !isOwnPanic {
			return e
		}
		proc.Openraft = &OpenraftLog{groups: map[string][]*OpenraftNode{}}
	}

	l := proc.Openraft
	l.End = max(l.End, e.Time)

	// Another line reports the same start or stop, or the same error with its peer.
	repeatsError := !isOwnLine && y != nil && y.Sign == model.LinkDown && len(y.Peer) == 0
	if repeatsError || e.Kind == model.Booted || e.Kind == model.Stopped {
		return &model.Event{Kind: model.SymptomSeen, Symptom: &model.Symptom{Sign: model.OtherLine}}
	}
	if !isOwnLine && e.Kind != model.Panicked {
		return e
	}

	line := *e
	line.Time = cmp.Or(e.Time, l.End) // a panic has no timestamp
	if !isOwnLine {
		if l.Panic.IsZero() && (isOwnPanic || strings.HasPrefix(e.Text, "thread 'tokio")) {
			l.Panic = e.Pos
		}
		if isOwnPanic {
			line.Text, line.Symptom = "", &model.Symptom{Sign: model.Died, Condition: "openraft/panicked"}
			l.add(&line)
		}
		return e
	}

	l.add(&line)
	if y.Sign == model.NoiseLine && len(y.Members) > 0 {
		line.Symptom = &model.Symptom{Sign: y.Sign, Level: y.Level, Self: y.Self} // or each report of metrics would be kept
		return new(line)
	}
	return e
}

// mayBeLate reports whether an old timestamp can belong to this log, which may be nil. Processes that share a full pipe
// write their lines seconds late. Another log would begin with a start.
func (l *OpenraftLog) mayBeLate(e *model.Event) bool {
	return l != nil && len(l.Nodes) > 1 && (e.Symptom == nil || e.Symptom.What != "openraft stored")
}

func (l *OpenraftLog) add(e *model.Event) {
	y := e.Symptom
	step := strings.TrimPrefix(y.What, "openraft ")
	switch {
	case step == "stored":
		l.starting = append(l.starting[max(len(l.starting)-fewSeen, 0):], *e)
		return
	case step == "initialize":
		l.members = *e
	case step == "tick", step == "dequeued":
		l.backlog--
	}

	// Elsewhere the ID comes from a span, which may be the program's.
	statesID := y.Sign == model.StartedUp || slices.Contains([]string{"identity", "metrics", "heartbeat"}, step) || e.Duration > 0
	n := l.followExit(l.findNode(e, statesID), e)
	startsAsLeader := step == "identity" && y.Sign != model.CampaignBegun &&
		slices.ContainsFunc(l.starting, func(s model.Event) bool { return s.Symptom.Sign == model.StartedUp })

	if y.Sign == model.StartedUp || startsAsLeader {
		*n = OpenraftNode{Group: n.Group, ID: n.ID, Starts: n.Starts + 1, Initialized: n.Initialized}
		for _, hasVote := range []bool{true, false} { // one line of each kind, since the starts of several nodes may overlap
			for i, line := range slices.Backward(l.starting) {
				if line.Has(model.HasTerm) == hasVote {
					n.Start.add(&line)
					n.add(&line, "")
					l.starting = slices.Delete(l.starting, i, i+1)
					break
				}
			}
		}
		n.Start.add(e)
		l.Panic = model.Position{}
	}

	if y.Sign == model.CampaignBegun && e.Term == 1 && l.members.Symptom != nil && len(n.Initialized) < 2 {
		call := l.members
		if !slices.EqualFunc(call.Symptom.Members, y.Members, func(a, b model.Member) bool { return slices.Equal(a.Words[:1], b.Words) }) {
			call = *e // the last call was another node's
		}
		n.Initialized = append(n.Initialized, call)
	}

	n.add(e, step)
	switch step {
	case "queued":
		l.backlog++
		receivers := l.groups[n.Group]
		if slices.Contains(y.Self, n.ID) { // the others may be paused processes
			receivers = []*OpenraftNode{n}
		}
		for _, n := range receivers {
			// A paused or killed process queues nothing, and an idle RaftCore takes each message at once.
			if n.core.Symptom != nil && l.backlog-n.backlog >= 3 && e.Time-n.core.Time > pause {
				n.Blocked = Streak{First: n.core, Last: *e, Times: l.backlog - n.backlog}
			}
		}
	case "core", "metrics", "storing", "flushed", "tick":
		// In a stream without its head, the lines of all nodes are unattributed until each has stated its ID.
		if n.ID != "" || len(y.Self) == 0 {
			n.core, n.backlog = *e, l.backlog
		}
	}
}

// followExit returns the node of RaftCore's fatal error, which has no ID, and n for any other line. RaftCore reports its
// metrics once more outside its span, and then logs the error. Nodes that fail at once are paired in that order.
func (l *OpenraftLog) followExit(n *OpenraftNode, e *model.Event) *OpenraftNode {
	switch y := e.Symptom; {
	case y.What == "openraft metrics":
		l.quitting = slices.DeleteFunc(l.quitting, func(o *OpenraftNode) bool { return o == n })
		hasLeftSpan := e.Text == "no span" && n.Metrics.Symptom != nil && n.Metrics.Text == ""
		if hasLeftSpan && n.Stop.Times == 0 {
			l.quitting = append(l.quitting, n)
		}
	case y.What == "openraft quit" && len(l.quitting) > 0:
		if n.ID == "" {
			n = l.quitting[0]
		}
		l.quitting = slices.DeleteFunc(l.quitting, func(o *OpenraftNode) bool { return o == n })
	}
	return n
}

// findNode returns the node that logged e. A line without an ID or a group belongs to the only one, if there is only one.
func (l *OpenraftLog) findNode(e *model.Event, statesID bool) *OpenraftNode {
	group, self, id := e.Group, e.Symptom.Self, ""
	if len(l.groups) == 1 {
		first := l.Nodes[0].Group
		if group == "" {
			group = first
		} else if first == "" {
			l.groups = map[string][]*OpenraftNode{group: slices.Clone(l.Nodes)}
			for _, n := range l.Nodes {
				n.Group = group
			}
		}
	}

	if statesID && len(self) > 0 {
		id, self = self[0], self[:1]
	}

	nodes := l.groups[group]
	if len(nodes) == 1 && (id == "" || nodes[0].ID == "") {
		nodes[0].ID = cmp.Or(id, nodes[0].ID)
		return nodes[0]
	}

	for _, name := range slices.Backward(append([]string{id}, self...)) {
		if i := slices.IndexFunc(nodes, func(n *OpenraftNode) bool { return n.ID == name }); i >= 0 {
			return nodes[i]
		}
	}

	n := &OpenraftNode{Group: group, ID: id}
	l.Nodes, l.groups[group] = append(l.Nodes, n), append(nodes, n)
	return n
}

func (n *OpenraftNode) add(e *model.Event, step string) {
	y := e.Symptom
	n.Seen.add(e)
	if len(y.Members) > 0 && step != "initialize" {
		n.Voters = y.Members
	}
	if strings.HasPrefix(y.Condition, "openraft/") {
		entryOf(&n.Faults, y.Condition).repeat(e)
	}

	switch y.Sign {
	case model.ShuttingDown:
		n.Stop.add(e)
	case model.CampaignBegun:
		n.Vote = *e
	case model.LeaderKnown:
		n.Vote = *e
		if !slices.Contains(y.Peer, n.ID) {
			n.Links = nil // a follower calls nobody
		}
	}

	switch step {
	case "tick":
		n.HasTicks = true
	case "metrics":
		n.Apply.wait(e, n.applying > 0, false)
		n.Commit.wait(e, e.Role == model.Leader && e.Last > e.Applied, e.Applied != n.Metrics.Applied)
		n.Metrics = *e
	case "flushed":
		n.Flush.wait(e, e.Text != "", e.Text != n.Flush.Last.Text)
	case "applying":
		n.applying++
		n.Apply.add(e)
	case "applied":
		n.applying, n.Apply = max(n.applying-1, 0), Streak{}
	case "batch", "response", "append", "heartbeat", "vote":
		entryOf(&n.Links, cmp.Or(y.Peer...)).add(e, step)
	}
}

func (k *OpenraftLink) add(e *model.Event, step string) {
	switch {
	case step == "batch":
		k.prev, k.last = e.Index, max(e.Index, e.Last)
	case step == "response":
		k.Responded = e.Time
		if k.Batch == 0 || e.Index > k.failed { // heartbeats may pass while entries fail
			k.Errors, k.Batch = Streak{}, 0
		}
	case e.Symptom.Sign == model.LinkDown:
		k.Errors.repeat(e)
		if k.Errors.Times == 1 && step == "append" {
			k.Batch, k.failed = uint64(k.last-k.prev), k.prev
		} else if step != "append" || k.prev == k.last {
			k.Batch = 0
		}
	}
}

// entryOf returns the value under key, and creates it and the map if needed.
func entryOf[T any](m *map[string]*T, key string) *T {
	if *m == nil {
		*m = map[string]*T{}
	}
	if (*m)[key] == nil {
		(*m)[key] = new(T)
	}
	return (*m)[key]
}
