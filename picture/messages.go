package picture

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

// The types of messages as the page names them.
var messageTypes = []string{"append", "answer", "heartbeat", "heartbeat answer", "vote request", "vote", "proposal", "other"}

// messageLabels are the names of messageTypes in diagrams.
var messageLabels = []string{
	"append", "append response", "heartbeat", "heartbeat response", "vote request", "vote response", "proposal", "other",
}

func typeOf(t model.MessageType) int {
	switch t {
	case model.MsgApp, model.MsgSnap:
		return 0
	case model.MsgAppResp:
		return 1
	case model.MsgHeartbeat:
		return 2
	case model.MsgHeartbeatResp:
		return 3
	case model.MsgVote, model.MsgPreVote:
		return 4
	case model.MsgVoteResp, model.MsgPreVoteResp:
		return 5
	case model.MsgProp:
		return 6
	}
	return len(messageTypes) - 1
}

// The fates in the order that the page expects. Two of them are drawn as broken lines.
var messageFates = []model.Fate{model.Delivered, model.LostOnWay, model.NotSent, model.CannotTell, model.InFlight,
	model.Superseded, model.Unsent, model.Duplicated, model.Reordered}

const (
	fateDelivered = iota
	fateLost
	fateNotSent
	_
	fateInFlight
)

// MostMessages is how many messages an [Input] should have. They take 10 MB of the page, and 300 MiB while it is built.
const MostMessages = 500_000

// A row is one message while the columns are made.
type row struct {
	at, latency      int64
	from, to         int8
	kind, fate       int8
	why              int16
	term, n          uint64
	index            int64 // as logged; 0 if it is unknown
	sentLine, inLine int64
	sentIn, readIn   int32 // the sources of those lines
}

// messages puts the paired messages into columns.
func (b *builder) messages() {
	m := &b.m.Messages
	*m = Messages{Sent: []int64{}, Latency: []int64{}, From: []int{}, To: []int{}, Type: []int{}, Fate: []int{}, Term: []uint64{}, Index: []uint64{},
		Entries: []uint64{}, SentLine: []int64{}, ReadLine: []int64{}, Why: []int{}, Types: messageTypes, Labels: messageLabels,
		Names: slices.Clone(messageLabels), Whys: []string{""}}
	for _, f := range messageFates {
		m.Fates = append(m.Fates, string(f))
	}

	if b.Messages == nil {
		return
	}

	if m.Left = int64(b.LeftMessages); m.Left > 0 && b.m.Screen != nil {
		b.m.Screen.Notes = append(b.m.Screen.Notes, screen.Note{Kind: screen.InputNote, Text: fmt.Sprintf(
			"The timeline has the messages nearest to the incidents and to the end of the logs, and leaves out %s others. "+
				"raftdiag timeline --full --since TIME lists those of any period.", phrase.Count(b.LeftMessages))})
	}

	var rows []row
	whys := map[string]int16{"": 0}
	types := map[namedType]bool{}
	for p := range b.Messages {
		r, ok := b.row(&p)
		if !ok {
			continue
		}
		e := cmp.Or(p.Sent, p.Received)
		types[namedType{e.Type, e.OfSnapshot}] = true

		why, known := whys[p.Why]
		if !known && len(m.Whys) < 1<<10 {
			why = int16(len(m.Whys))
			whys[p.Why] = why
			m.Whys = append(m.Whys, p.Why)
		}
		r.why = why
		rows = append(rows, r)
	}

	b.nameTypes(types)
	slices.SortStableFunc(rows, func(x, y row) int { return cmp.Compare(x.at, y.at) })

	b.losses(rows)
	last := int64(0)
	for i, r := range rows {
		if r.index == -1 {
			m.MinusOne = append(m.MinusOne, i)
		}
		m.Sent, m.Latency = append(m.Sent, r.at-last), append(m.Latency, r.latency)
		m.From, m.To = append(m.From, int(r.from)), append(m.To, int(r.to))
		m.Type, m.Fate = append(m.Type, int(r.kind)), append(m.Fate, int(r.fate))
		m.Term, m.Index, m.Entries = append(m.Term, r.term), append(m.Index, uint64(max(r.index, 0))), append(m.Entries, r.n)
		m.SentLine, m.ReadLine, m.Why = append(m.SentLine, r.sentLine), append(m.ReadLine, r.inLine), append(m.Why, int(r.why))
		m.SentIn, m.ReadIn = append(m.SentIn, int(r.sentIn)), append(m.ReadIn, int(r.readIn))
		last = r.at
	}
}

// A namedType is a kind of message that has a name of its own.
type namedType struct {
	model.MessageType
	isOfSnapshot bool
}

// nameTypes gives the types that occur the program's own names. Those that share a column value, like appends and snapshots, keep
// their common label.
func (b *builder) nameTypes(types map[namedType]bool) {
	sharers := map[int]int{}
	for t := range types {
		sharers[typeOf(t.MessageType)]++
	}
	for t := range types {
		if sharers[typeOf(t.MessageType)] == 1 {
			b.m.Messages.Names[typeOf(t.MessageType)] = answer.NameLine(b.Group, t.MessageType, t.isOfSnapshot)
		}
	}
}

// row is a message as the columns hold it.
func (b *builder) row(p *model.Passage) (row, bool) {
	one := p.Sent
	if one == nil {
		one = p.Received
	}
	if one == nil || one.Time == model.NoStamp {
		return row{}, false
	}

	from, to := b.laneOf(one.From.String()), b.laneOf(one.To.String())
	if from < 0 || to < 0 || from == to {
		return row{}, false
	}

	r := row{at: b.at(one.Time), latency: noTime, from: int8(from), to: int8(to), kind: int8(typeOf(one.Type)), fate: int8(max(slices.Index(messageFates, p.Fate), 0)),
		term: uint64(one.Term), n: one.Entries}
	if index, isLogged := one.Logged(model.HasIndex); isLogged {
		r.index = index
	} else if one.Has(model.HasIndex) {
		r.index = one.Unshift(one.Index)
	}

	if p.Sent != nil {
		r.sentLine, r.sentIn = p.Sent.Pos.Line, int32(b.indexOf(p.Sent.Pos.Source))
	}

	if p.Received != nil {
		r.inLine, r.readIn = p.Received.Pos.Line, int32(b.indexOf(p.Received.Pos.Source))
		if p.Received.Time != model.NoStamp {
			r.latency = b.at(p.Received.Time) - r.at
		}
	}

	if p.Fate == model.Superseded && p.Received == nil && b.isDuringStall(r.at) {
		r.fate = fateLost // it did not arrive while writes waited for it
	}
	return r, true
}

// isDuringStall reports whether writes were waiting at the given time.
func (b *builder) isDuringStall(at int64) bool {
	for _, e := range b.m.Episodes {
		if e.Impact != string(model.NoImpact) && at >= e.From && at <= e.To {
			return true
		}
	}
	return false
}

// A loss is a run of messages of one node to another that did not arrive.
type loss struct {
	from, to int64
	times    int
	inFlight int // after its last loss
	kinds    [8]bool
	fate     int8
}

// healedAfter is how many consecutive messages must arrive to end a run of losses.
const healedAfter = 3

// losses describes the runs of messages that did not arrive.
func (b *builder) losses(rows []row) {
	type link struct{ from, to, kind int8 }
	open, arrived := map[link]*loss{}, map[link]int{}
	found := map[[2]int8][]*loss{}
	for _, r := range rows {
		k, pair := link{r.from, r.to, r.kind}, [2]int8{r.from, r.to}
		switch r.fate {
		case fateLost, fateNotSent:
			x := open[k]
			if x == nil || x.fate != r.fate {
				x = &loss{from: r.at, fate: r.fate}
				open[k] = x
				found[pair] = append(found[pair], x)
			}
			x.to, arrived[k] = r.at, 0
			x.times++
			x.kinds[r.kind] = true
		case fateInFlight:
			if x := open[k]; x != nil {
				x.inFlight++
			}
		case fateDelivered:
			arrived[k]++
			if arrived[k] >= healedAfter {
				delete(open, k)
			}
		}
	}

	for pair, list := range found {
		for _, x := range mergeLosses(list) {
			b.m.Troubles = append(b.m.Troubles, Trouble{Node: int(pair[0]), Peers: []int{int(pair[1])}, From: x.from, To: x.to, Until: x.to,
				Times: x.times, InFlight: x.inFlight, Kind: "lost", Says: x.says(b.nodeName(int(pair[1])))})
		}
	}
}

// mergeLosses merges overlapping runs of losses of different message types.
func mergeLosses(list []*loss) []*loss {
	slices.SortStableFunc(list, func(x, y *loss) int { return cmp.Compare(x.from, y.from) })
	var out []*loss
	for _, x := range list {
		if n := len(out); n > 0 && x.from <= out[n-1].to && out[n-1].fate == x.fate {
			old := out[n-1]
			old.to = max(old.to, x.to)
			old.times += x.times
			old.inFlight += x.inFlight
			for i, k := range x.kinds {
				old.kinds[i] = old.kinds[i] || k
			}
			continue
		}
		out = append(out, x)
	}
	return out
}

func (x *loss) says(to string) string {
	what, n := "messages", 0
	for i, k := range x.kinds {
		if k {
			what = messageLabels[i]
			n++
		}
	}

	switch {
	case n > 1 || what == "other":
		what = "messages"
	case x.times > 1:
		what += "s"
	}

	if x.times == 1 && what == "messages" {
		what = "message"
	}
	if x.fate == fateNotSent {
		return what + " to " + to + " never sent"
	}
	return what + " to " + to + " lost"
}
