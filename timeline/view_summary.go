package timeline

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// Summary returns the group's summary tables: message counts, leadership by term, each node's view of the voters, and clock
// offsets.
func (t *Timeline) Summary() model.Ledgers {
	out := model.Ledgers{Pairs: t.pairRows(), Leadership: t.termRows(), Membership: t.memberRows()}
	clocks := t.clocks()
	out.Clocks = make([]model.ClockRow, 0, len(clocks))
	for _, c := range clocks {
		out.Clocks = append(out.Clocks, c.reportRow(t))
	}
	return out
}

// anyType labels the row for messages of unknown type.
const anyType = "any"

// pairRows counts the messages of each channel. Lost counts proven losses, and Refused those with a transport error. A send
// whose fate is unknown is Open, as is a response that a later one supersedes, since it may never have been sent.
func (t *Timeline) pairRows() []model.PairRow {
	channels := t.channels()
	out := make([]model.PairRow, 0, len(channels))
	ends := make([]model.Where, 0, 2*len(channels)) // one allocation for all First and Last pointers
	fromTo := func(a *Lane, i int32, b *Lane, j int32) (from, to *model.Where) {
		ends = append(ends, a.sourcePosition(i), b.sourcePosition(j))
		return &ends[len(ends)-2], &ends[len(ends)-1]
	}

	for _, w := range t.nodePairsOf(channels) {
		r := t.pairLink(w.from, w.to)
		refused := int64(0)
		from, to := t.NodeName(w.from), t.NodeName(w.to)
		for _, p := range r.pairings {
			row := model.PairRow{From: from, To: to, Type: p.Channel.Type.String(), Sent: int64(len(p.Sends))}
			if p.isComplete() {
				row.Delivered = row.Sent
			} else {
				r.countFates(p, &row)
			}

			refused += row.Refused
			switch {
			case len(p.Sends) > 0 && len(p.Receives) > 0 && p.SendOf[0] < 0:
				row.First, row.Last = fromTo(p.To, p.Receives[0], p.From, p.Sends[len(p.Sends)-1])
			case len(p.Sends) > 0:
				row.First, row.Last = fromTo(p.From, p.Sends[0], p.From, p.Sends[len(p.Sends)-1])
			default:
				row.First, row.Last = fromTo(p.To, p.Receives[0], p.To, p.Receives[len(p.Receives)-1])
			}
			out = append(out, row)
		}

		if r.from == nil {
			continue
		}

		// Errors that belong to no message that the log shows.
		if fails := r.from.failures[w.to]; int64(len(fails)) > refused {
			out = append(out, model.PairRow{From: from, To: to, Type: anyType,
				Refused: int64(len(fails)) - refused, First: wherePtr(r.from, fails[0]), Last: wherePtr(r.from, fails[len(fails)-1])})
		}
	}
	return out
}

// countFates sums up the fates of a channel.
func (r *directedLink) countFates(p *Pairing, row *model.PairRow) {
	sends, receives := r.decideFates(p)
	for _, v := range sends {
		switch v.fate {
		case delivered, duplicated, reordered:
			row.Delivered++
		case lost, notSent:
			row.Lost++
		default:
			row.Open++
		}
		if v.reason == byTransport {
			row.Refused++
		}
	}

	for _, v := range receives {
		if v.isExtraArrival() {
			row.Delivered++ // it arrived, whether or not its send shows
		}
	}
}

func wherePtr(l *Lane, i int32) *model.Where {
	return new(l.sourcePosition(i))
}

// sourcePosition returns the source and line number of event i.
func (l *Lane) sourcePosition(i int32) model.Where {
	return model.Where(l.Position(int(i)))
}

// A termSummary collects the election and leadership events of one term.
type termSummary struct {
	leader     model.NodeID
	candidates []model.NodeID
	grants     []nodePair // voter, candidate
	refusals   []nodePair
	tenures    []*Tenure
	at         Proof
}

// termRows returns a row for each term with a campaign, a vote or a leader.
func (t *Timeline) termRows() []model.TermRow {
	summaries := map[model.Term]*termSummary{}
	summaryOf := func(term model.Term, by Proof) *termSummary {
		b := summaries[term]
		if b == nil {
			b = &termSummary{at: by}
			summaries[term] = b
		}
		return b
	}

	for _, l := range t.Lanes {
		for _, ten := range l.tenures {
			b := summaryOf(ten.Term, Proof{l, ten.Begin})
			b.leader = ten.Leader
			b.tenures = append(b.tenures, ten)
		}

		for _, r := range l.roles {
			if r.Role == model.Candidate {
				appendUnlessLast(&summaryOf(r.Term, Proof{l, int(r.At)}).candidates, l.Node)
			}
		}

		for _, x := range [...]*traffic{&l.sends, &l.receives} {
			for c, positions := range x.all() {
				if c.Type == model.MsgVote || c.Type == model.MsgVoteResp {
					l.recordVoteMessages(c, positions, summaryOf)
				}
			}
		}
		l.recordOwnVotes(summaryOf)
	}

	for _, claim := range t.Leaders() {
		by := claim.By.Lane.firstFrom(claim)
		if b := summaryOf(claim.Term, by); b.leader == 0 {
			b.leader, b.at = claim.Leader, by
		}
	}

	var terms []model.Term
	for term := range summaries {
		if term > 0 {
			terms = append(terms, term)
		}
	}

	slices.Sort(terms)
	out := []model.TermRow{}
	for _, term := range terms {
		b := summaries[term]
		row := model.TermRow{Term: uint64(term), Candidates: sortedNodeNames(t, b.candidates), Grants: votesOf(t, b.grants),
			Refusals: votesOf(t, b.refusals)}
		if b.leader != 0 {
			row.Leader = new(t.NodeName(b.leader))
			row.Ended = b.describeEnd(t)
		}
		if b.at.OK() {
			row.At = wherePtr(b.at.Lane, int32(b.at.I))
		}
		out = append(out, row)
	}
	return out
}

// firstFrom returns the lane's first message from the claimed leader in that term, or claim.By if the claim is not based on
// a message.
func (l *Lane) firstFrom(claim Claim) Proof {
	best := claim.By
	if l.rec(best.I).kind != model.Received {
		return best
	}

	for _, mt := range []model.MessageType{model.MsgApp, model.MsgHeartbeat, model.MsgSnap} {
		for _, i := range l.Receives(Channel{claim.Leader, l.Node, mt}) {
			if int(i) >= best.I {
				break
			}
			if l.rec(int(i)).hasTerm(claim.Term) {
				best = Proof{l, int(i)}
				break
			}
		}
	}
	return best
}

// recordVoteMessages adds the vote messages of one channel to the summaries of their terms.
func (l *Lane) recordVoteMessages(c Channel, positions []int32, summaryOf func(model.Term, Proof) *termSummary) {
	for _, i := range positions {
		r := l.rec(int(i))
		if !r.has(model.HasTerm) {
			continue
		}

		b := summaryOf(r.term(), Proof{l, int(i)})
		switch {
		case c.Type == model.MsgVote:
			appendUnlessLast(&b.candidates, c.From)
		case !r.has(model.HasReject): // unknown whether the vote was granted
		case r.isReject():
			appendUnlessLast(&b.refusals, nodePair{c.From, c.To})
		default:
			appendUnlessLast(&b.grants, nodePair{c.From, c.To})
		}
	}
}

// recordOwnVotes records the votes in the node's own state lines.
func (l *Lane) recordOwnVotes(summaryOf func(model.Term, Proof) *termSummary) {
	for _, b := range l.voted {
		if b.vote != l.Node {
			appendUnlessLast(&summaryOf(b.term, Proof{l, int(b.at)}).grants, nodePair{l.Node, b.vote})
		}
	}
}

// appendUnlessLast appends v unless it equals the last element. Other duplicates are dropped when
// the list is sorted.
func appendUnlessLast[T comparable](list *[]T, v T) {
	if n := len(*list); n == 0 || (*list)[n-1] != v {
		*list = append(*list, v)
	}
}

func sortedNodeNames(namer model.Namer, ids []model.NodeID) []string {
	slices.Sort(ids)
	ids = slices.Compact(ids)
	if len(ids) > 0 && ids[0] == 0 {
		ids = ids[1:]
	}
	return nodeNames(namer, ids)
}

func nodeNames(namer model.Namer, ids []model.NodeID) []string {
	out := make([]string, len(ids))
	for i, n := range ids {
		out[i] = namer.NodeName(n)
	}
	return out
}

func votesOf(namer model.Namer, ways []nodePair) []string {
	slices.SortFunc(ways, func(a, b nodePair) int { return cmp.Or(cmp.Compare(a.to, b.to), cmp.Compare(a.from, b.from)) })
	ways = slices.Compact(ways)
	out := make([]string, len(ways))
	for i, w := range ways {
		out[i] = namer.NodeName(w.from) + " for " + namer.NodeName(w.to)
	}
	return out
}

// describeEnd describes how the term's leadership ended, according to the leader's own log.
func (b *termSummary) describeEnd(t *Timeline) string {
	if len(b.tenures) == 0 {
		if t.Lane(b.leader) == nil {
			return fmt.Sprintf("unknown: node %s's log was not provided", t.NodeName(b.leader))
		}
		return fmt.Sprintf("unknown: node %s's log does not show it as leader", t.NodeName(b.leader))
	}

	if len(b.tenures) > 1 && b.tenures[0].Leader != b.tenures[len(b.tenures)-1].Leader {
		return "two nodes led"
	}

	ten := b.tenures[len(b.tenures)-1]
	l := ten.Lane
	if to := l.transferee(ten); to != 0 && ten.Ended != "log end" {
		return "transfer to " + t.NodeName(to)
	}

	switch ten.Ended {
	case "file":
		return "log ends"
	case "log end":
		if exit, ok := l.Exit(); ok {
			return l.rec(exit.I).kind.String()
		}
		return "log ends"
	case "term":
		term := model.Term(0)
		if role, ok := l.RoleAt(ten.EndedBy.I + 1); ok {
			term = role.Term
		}
		if from := l.raisedBy(ten.EndedBy.I, term); from != 0 {
			return fmt.Sprintf("higher term %d from %s", term, t.NodeName(from))
		}
		return fmt.Sprintf("higher term %d", term)
	case "boot", "fall":
		return "restart"
	}
	return ten.Ended
}

// transferee returns the recipient of a MsgTimeoutNow sent shortly before the end of the tenure, or 0.
func (l *Lane) transferee(ten *Tenure) model.NodeID {
	var to model.NodeID
	at := -1
	for c, positions := range l.sends.all() {
		if c.Type != model.MsgTimeoutNow {
			continue
		}
		if in := positionsIn(positions, ten.Begin, ten.End); len(in) > 0 && int(in[len(in)-1]) > at {
			at, to = int(in[len(in)-1]), c.To
		}
	}

	if at < 0 || l.Rounds(at, ten.End) > 10 {
		return 0
	}
	return to
}

// raisedBy returns the sender of the last message of term received at or shortly before position i, or 0.
func (l *Lane) raisedBy(i int, term model.Term) model.NodeID {
	for k := min(i, l.hi-1); k >= l.lo && k > i-4*blockRows; k-- {
		if r := l.rec(k); r.shows(model.Received, model.HasTerm) && r.term() == term && r.mtype.IsNetwork() {
			return l.store.nodes.list[r.from]
		}
	}
	return 0
}

// memberRows returns each node's view of the voters, based only on its own log.
func (t *Timeline) memberRows() []model.MemberRow {
	out := make([]model.MemberRow, 0, len(t.Lanes))
	for k, l := range t.Lanes {
		v, ok := l.configAt(l.hi)
		if !ok {
			if v, ok = votersByCampaign(t.Lanes[k : k+1]); ok {
				v.At = l.lastVoteRequest()
			}
		}

		if !ok {
			v, ok = l.progressVoters(l.hi)
		}
		if !ok {
			v = l.knownNodes()
		}

		row := model.MemberRow{Node: t.NodeName(l.Node), Voters: nodeNames(t, v.All()), From: v.From}
		if v.At.OK() {
			row.At = wherePtr(v.At.Lane, int32(v.At.I))
		}
		out = append(out, row)
	}
	return out
}

// lastVoteRequest returns the last vote request that the lane's node sent.
func (l *Lane) lastVoteRequest() Proof {
	p := Proof{}
	for c, positions := range l.sends.all() {
		if isVoteRequest(c.Type) && c.From == l.Node {
			if i := int(positions[len(positions)-1]); !p.OK() || i > p.I {
				p = Proof{l, i}
			}
		}
	}
	return p
}

// knownNodes returns the lane's own node and those that it exchanges messages with.
func (l *Lane) knownNodes() Voters {
	v := Voters{Incoming: append(make([]model.NodeID, 0, 1+2*len(l.sends.channels)+2*len(l.receives.channels)), l.Node), From: "seen"}
	for _, x := range [...]*traffic{&l.sends, &l.receives} {
		for _, c := range x.channels {
			for _, n := range []model.NodeID{c.From, c.To} {
				if n != 0 && c.Type.IsNetwork() {
					v.Incoming = append(v.Incoming, n)
				}
			}
		}
	}

	slices.Sort(v.Incoming)
	v.Incoming = slices.Compact(v.Incoming)
	return v
}
