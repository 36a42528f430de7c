package parser

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/mapped"
)

// mappingFormat is what reports call the format of lines that a mapping has read.
const mappingFormat = "mapping"

func (s *source) nameDialect(d dialect.ID) string {
	if d == dialect.Fields && s.mapped.Lines > 0 {
		return mappingFormat
	}
	return dialect.Names[d]
}

// mappingNotes returns the warnings about the user's mapping.
func (r *Result) mappingNotes(all []*source) (notes []string) {
	var sum mappedLines
	for _, s := range all {
		sum.add(s.mapped)
	}

	hasLines := slices.ContainsFunc(all, func(s *source) bool { return s.lines > 0 })
	rules := r.formats.mappedRules()
	if rules != nil && sum.Lines == 0 && hasLines {
		return []string{describeUnused(rules)}
	}

	// The stored scan of an older release does not say which rules have read its lines.
	if rules != nil && sum.Rules != (mapped.RuleSet{}) {
		notes = describeUnusedRules(rules, sum.Rules)
	}
	if sum.IsSinceStart {
		notes = append(notes, "these logs have a time since their start and no clock; this report shows their start as midnight")
	}
	return notes
}

// describeUnusedRules names the rules that have read no line. A mistyped one hides a stage as a missing statement does.
func describeUnusedRules(rules *mapped.Rules, used mapped.RuleSet) []string {
	var names []string
	for _, rule := range rules.List {
		if rule.GivesEvents() && !used.Has(rule) {
			names = append(names, fmt.Sprintf("%d (%s)", rule.Number, rule.Names()))
		}
	}
	if len(names) == 0 {
		return nil
	}

	return []string{fmt.Sprintf("in %s, %s %s %s no line (hint: raftdiag check --format-file shows how far each pattern matches)",
		rules.File, phrase.Plural(len(names), "rule", "rules"), phrase.List(names), phrase.Plural(len(names), "reads", "read"))}
}

const ofUnusedMapping = " matches no line, and was not used (hint: raftdiag check --format-file shows how far each pattern matches)"

func describeUnused(rules *mapped.Rules) string {
	return "the mapping in " + rules.File + ofUnusedMapping
}

// IsAboutUnusedMapping reports whether a note says that the mapping matches no line.
func IsAboutUnusedMapping(note string) bool { return strings.HasSuffix(note, ofUnusedMapping) }

// WarnOfUnusedMapping returns that note if it holds for all logs that have been read with d, for a caller who reads them one by one.
// d may be nil.
func (d *Described) WarnOfUnusedMapping() []string {
	if rules := d.mappedRules(); rules != nil && !rules.HasMatched.Load() {
		return []string{describeUnused(rules)}
	}
	return nil
}

// How a mapping fares on some logs, and the parts of that.
type (
	MappingOutcome = mapped.Outcome
	RuleOutcome    = mapped.RuleOutcome
	MappedLine     = mapped.Line
	PatternMiss    = mapped.Miss
	UnreadKind     = mapped.Unread
	RuleFlaw       = mapped.Flaw
	RuleFlawKind   = mapped.FlawKind
)

// The kinds of flaw in the values of a rule.
const (
	LacksHole      = mapped.LacksHole
	UnknownRole    = mapped.UnknownRole
	UnknownPeer    = mapped.UnknownPeer
	NegativeIndex  = mapped.NegativeIndex
	NoDefault      = mapped.NoDefault
	OnlyRejections = mapped.OnlyRejections
	NoEntries      = mapped.NoEntries
	BeyondAppends  = mapped.BeyondAppends
	ManyProposers  = mapped.ManyProposers
)

// TryMapping reads the logs again, and returns how each rule and pattern of the mapping fares. It returns nil without a mapping.
func (r *Result) TryMapping(ctx context.Context) *MappingOutcome {
	rules := r.formats.mappedRules()
	if rules == nil {
		return nil
	}

	empty := r.formats.byWords().EmptyCluster(rules)
	trial := mapped.NewTrial(empty)
	r.eachLog(ctx, func(p *reader, st *stream) func(model.Position, []byte) {
		m, cluster := p.mapper, cmp.Or(p.reading.Cluster, empty)
		trial.AddFile(st.sources[0].name)

		var history mapped.History
		var time model.Stamp
		return func(at model.Position, record []byte) {
			facts := p.matchRecord(record)
			time = cmp.Or(m.time, time)
			record = p.withoutRuntimeEnvelope(record)
			trial.AddRecord(m.Matcher, m.rule, at, record)

			add := func(f *mapped.Fact) {
				if f.Values[stage.NodeHole] == "" {
					f.Values[stage.NodeHole] = r.nameAttributed(at.Source, m.origin.Writer, f.Values[stage.GroupHole])
				}
				trial.AddFact(f, at, record, time)
			}

			for i := range facts {
				f := &facts[i]
				cluster.Resolve(m.origin, f)
				if f.Rule != nil && f.Meaning != stage.Ignore && cluster.NeedsHistory {
					history.Complete(cluster, *f.Clone(), m.origin.Writer, time, add)
				} else if f.Rule != nil {
					add(f)
				}
			}
		}
	})
	return trial.Outcome()
}

// nameAttributed returns the node that lines without one were given, as by the number in a file's name, or the empty string.
func (r *Result) nameAttributed(source, writer, group string) string {
	if n := r.Node(source, writer, group); n != 0 {
		return n.String()
	}
	return ""
}
