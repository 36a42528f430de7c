package logcheck

import (
	"fmt"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/parser"
)

// ofFlaws makes a rule's function that describes the first flaw of some kinds. describe returns nil to pass over one.
func ofFlaws(describe func(*logs, parser.RuleOutcome, parser.RuleFlaw) *Finding, kinds ...parser.RuleFlawKind) func(*logs) []Finding {
	return ofMapping(func(in *logs, o *parser.MappingOutcome) (found []Finding) {
		var remedies []string // one mistake in a pattern under every affects all rules
		for _, r := range o.Rules {
			for _, flaw := range r.Flaws {
				if !slices.Contains(kinds, flaw.Kind) {
					continue
				}
				if f := describe(in, r, flaw); f != nil && !slices.Contains(remedies, f.Remedy) {
					f.Text, f.Evidence = nameRule(r)+" "+f.Text, in.quoteFlat(flaw.Line)
					found, remedies = append(found, *f), append(remedies, f.Remedy)
				}
			}
		}
		return found
	})
}

// missingHole finds lines that give no event, because they lack their writer or the value that their meaning is about.
var missingHole = &rule{name: "missing-hole", find: ofFlaws(describeMissingHole, parser.LacksHole)}

func describeMissingHole(_ *logs, r parser.RuleOutcome, flaw parser.RuleFlaw) *Finding {
	f := &Finding{Text: fmt.Sprintf("has lines without {%s}.", flaw.Hole),
		Remedy: fmt.Sprintf("Capture {%s} in rule %d.", flaw.Hole, r.Number)}
	if flaw.Hole == stage.NodeHole.String() {
		f.Remedy = "Capture the writer under every, or take it from the file's name with file."
	}
	return f
}

// unknownPeer finds a peer in another spelling than that of the writers. If each file has a writer, no log can be missing, unless the
// cluster has more nodes than files were passed.
var unknownPeer = &rule{name: "unknown-peer", after: []*rule{missingHole}, find: ofFlaws(describeUnknownPeer, parser.UnknownPeer)}

func describeUnknownPeer(in *logs, _ parser.RuleOutcome, flaw parser.RuleFlaw) *Finding {
	const smallestCluster, mostNames = 3, 7
	writers := in.mapping.Writers
	if len(writers) < smallestCluster { // missingLog points to it
		return nil
	}

	return &Finding{
		Text: fmt.Sprintf("has the peer %s, which is none of the nodes %s.", flaw.Value,
			phrase.List(writers[:min(len(writers), mostNames)])),
		Remedy:    "Capture {peer} in the spelling of {node}, as with n{peer} or :{peer}, or join the two with {alias} or names.",
		Otherwise: "the log of that node is missing",
	}
}

// wrongWriter finds a {node} that is not the writer of its line: all files have the same one, or one file has several.
var wrongWriter = &rule{name: "wrong-writer", after: []*rule{missingHole}, find: ofMapping(findWrongWriter)}

func findWrongWriter(in *logs, o *parser.MappingOutcome) []Finding {
	const smallestCluster = 3
	logs := 0
	for _, turn := range in.read.Turns() {
		if !turn.GoesOn {
			logs++
		}
	}

	hasTooMany := len(o.Writers) > o.Files && len(in.groups) == 1
	if min(logs, o.Files) < smallestCluster || len(o.Writers) != 1 && !hasTooMany {
		return nil
	}
	return []Finding{{
		Text: fmt.Sprintf("%d files have the lines of %s: %s.", o.Files, phrase.CountOf(len(o.Writers), "node"),
			phrase.List(o.Writers[:min(len(o.Writers), 2*o.Files)])),
		Remedy:    "Capture the writer of each line as {node}, in one spelling.",
		Otherwise: "the files are not one for each node",
	}}
}

// impossibleValue finds values that contradict a rising commit index.
var impossibleValue = &rule{name: "impossible-value", after: []*rule{missingHole},
	find: ofFlaws(describeImpossibleValue, parser.NoEntries, parser.OnlyRejections)}

func describeImpossibleValue(_ *logs, _ parser.RuleOutcome, flaw parser.RuleFlaw) *Finding {
	if flaw.Kind == parser.NoEntries {
		return &Finding{Text: "reads no append with entries, although the commit index rises.",
			Remedy: "Capture their number as {entries}, or count them with count."}
	}
	return &Finding{Text: "reads each response as a rejection, although the commit index rises.",
		Remedy: "Turn the program's word for success into true under words."}
}

// oddValue points to values that are dropped, or that a mapping has probably misread.
var oddValue = &rule{name: "odd-value", isHint: true,
	find: ofFlaws(describeOddValue, parser.UnknownRole, parser.NegativeIndex, parser.NoDefault, parser.ManyProposers)}

func describeOddValue(_ *logs, r parser.RuleOutcome, flaw parser.RuleFlaw) *Finding {
	switch flaw.Kind {
	case parser.UnknownRole:
		return &Finding{Text: fmt.Sprintf("drops the role %s.", flaw.Value), Remedy: "Make it leader, candidate or follower under words."}
	case parser.NegativeIndex:
		return &Finding{Text: fmt.Sprintf("reads a negative {%s}.", flaw.Hole), Remedy: "If the first entry has index 0, write first_index: 0."}
	case parser.NoDefault:
		return &Finding{Text: fmt.Sprintf("has lines without its optional {%s}.", flaw.Hole),
			Remedy: fmt.Sprintf("If the program omits false and 0, give rule %d that value under set.", r.Number)}
	}
	return &Finding{Text: fmt.Sprintf("reads entry %s as proposed on three nodes.", flaw.Value),
		Remedy: "Map only the line of the leader that takes a client's write."}
}

// indexTooHigh points to an index above all appends. offByOne is more certain, and needs an idle period.
var indexTooHigh = &rule{name: "index-too-high", isHint: true, after: []*rule{offByOne, missingLog, unknownPeer},
	find: ofFlaws(describeHighIndex, parser.BeyondAppends)}

func describeHighIndex(_ *logs, _ parser.RuleOutcome, flaw parser.RuleFlaw) *Finding {
	return &Finding{Text: fmt.Sprintf("reads a {%s} above prev + entries of every append.", flaw.Hole),
		Remedy: fmt.Sprintf("Shift one of them, as in {%s-1} or {prev+1}.", flaw.Hole), Otherwise: "the last appends are not in these logs"}
}

// timeUnit points to numeric times that give the logs an unlikely span.
var timeUnit = &rule{name: "time-unit", isHint: true, find: ofMapping(findWrongUnit)}

func findWrongUnit(in *logs, o *parser.MappingOutcome) []Finding {
	var lines int64
	for _, r := range o.Rules {
		lines += r.Lines
	}

	// An election takes longer than the first bound, and any cluster sends a heartbeat within the second.
	const shortestRun, longestPause = 0.1, 3.0
	if !o.HasNumericTime || lines < fewLines || o.Seconds >= shortestRun && o.Seconds/float64(lines) <= longestPause {
		return nil
	}
	return []Finding{{
		Text:   fmt.Sprintf("By {time}, %s span %s.", countLines(lines), phrase.Duration(time.Duration(o.Seconds*float64(time.Second)))),
		Remedy: "Give its unit, as in time: ms.",
	}}
}
