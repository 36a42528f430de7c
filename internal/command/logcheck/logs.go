package logcheck

import (
	"cmp"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/ownoutput"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// logs is what the rules examine.
type logs struct {
	read   *parser.Result
	feeds  []*feed // that have statements, in the order of the inputs
	lanes  []*lane
	groups []*group
	names  model.NodeNames
	bad    []parser.BadStatement // of all logs together

	showsPayloads bool

	mapping *parser.MappingOutcome // nil without one
	report  *model.Report          // without an answer if the logs cannot be diagnosed

	lines           map[*stage.Stage]int64
	fields          map[channelKey]model.Field // by type and step, without a peer
	guessed         map[*stage.Stage]bool      // only lines in other words were found
	areVotesGuessed bool
	implied         map[string]int64 // as in Result
}

// join ends the collection. It attributes the lanes whose lines name no node.
func (c *Collector) join(read *parser.Result) *logs {
	in := &logs{read: read, names: model.NodeNames{}, lines: map[*stage.Stage]int64{}, fields: map[channelKey]model.Field{}}
	in.mapping, in.report = c.mapping, cmp.Or(c.report, &model.Report{})
	in.showsPayloads = c.ShowsPayloads
	slices.SortStableFunc(c.feeds, func(a, b *feed) int { return cmp.Compare(a.order, b.order) })

	byGroup := map[string][]*lane{}
	for _, f := range c.feeds {
		if f.lines.lines == 0 || read.IsLeftOut(f.source) {
			continue
		}

		in.feeds = append(in.feeds, f)
		for name := range f.names {
			in.names.Add(name)
		}
		for _, l := range f.lanes {
			if l.node == 0 {
				l.node = read.Node(f.source, l.writer, l.group)
			}
			if l.node != 0 {
				byGroup[l.group] = append(byGroup[l.group], l)
			}
			in.addLane(l)
		}
	}

	for _, name := range slices.Sorted(maps.Keys(byGroup)) {
		in.groups = append(in.groups, newGroup(name, byGroup[name]))
	}

	statements := read.Statements()
	in.guessed, in.areVotesGuessed = findGuessed(statements)
	in.addHeuristic(statements)
	in.implied = in.countImplied(statements)
	in.bad = sumBad(read.BadStatements())
	return in
}

// countGroups leaves out the lines that name no group, unless there are no others. They concern the whole node, as its shutdown does.
func (in *logs) countGroups() int {
	if len(in.groups) > 1 && in.groups[0].name == "" && len(in.groups[0].talkers) == 0 {
		return len(in.groups) - 1
	}
	return len(in.groups)
}

// listWithoutStatements returns the inputs without a statement, if a peer or a voter logs none. Otherwise they are of other programs.
func (in *logs) listWithoutStatements() (sources []string) {
	hasSilentMember := func(g *group) bool {
		isSilent := func(n model.NodeID) bool { return !g.writers[n] }
		hasSilentVoter := func(l *lane) bool { return slices.ContainsFunc(l.voters, isSilent) }
		return len(g.silentPeers(g.writers)) > 0 || slices.ContainsFunc(g.lanes, hasSilentVoter)
	}
	if !slices.ContainsFunc(in.groups, hasSilentMember) {
		return nil
	}

	for _, input := range slices.Concat(in.read.Inputs, in.read.PassedOver) {
		if input.Format != ownoutput.Format && !slices.ContainsFunc(in.feeds, func(f *feed) bool { return f.source == input.Source }) {
			sources = append(sources, input.Source)
		}
	}
	return sources
}

func (in *logs) addLane(l *lane) {
	l.indexes.compare() // the log may end in an idle period
	in.lanes = append(in.lanes, l)

	if model.HashName(l.writer) == l.node {
		in.names.Add(l.writer)
	}
	for s, n := range l.statements {
		in.lines[s] += n
	}
	for _, c := range l.channels() {
		in.fields[channelKey{message: c.message, step: c.step}] |= c.fields
	}
}

// addHeuristic marks the statements of logs in prose as guessed. The parser lists no kinds of line for those.
func (in *logs) addHeuristic(list []parser.Statement) {
	isDocumented := map[string]bool{}
	for _, x := range list {
		isDocumented[x.Text] = isDocumented[x.Text] || x.IsDocumented
	}

	for _, f := range in.feeds {
		if !in.read.ByWords(f.source) {
			continue
		}
		for _, l := range f.lanes {
			for s := range l.statements {
				in.guessed[s] = in.guessed[s] || !isDocumented[s.Text]
			}
		}
	}
}

// countImplied counts the lines that stand in for a statement, such as those of a library. Guessed statements are listed apart.
func (in *logs) countImplied(list []parser.Statement) map[string]int64 {
	documented := map[string]int64{}
	for _, x := range list {
		if x.IsDocumented {
			documented[x.Text] += x.Lines
		}
	}

	implied := map[string]int64{}
	for s, lines := range in.lines {
		if n := lines - documented[s.Text]; n > 0 && !in.guessed[s] {
			implied[s.Text] = n
		}
	}
	return implied
}

// sumBad adds up the lines of all logs that have the same problem.
func sumBad(list []parser.BadStatement) (sums []parser.BadStatement) {
	for _, b := range list {
		i := slices.IndexFunc(sums, func(sum parser.BadStatement) bool {
			return sum.Text == b.Text && sum.Key == b.Key && sum.IsMissing == b.IsMissing
		})
		if i < 0 {
			sums = append(sums, b)
		} else {
			sums[i].Lines += b.Lines
		}
	}
	return sums
}

// findGuessed returns the statements that were only recognised in other words. One for messages counts if it is so for appends or
// for their replies, and votes are apart.
func findGuessed(list []parser.Statement) (guessed map[*stage.Stage]bool, votes bool) {
	type fact struct {
		statement *stage.Stage
		message   string
	}

	isDocumented := map[fact]bool{}
	for _, x := range list {
		kind, _ := model.KindByName(x.Kind)
		statements := []*stage.Stage{stage.OfKind(kind)}
		if x.Kind == "message" || kind == model.Sent || kind == model.Received { // the writer's ID may overrule the words
			statements = []*stage.Stage{stage.Sending, stage.Received}
		}
		if x.IsDocumented {
			statements = []*stage.Stage{statementOfText(x.Text)}
		}

		for _, s := range statements {
			f := fact{statement: s}
			if s.IsMessage() {
				f.message = x.Type
			}
			isDocumented[f] = isDocumented[f] || x.IsDocumented
		}
	}

	guessed = map[*stage.Stage]bool{}
	for f, ok := range isDocumented {
		switch m, _ := model.MessageTypeByName(f.message); {
		case ok || f.statement == nil:
		case isVote(m):
			votes = true
		default:
			guessed[f.statement] = true
		}
	}
	return guessed, votes
}

func statementOfText(text string) *stage.Stage {
	for _, s := range stage.All {
		if s.Text == text {
			return s
		}
	}
	return nil
}

// name returns a node as its program spells it.
func (in *logs) name(n model.NodeID) string { return cmp.Or(in.names[n.String()], n.String()) }

// nodes names a set of nodes in a sentence.
func (in *logs) nodes(ids ...model.NodeID) string { return phrase.SomeNodes(in.listNames(ids), "") }

// subject is nodes for the beginning of a sentence.
func (in *logs) subject(ids ...model.NodeID) string { return phrase.Subject(in.listNames(ids)) }

func (in *logs) listNames(ids []model.NodeID) (names []string) {
	for _, n := range ids {
		names = append(names, in.name(n))
	}
	slices.SortFunc(names, compareNames)
	return names
}

// compareNames puts node 9 before node 10.
func compareNames(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }

// quote returns the lines at some positions, each once.
func (in *logs) quote(positions ...model.Position) []Quote {
	quotes := []Quote{}
	for _, at := range slices.Compact(positions) {
		switch {
		case in.isMapped():
			quotes = append(quotes, in.quoteFlat(parser.MappedLine{At: at, Text: parser.Flatten(in.read.Text(at))})...)
		case !at.IsZero():
			text := in.read.Text(at)
			if !in.showsPayloads {
				text = in.read.Mask(text)
			}
			quotes = append(quotes, Quote{Source: at.Source, Line: at.Line, Text: text})
		}
	}
	return quotes
}
