package report

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/chart"
)

// A Link sums up the messages of one type from one node to another.
type Link struct {
	From, To   string // both are empty for the sum over several links
	Type       model.MessageType
	OfSnapshot bool // see [model.Message]

	Sent, Delivered, Lost, NotSent, InFlight, Unknown int

	Median *time.Duration // latency; nil if unknown

	Resolution time.Duration // of the timestamps that Median comes from

	shortName string // of both ends, if the page has no room for them
}

func (l *Link) hasLoss() bool { return l.Lost+l.NotSent > 0 }

// maxLinkRows is how many links are listed one by one. A test that partitions five nodes loses messages on 80.
const maxLinkRows = 16

// foldLinks keeps the links that replicate the write of a leader, and those that lose messages if there is room. It sums up the
// others by type.
func foldLinks(links []Link, leader string) []Link {
	if len(links) <= maxLinkRows/2 {
		return links
	}

	replicates := func(l Link) bool {
		isRequest := l.Type == model.MsgApp || l.Type == model.MsgSnap
		return isRequest && l.From == leader || l.Type == model.MsgAppResp && l.To == leader
	}
	isKept := func(l Link) bool { return replicates(l) || l.hasLoss() }
	if kept := slices.DeleteFunc(slices.Clone(links), func(l Link) bool { return !isKept(l) }); len(kept) > maxLinkRows {
		isKept = replicates
	}

	var kept, sums []Link
	for _, l := range links {
		if isKept(l) {
			kept = append(kept, l)
			continue
		}

		k := slices.IndexFunc(sums, func(sum Link) bool { return sum.Type == l.Type && sum.OfSnapshot == l.OfSnapshot })
		if k < 0 {
			sums = append(sums, l)
			continue
		}
		sum := sums[k]
		sums[k] = Link{Type: l.Type, OfSnapshot: l.OfSnapshot, Sent: sum.Sent + l.Sent, Delivered: sum.Delivered + l.Delivered,
			Lost: sum.Lost + l.Lost, NotSent: sum.NotSent + l.NotSent, InFlight: sum.InFlight + l.InFlight, Unknown: sum.Unknown + l.Unknown}
	}
	return append(kept, sums...)
}

// typeOrder is the order of the table: replication, heartbeats and elections, and then all other types.
var typeOrder = []model.MessageType{model.MsgApp, model.MsgSnap, model.MsgAppResp, model.MsgHeartbeat,
	model.MsgHeartbeatResp, model.MsgPreVote, model.MsgPreVoteResp, model.MsgVote, model.MsgVoteResp}

// rank returns the place of a link's type in the table. The responses to snapshots share that of the snapshots, and follow them.
func (l *Link) rank() int {
	if l.OfSnapshot {
		return slices.Index(typeOrder, model.MsgSnap)
	}
	if k := slices.Index(typeOrder, l.Type); k >= 0 {
		return k
	}
	return len(typeOrder) + int(l.Type)
}

// A linkColumn is a column of the table of links.
type linkColumn struct {
	title      string
	cell       func(*Link) span
	isOptional bool // left out if it has no figure other than 0
	isNumber   bool // aligned to the right
}

// writeLinks writes the table of links. g and w may be nil.
func (p *page) writeLinks(links []Link, g *model.Group, w *chart.Entry) {
	links = slices.Clone(links)
	slices.SortStableFunc(links, func(a, b Link) int {
		sumsLast := cmp.Compare(min(len(b.From), 1), min(len(a.From), 1))
		byType := cmp.Or(cmp.Compare(a.rank(), b.rank()), cmp.Compare(b.Type, a.Type))
		return cmp.Or(byType, sumsLast, compareNames(a.From, b.From), compareNames(a.To, b.To))
	})

	columns := slices.DeleteFunc(listLinkColumns(links, g, w), func(c linkColumn) bool {
		return c.isOptional && !slices.ContainsFunc(links, func(l Link) bool { return c.cell(&l).text != "" && c.cell(&l).text != "0" })
	})

	measureExcess := func() int { return p.gridWidth(tabulateLinks(links, columns)) - p.width }

	// On a narrow page, long names are cut first. Then the median goes, and then what can be computed from the other columns.
	var names []string
	for _, l := range links {
		names = append(names, l.From, l.To)
	}
	shorten := p.shortenNames(names, (measureExcess()+1)/2)
	for i := range links {
		l := &links[i]
		l.shortName = shorten(l.From) + "->" + shorten(l.To)
	}

	for _, title := range []string{"MEDIAN", "IN FLIGHT", "UNKNOWN"} {
		if measureExcess() > 0 {
			columns = slices.DeleteFunc(columns, func(c linkColumn) bool { return c.title == title })
		}
	}

	var numbers []int
	for i, c := range columns {
		if c.isNumber {
			numbers = append(numbers, i)
		}
	}

	// No figure may be cut off, so the table may be wider than the page.
	for _, line := range termtext.Table(p.paintCells(tabulateLinks(links, columns)), numbers...) {
		p.writeRuns([]span{{text: line}})
	}
}

func listLinkColumns(links []Link, g *model.Group, w *chart.Entry) []linkColumn {
	count := func(title string, t tone, isOptional bool, figure func(*Link) int) linkColumn {
		return linkColumn{title: title, isOptional: isOptional, isNumber: true, cell: func(l *Link) span {
			if figure(l) == 0 {
				return styled(normal, "0")
			}
			return styled(t, phrase.Count(figure(l)))
		}}
	}

	sent := "SENT"
	if showsCreation(g) || slices.ContainsFunc(links, func(l Link) bool { return l.NotSent > 0 }) {
		sent = "CREATED"
	}

	// One column holds the rest, since the fate of a message in flight is unknown too. One that is only known to be created may never
	// have left.
	open := "IN FLIGHT"
	if showsCreation(g) || slices.ContainsFunc(links, func(l Link) bool { return l.Unknown > 0 }) {
		open = "UNKNOWN"
	}

	return []linkColumn{
		{title: "LINK", cell: func(l *Link) span { return styled(strong, nameLink(l, links)) }},
		{title: "TYPE", cell: func(l *Link) span { return styled(normal, answer.NameLine(g, l.Type, l.OfSnapshot)) }},
		count(sent, normal, false, func(l *Link) int { return l.Sent }),
		count("NOT SENT", badStrong, true, func(l *Link) int { return l.NotSent }),
		count("DELIVERED", normal, false, func(l *Link) int { return l.Delivered }),
		count("LOST", badStrong, false, func(l *Link) int { return l.Lost }),
		count(open, normal, true, func(l *Link) int { return l.InFlight + l.Unknown }),
		{title: "MEDIAN", isOptional: true, isNumber: true, cell: func(l *Link) span {
			if l.Median == nil || l.Resolution >= time.Second && *l.Median <= time.Second {
				return span{}
			}
			return styled(normal, phrase.Span(*l.Median, l.Resolution))
		}},
		{title: waitColumn, isOptional: true, isNumber: true, cell: func(l *Link) span { return styled(normal, countWaiting(w, l)) }},
	}
}

// showsCreation reports whether g, which may be nil, is from the trace of a library that leaves the sending to the program. Such
// a trace shows a message when Raft creates it.
func showsCreation(g *model.Group) bool {
	return g != nil && g.Replay != nil && slices.Contains([]model.System{model.EtcdRaft, model.RaftRs}, model.System(g.Replay.Contract))
}

// waitColumn is the title of the counts that the rows H1 to H3 are based on.
const waitColumn = "IN STALL"

// countWaiting returns how many of a link's messages arrived while the write waited, as "0 of 23", or "". w may be nil.
func countWaiting(w *chart.Entry, l *Link) string {
	if w == nil {
		return ""
	}

	for _, n := range w.Places {
		switch x := n.Traffic; {
		case x == nil, n.Leader, l.OfSnapshot:
		case l.Type == model.MsgApp && l.From == w.Leader && l.To == n.Node:
			return formatCounts(x.AppendsReceived, x.AppendsSent)
		case l.Type == model.MsgAppResp && l.From == n.Node && l.To == w.Leader:
			return formatCounts(x.ResponsesReceived, x.ResponsesSent)
		}
	}
	return ""
}

// formatCounts formats "0 of 23", with a question mark for a figure that is not logged. It returns "" if neither is.
func formatCounts(received, sent *int) string {
	format := func(n *int) string {
		if n == nil {
			return "?"
		}
		return phrase.Count(*n)
	}

	if received == nil && sent == nil {
		return ""
	}
	return format(received) + " of " + format(sent)
}

// nameLink returns "1->2", or for a sum "all" or "other".
func nameLink(l *Link, links []Link) string {
	switch {
	case l.From != "":
		return cmp.Or(l.shortName, l.From+"->"+l.To)
	case slices.ContainsFunc(links, func(o Link) bool { return o.Type == l.Type && o.From != "" }):
		return "other"
	}
	return "all"
}

func tabulateLinks(links []Link, columns []linkColumn) [][]span {
	rows := make([][]span, len(links)+1)
	for _, c := range columns {
		rows[0] = append(rows[0], styled(faint, c.title))
		for i := range links {
			rows[i+1] = append(rows[i+1], c.cell(&links[i]))
		}
	}
	return rows
}
