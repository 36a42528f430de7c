package picture

import (
	"strings"
	"sync"
	"unsafe"

	"github.com/raftdiag/raftdiag/model"
)

// A Recorder keeps the process runs and roles of every node while logs are read.
// Its memory grows with their changes, not with the lines.
type Recorder struct {
	mu    sync.Mutex
	feeds []*feed
}

// A feed is one source as it is read.
type feed struct {
	source     string
	order      int
	tracks     map[trackKey]*track
	recent     []*track // a cache of tracks, keyed by the address of the group's name
	newest     *track
	activities map[author]*activity
}

// An author is a writer of a source. It has a node only where several nodes share that writer, as in a merged log.
type author struct {
	writer string
	node   model.NodeID
}

// An activity records when one author logged anything.
type activity struct {
	node     model.NodeID // the first that its lines name
	isShared bool         // they name several, each of which has an activity of its own

	first, last model.Stamp
	silences    []silence   // the longest ones
	shortest    model.Stamp // no silence in a full list is shorter
	recent      [bannerLines]silence
	lines       int
}

// bannerLines is the most lines that a program prints before its recognised startup line.
const bannerLines = 16

// A silence is a time between two lines of one writer.
type silence struct{ from, to model.Stamp }

// maxSilences is how many silences of an author are kept: one for each incident that the page lists.
const maxSilences = 30

// A trackKey identifies the author of a line, as far as the line itself does.
type trackKey struct {
	node          model.NodeID
	writer, group string
}

// A track is one node's marks for one group, in log order.
type track struct {
	trackKey
	source   string
	activity *activity
	marks    []mark
	took     roleIn     // of the newest mark, if that is a role change
	term     model.Term // the highest of the marks of this run
}

// A roleIn is a role in a term.
type roleIn struct {
	role  model.Role
	term  model.Term
	known bool
}

// A mark is a change in a node's state.
type mark struct {
	at   model.Stamp
	what change
	role model.Role
	term model.Term
	down silence // began: from the last line of the previous run to the first of this one
	word string  // began: identifies the startup line; unreachable: the peer
}

type change uint8

const (
	began       change = iota // a process run, or a group on it, begins
	ended                     // a clean shutdown
	died                      // a panic or fatal error
	took                      // a role change
	campaigned                // an election
	unreachable               // a peer that cannot be reached
)

// maxMarks bounds the marks of one track. Later changes are not drawn.
const maxMarks = 1 << 14

// Tap returns a function that records each event of a source and passes it to next.
func (r *Recorder) Tap(source string, order int, next func(*model.Event)) func(*model.Event) {
	f := r.feed(source, order)
	return func(e *model.Event) {
		f.add(e)
		next(e)
	}
}

func (r *Recorder) feed(source string, order int) *feed {
	f := &feed{source: source, order: order, recent: make([]*track, 16), tracks: map[trackKey]*track{}, activities: map[author]*activity{}}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.feeds = append(r.feeds, f)
	return f
}

func (f *feed) add(e *model.Event) {
	if e.Time == model.NoStamp {
		return
	}
	if t := f.newest; t != nil && t.isOf(e) {
		t.add(e)
		return
	}

	slot := (uint64(e.Node) + uint64(uintptr(unsafe.Pointer(unsafe.StringData(e.Group))))) * 0x9e3779b97f4a7c15 >> 32
	at := &f.recent[slot&uint64(len(f.recent)-1)]
	t := *at
	if t == nil || !t.isOf(e) {
		key := trackKey{e.Node, e.Writer, e.Group}
		t = f.tracks[key]
		if t == nil {
			t = f.begin(key, e.Time)
			if n := len(f.recent); len(f.tracks) > n/8 && n < 1<<18 {
				f.recent = make([]*track, 4*n)
			}
		}
		*at = t
	}

	f.newest = t
	t.add(e)
}

func (t *track) isOf(e *model.Event) bool {
	return t.node == e.Node && same(t.group, e.Group) && same(t.writer, e.Writer)
}

// same compares strings, with a fast path for the names that the parser has interned.
func same(a, b string) bool {
	return len(a) == len(b) && (unsafe.StringData(a) == unsafe.StringData(b) || a == b)
}

// begin creates a track. at is the time of its first line.
func (f *feed) begin(key trackKey, at model.Stamp) *track {
	v := f.activityOf(author{writer: key.writer}, at)
	switch {
	case key.node == 0:
	case v.isShared:
		v = f.activityOf(author{key.writer, key.node}, at)
	case v.node == 0 || v.node == key.node:
		v.node = key.node
	default:
		f.share(key.writer, v)
		v = f.activityOf(author{key.writer, key.node}, at)
	}

	t := &track{trackKey: key, source: f.source, activity: v}
	f.tracks[key] = t
	return t
}

// activityOf returns the activity of an author. If that is new, at is the time of its first line.
func (f *feed) activityOf(a author, at model.Stamp) *activity {
	if f.activities[a] == nil {
		f.activities[a] = &activity{first: at, last: at}
	}
	return f.activities[a]
}

// share leaves the activity of a writer to the node that it has named so far. Its lines without a node get a new one.
func (f *feed) share(writer string, v *activity) {
	shared := &activity{isShared: true, first: v.first, last: v.last}
	f.activities[author{writer, v.node}], f.activities[author{writer: writer}] = v, shared
	for _, t := range f.tracks {
		if t.activity == v && t.node == 0 {
			t.activity = shared
		}
	}
}

func (t *track) add(e *model.Event) {
	t.activity.observe(e.Time)
	if changeKinds>>e.Kind&1 == 0 && !t.mayShowRole(e) {
		return
	}
	if e.Symptom != nil && (e.Symptom.Sign == model.OtherLine || e.Symptom.Sign == model.NoiseLine) {
		return
	}
	if e.Kind == model.State && t.took == (roleIn{e.Role, e.Term, true}) {
		return // the common case
	}

	m, ok := changeIn(e)
	if !ok && t.mayShowRole(e) {
		m, ok = t.inferRole(e)
	}
	if !ok {
		return
	}
	if m.what == took && t.took == (roleIn{m.role, m.term, true}) {
		return // a sample that shows no change
	}
	if len(t.marks) >= maxMarks {
		return
	}

	m.at, m.word = e.Time, strings.Clone(m.word)
	if m.what == began {
		m.down, t.term = t.activity.restart(), 0
	}
	t.marks = append(t.marks, m)
	if m.what != unreachable {
		t.took, t.term = roleIn{m.role, m.term, m.what == took}, max(t.term, m.term)
	}
}

// mayShowRole reports whether an event may show a role that no line has stated. It is cheap, and false for nearly all.
func (t *track) mayShowRole(e *model.Event) bool {
	if e.Kind != model.Sent && e.Kind != model.Received {
		return false
	}
	return e.Term > t.term || t.took.role == model.Candidate && e.Term == t.term && e.Term > 0
}

// inferRole returns the role that an event shows, for programs that log none: only a leader sends appends, and only a candidate
// requests votes.
func (t *track) inferRole(e *model.Event) (mark, bool) {
	m := mark{what: took, term: max(e.Term, t.term)}
	isOfLeader := e.Type == model.MsgApp || e.Type == model.MsgHeartbeat || e.Type == model.MsgSnap
	switch {
	case !e.Has(model.HasType):
		return m, false
	case e.Kind == model.Sent && isOfLeader:
		m.role = model.Leader
	case e.Kind == model.Sent && e.Type == model.MsgVote:
		m.role = model.Candidate
	case isOfLeader, e.Kind == model.Sent && e.Type == model.MsgVoteResp && e.Term > t.term:
		m.role = model.Follower
	default:
		return m, false
	}
	return m, true
}

// observe records that a line was written at t.
func (v *activity) observe(t model.Stamp) {
	if t <= v.last {
		v.first = min(v.first, t)
		return
	}

	gap := silence{v.last, t}
	v.last = t
	v.recent[uint(v.lines)%bannerLines] = gap
	v.lines++
	if len(v.silences) < maxSilences {
		v.silences = append(v.silences, gap)
		return
	}
	if gap.to-gap.from <= v.shortest {
		return
	}

	short := 0
	for i, s := range v.silences {
		if s.to-s.from < v.silences[short].to-v.silences[short].from {
			short = i
		}
	}

	v.shortest = v.silences[short].to - v.silences[short].from
	if gap.to-gap.from > v.shortest {
		v.silences[short] = gap
	}
}

// restart returns the downtime before a startup that the newest line reports. Among the gaps between the last few lines, it
// is the newest one that is not much shorter than the longest.
func (v *activity) restart() silence {
	longest := model.Stamp(0)
	for _, s := range v.recent {
		longest = max(longest, s.to-s.from)
	}
	for i := range min(v.lines, bannerLines) {
		if s := v.recent[(v.lines-1-i)%bannerLines]; (s.to-s.from)*4 >= longest {
			return s
		}
	}
	return silence{v.last, v.last}
}

// changeKinds is the set of event kinds in which changeIn can find a change.
const changeKinds uint64 = 1<<model.Booted | 1<<model.Stopped | 1<<model.Panicked | 1<<model.RoleChanged | 1<<model.State | 1<<model.SymptomSeen

// changeIn returns the change that an event states, if it states one.
func changeIn(e *model.Event) (mark, bool) {
	m := mark{role: e.Role, term: e.Term}
	switch e.Kind {
	case model.Booted:
		m.what, m.word = began, "boot"
	case model.Stopped:
		m.what = ended
	case model.Panicked:
		m.what = died
	case model.RoleChanged, model.State:
		m.what = took
		return m, e.Has(model.HasRole)
	case model.SymptomSeen:
		return symptomChange(e, m)
	default:
		return m, false
	}
	return m, true
}

func symptomChange(e *model.Event, m mark) (mark, bool) {
	switch e.Symptom.Sign {
	case model.StartedUp:
		m.what, m.word = began, e.Symptom.What
	case model.ShuttingDown:
		m.what = ended
	case model.Died:
		m.what = died
	case model.RoleTaken:
		m.what = took
		return m, e.Has(model.HasRole)
	case model.CampaignBegun:
		m.what, m.role = campaigned, model.Candidate
	case model.QuorumLost:
		m.what, m.role = took, model.Follower
	case model.LinkDown:
		if len(e.Symptom.Peer) == 0 {
			return m, false
		}
		m.what, m.word = unreachable, e.Symptom.Peer[0]
	default:
		return m, false
	}
	return m, true
}
