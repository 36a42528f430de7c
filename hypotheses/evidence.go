package hypotheses

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/storageerr"
	"github.com/raftdiag/raftdiag/timeline"
)

// Logs of systems that print no Raft messages are judged by their symptoms, in
// these steps, each in a file of its own:
//
//	members   which names, ids and addresses are one node
//	evidence  the lines on one clock, and the election timeout as the unit of time
//	history   leaderships, times without a leader, runs of processes
//	incident  trouble that belongs together, and the node that each line makes suspect
//	observe_  what the lines show of a suspect
//	cause_    causes, and what one expects to see of each
//	weigh     the cause that explains most; then the next one for the rest
//	verdict   the state of the group, and the failure point

// A fact is a line of a log, or a run of equal lines, with the nodes it is about.
type fact struct {
	*timeline.Sighting
	no        int            // its place in the order of times
	at, until raftdiag.Stamp // on the clock that all logs have in common
	reached   raftdiag.Term  // the highest term that its log has printed so far
	sign      raftdiag.Sign
	trouble   raftdiag.Trouble
	by, of    *member // who says it, and of whom; of may be nil
	view      view
	begins    bool // a run of its process begins here
}

// A view is what a line says of the leader that its node knows.
type view uint8

const (
	noView  view = iota
	leads        // it leads
	knows        // it knows a leader
	yields       // it leads no more, or campaigns no more
	without      // it knows no leader
)

// signOf is the sign of an event, whether it came as a symptom or as a kind of
// its own.
func signOf(e *raftdiag.Event) raftdiag.Sign {
	switch {
	case e.Symptom != nil:
		return e.Symptom.Sign
	case e.Kind == raftdiag.Panicked:
		return raftdiag.Died
	case e.Kind == raftdiag.Stopped:
		return raftdiag.ShuttingDown
	case e.Kind == raftdiag.Booted:
		return raftdiag.StartedUp
	case e.Kind == raftdiag.ConfigChanged:
		return raftdiag.Membership
	}
	return raftdiag.NoSign
}

// what is the link, file or step of which the line speaks.
func (f *fact) what() string {
	if f.Symptom == nil {
		return ""
	}
	return f.Symptom.What
}

func (f *fact) way() raftdiag.Way {
	if f.Symptom == nil {
		return raftdiag.AnyWay
	}
	return f.Symptom.Way
}

// refuses reports whether a node says that it refuses entries itself; else the peer of
// which it speaks refused them.
func (f *fact) refuses() bool {
	return f.sign == raftdiag.AppendRefused && f.way() == raftdiag.Outbound
}

// is reports whether the fact has one of the signs.
func (f *fact) is(signs ...raftdiag.Sign) bool { return slices.Contains(signs, f.sign) }

// has reports whether the fact has one of the troubles.
func (f *fact) has(troubles ...raftdiag.Trouble) bool { return slices.Contains(troubles, f.trouble) }

// lostLeader reports whether a node says which leader it lost: it knew one.
func (f *fact) lostLeader() bool {
	return f.sign == raftdiag.LeaderLost && f.of != nil && f.of != f.by
}

// viewOf says what a fact shows of its node's view of the leader.
func viewOf(f *fact) view {
	switch f.sign {
	case raftdiag.RoleTaken:
		switch {
		case f.Role == raftdiag.Leader:
			return leads
		case f.Role == raftdiag.Candidate || f.Role == raftdiag.PreCandidate:
			return without
		case f.of != nil && f.of != f.by:
			return knows
		}
		return yields
	case raftdiag.LinkUp:
		if f.what() == "replication" && f.way() == raftdiag.Outbound {
			return leads
		}
	case raftdiag.LeaderKnown:
		switch {
		case f.of == nil:
		case f.of == f.by:
			return leads
		default:
			return knows
		}
	case raftdiag.VoteIgnored, raftdiag.SnapshotApplied, raftdiag.ApplyBehind:
		return knows // commits arrive
	case raftdiag.HigherTermSeen:
		if f.Type == raftdiag.MsgHeartbeat || f.Type == raftdiag.MsgApp {
			return knows
		}
	case raftdiag.LeaderLost, raftdiag.QuorumLost, raftdiag.CampaignBegun, raftdiag.VoteAsked, raftdiag.NoLeaderKnown:
		return without
	case raftdiag.RequestFailed:
		if f.what() == "publish" {
			return without
		}
	}
	return noView
}

// Evidence is what the logs of one system say, in the order of time.
type evidence struct {
	o       Options
	members []*member
	doubles []double
	byWord  map[string]*member
	facts   []*fact
	hints   []*timeline.Sighting
	said    [][]*fact // by the number of the member that says it
	about   [][]*fact // by the number of the member of which another says it
	end     raftdiag.Stamp
	counted raftdiag.Stamp // up to here, times are numbers of lines in a log without stamps
	timed   bool           // some line has a stamp
	aligned bool           // stamps, or one file, give the order between the lines of different members

	tick      raftdiag.Stamp // what the stamps can tell apart
	timeout   raftdiag.Stamp // the election timeout
	measured  bool           // a line prints it or campaigns show it; else it is the system's default
	isPrinted bool           // a line prints it
}

// times is a number of election timeouts as a time, which is no shorter than what the
// stamps can tell apart.
func (e *evidence) times(n float64) raftdiag.Stamp {
	return max(raftdiag.Stamp(n*float64(e.timeout)), e.tick)
}

// gather puts the lines of all logs into one order.
func gather(speakers []*timeline.Speaker, o Options) *evidence {
	e := &evidence{o: o, byWord: map[string]*member{}}
	e.members, e.doubles = members(speakers)
	whose := map[*timeline.Sighting]*member{}
	for _, m := range e.members {
		for _, w := range m.words {
			e.byWord[w] = m
		}
		for _, s := range m.seen {
			whose[s] = m
		}
	}
	for _, sp := range speakers {
		e.timed = e.timed || len(sp.Spans) > 0
	}
	e.aligned = e.timed || !slices.ContainsFunc(speakers, func(sp *timeline.Speaker) bool { return sp.Source != speakers[0].Source })
	clients := map[*timeline.Speaker]bool{}
	for _, sp := range speakers {
		clients[sp] = isClient(sp)
	}
	served := slices.ContainsFunc(speakers, func(sp *timeline.Speaker) bool { return !clients[sp] && len(sp.Seen) > 0 })
	for _, sp := range speakers {
		for k := range sp.Hints {
			e.hints = append(e.hints, &sp.Hints[k])
		}
		now, reached := raftdiag.NoStamp, raftdiag.Term(0)
		if i := slices.IndexFunc(sp.Seen, func(s timeline.Sighting) bool { return s.Time != raftdiag.NoStamp }); i >= 0 {
			now = sp.Seen[i].Time
		}
		for k := range sp.Seen {
			s := &sp.Seen[k]
			f := &fact{Sighting: s, by: whose[s], at: s.Time, until: s.Until, sign: signOf(&s.Event)}
			switch {
			case s.Time != raftdiag.NoStamp:
				now = s.Until
			case now != raftdiag.NoStamp:
				f.at = bannerTime(sp.Seen[k:], now)
				f.until, now = f.at, f.at
			default: // without stamps, lines pass like seconds
				f.at, f.until = raftdiag.Stamp(s.Pos.Line)*raftdiag.Stamp(time.Second), raftdiag.Stamp(s.LastPos.Line)*raftdiag.Stamp(time.Second)
				e.counted = max(e.counted, f.until)
			}
			if f.by == nil || f.sign == raftdiag.NoSign || f.sign == raftdiag.NoiseLine {
				continue
			}
			if served && f.what() == raftdiag.ClientLink || clients[sp] && !ofClient(f.what()) {
				continue // the servers' own logs say more of them, and how a client fares says nothing
			}
			if y := s.Symptom; y != nil {
				f.trouble = y.Trouble
				for _, w := range y.Peer {
					if f.of = e.byWord[w]; f.of != nil {
						break
					}
				}
			}
			if s.Kind == raftdiag.Panicked && !s.Has(raftdiag.HasLast) {
				f.trouble = storageerr.Of(s.Text)
			}
			if f.sign == raftdiag.Died && f.has(raftdiag.Closed, raftdiag.Cancelled) {
				continue // what is closed on purpose says so, too
			}
			if f.Has(raftdiag.HasTerm) {
				reached = max(reached, f.Term)
			}
			f.view, f.reached = viewOf(f), reached
			e.facts = append(e.facts, f)
		}
	}
	if !e.timed {
		shortenElections(e.facts)
	}
	e.dropUnreasoned()
	e.dropAssumed()
	e.dropOutvoted()
	e.dropStrangers()
	e.dropEarlyJoins()
	e.order()
	return e
}

// bannerTime is the time of the first of some lines, which has no stamp. A process prints that it
// starts or stops just before its next line, and its last one may be days old.
func bannerTime(seen []timeline.Sighting, last raftdiag.Stamp) raftdiag.Stamp {
	const most = 64 // lines without a stamp that are looked at
	sign := signOf(&seen[0].Event)
	if sign != raftdiag.StartedUp && sign != raftdiag.ShuttingDown {
		return last
	}
	for i := range seen[:min(most, len(seen))] {
		s := &seen[i]
		if sign == raftdiag.ShuttingDown && signOf(&s.Event) == raftdiag.StartedUp {
			break
		}
		if s.Time != raftdiag.NoStamp {
			return max(last, s.Time)
		}
	}
	return last
}

// isClient reports whether a log is that of a program that asks the servers and is no
// member.
func isClient(sp *timeline.Speaker) bool {
	asks := false
	for i := range sp.Seen {
		f := fact{Sighting: &sp.Seen[i]}
		sign := signOf(&sp.Seen[i].Event)
		switch {
		case ofClient(f.what()):
			asks = true
		case sign != raftdiag.NoSign && sign != raftdiag.NoiseLine && sign != raftdiag.UnknownError && sign != raftdiag.Died:
			return false
		}
	}
	return asks
}

func ofClient(what string) bool { return what == raftdiag.ClientLink || what == raftdiag.ClientRequest }

// order sorts the facts by their times, those of one stamp by their terms, and lists
// them by who says them.
func (e *evidence) order() {
	slices.SortStableFunc(e.facts, func(a, b *fact) int { return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.reached, b.reached)) })
	e.said, e.about = make([][]*fact, len(e.members)), make([][]*fact, len(e.members))
	for i, f := range e.facts {
		f.no = i
		e.said[f.by.no] = append(e.said[f.by.no], f)
		if f.of != nil && f.of != f.by {
			e.about[f.of.no] = append(e.about[f.of.no], f)
		}
	}
	e.end = 0
	for _, m := range e.members {
		m.talk(e.said[m.no])
		if m.logged() {
			e.end = max(e.end, m.lastWord())
		}
	}
	e.measure()
}

// talk notes when a member's log shows that its process runs.
func (m *member) talk(said []*fact) {
	if len(m.spans) > 0 {
		return
	}
	for _, f := range said {
		m.spans = append(m.spans, timeline.Span{From: f.at, To: max(f.until, f.at), FromPos: f.Pos, ToPos: f.LastPos})
	}
}

func (m *member) firstWord() raftdiag.Stamp {
	if len(m.spans) == 0 {
		return forever
	}
	return m.spans[0].From
}

func (m *member) lastWord() raftdiag.Stamp {
	if len(m.spans) == 0 {
		return 0
	}
	return m.spans[len(m.spans)-1].To
}

// nextWord is when a member writes its next line after a moment.
func (m *member) nextWord(at raftdiag.Stamp) (raftdiag.Stamp, bool) {
	i := sort.Search(len(m.spans), func(i int) bool { return m.spans[i].To > at })
	if i == len(m.spans) {
		return 0, false
	}
	return max(at, m.spans[i].From), true
}

// between are the facts from one moment to another.
func between(list []*fact, from, to raftdiag.Stamp) []*fact {
	i := sort.Search(len(list), func(i int) bool { return list[i].at >= from })
	list = list[i:]
	return list[:sort.Search(len(list), func(i int) bool { return list[i].at > to })]
}

// instants are the facts that lie apart: one for each event.
func instants(list []*fact, gap raftdiag.Stamp) []*fact {
	list = slices.Clone(list)
	slices.SortStableFunc(list, func(a, b *fact) int { return cmp.Compare(a.no, b.no) })
	var out []*fact
	for _, f := range list {
		if len(out) == 0 || f.at-out[len(out)-1].at > gap {
			out = append(out, f)
		}
	}
	return out
}

// moments counts events: lines that lie apart, those in a run of equal lines too.
func moments(list []*fact, gap raftdiag.Stamp) int {
	n, last := 0, -forever
	for _, f := range list {
		if f.at-last > gap {
			n, last = n+1, f.at
		}
		if f.until > last && f.Times > 1 {
			more := min(int((f.until-last)/(gap+1)), f.Times-1)
			n, last = n+more, f.until
		}
	}
	return n
}

// occurrences counts the lines of facts.
func occurrences(list []*fact) int {
	n := 0
	for _, f := range list {
		n += f.Times
	}
	return n
}

// ofID finds the member with an id.
func (e *evidence) ofID(id raftdiag.NodeID) *member {
	if m := e.byWord[strconv.FormatUint(uint64(id), 16)]; m != nil {
		return m
	}
	return e.byWord[id.String()]
}

// quote makes a line of evidence of a fact.
func (e *evidence) quote(f *fact, says string) raftdiag.Quote {
	q := raftdiag.Quote{Source: f.Pos.Source, Line: f.Pos.Line, Says: says}
	if e.o.Text != nil {
		q.Text = e.o.Text(f.Pos)
	}
	return q
}

// stampOf is a moment as a report prints it, nil where the logs have no stamps.
func (e *evidence) stampOf(at raftdiag.Stamp) *string {
	if !e.timed || at >= forever || e.counted > 0 && at <= e.counted {
		return nil
	}
	return stamp(at)
}

// counted words a number of things.
func counted(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}

// names words members.
func names(list []*member) string {
	s := ""
	for i, m := range list {
		switch {
		case i > 0 && i == len(list)-1:
			s += " and "
		case i > 0:
			s += ", "
		}
		s += m.String()
	}
	return s
}

// lasting words a length of time.
func lasting(d time.Duration) string {
	switch {
	case d < time.Second:
		return d.Round(10 * time.Millisecond).String()
	case d < time.Minute:
		return strconv.FormatFloat(d.Round(100*time.Millisecond).Seconds(), 'f', -1, 64) + "s"
	}
	return d.Round(time.Second).String()
}

// short is the first line of a text, cut to what a summary bears.
func short(s string) string { return firstOf(strings.TrimSpace(s), mostText) }
