package logcheck

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// A Result is what raftdiag check found. Its texts quote logs, and are not sanitised.
type Result struct {
	Lines   int64   `json:"lines"`   // that were read as one of the statements
	Seconds float64 `json:"seconds"` // from the first of those to the last
	Groups  int     `json:"groups"`
	Nodes   []Node  `json:"nodes"`

	// WithoutStatements has the inputs that have no statement, if some member logs none. They may be its log.
	WithoutStatements []string `json:"without_statements,omitempty"`

	// Guessed has the statements for which only lines in the program's own words were found, and "votes" for those messages.
	Guessed []string `json:"guessed"`

	// Implied counts, by the text of a statement, the other lines that log the same fact, such as a library's. Nodes includes them.
	Implied map[string]int64 `json:"implied"`

	Hypotheses []Hypothesis `json:"hypotheses"`
	Bugs       []BugClass   `json:"bugs"` // empty if the messages are guessed

	Untested []model.UntestedInvariant `json:"untested_invariants,omitzero"` // by the audit

	Mistakes []Finding `json:"mistakes"`
	Hints    []Finding `json:"hints"`
	Missing  *Missing  `json:"missing"` // nil if the logs have every statement that a healthy run logs

	Run     *Run     `json:"run"`               // nil if the logs cannot be diagnosed
	Mapping *Mapping `json:"mapping,omitempty"` // nil without one
}

// HasMappingHints reports whether a change to the mapping may settle some hint. Others ask for another run.
func (r *Result) HasMappingHints() bool {
	return slices.ContainsFunc(r.Hints, func(f Finding) bool { return f.Rule != noWrites.name && f.Rule != neverIdle.name })
}

// A Node has the number of lines that one node logs, by the text of their statement.
type Node struct {
	Node       string           `json:"node"`
	Statements map[string]int64 `json:"statements"`
}

// A Hypothesis says whether the statements suffice to decide one of H1 to H5.
type Hypothesis struct {
	ID          string   `json:"id"`
	Step        string   `json:"step"`
	IsDecidable bool     `json:"decidable"`
	Needs       []string `json:"needs"`       // the statements and keys that are missing
	AffectedBy  []string `json:"affected_by"` // the rules whose mistakes affect it
}

// A Finding is a mistake or a hint.
type Finding struct {
	Rule   string `json:"rule"`
	Group  string `json:"group,omitempty"`
	Text   string `json:"text"`
	Remedy string `json:"remedy"`

	// Otherwise is what the program or the cluster does if the lines are right. It is empty if they cannot be.
	Otherwise string `json:"otherwise,omitempty"`

	Evidence []Quote `json:"evidence"`

	statements []*stage.Stage // that it is limited to; nil if it may concern any

	isCorroborated bool // other lines support Otherwise, so it is only a hint
}

// A Quote is a line of a log, without the contents of entries.
type Quote struct {
	Source string `json:"source"`
	Line   int64  `json:"line"`
	Text   string `json:"text"`

	isFlat   bool // it is shown whole, as the patterns of a mapping see it
	isListed bool // see [parser.Masker.IsListed]
}

// Missing is the most useful statement that the logs lack.
type Missing struct {
	Statement string `json:"statement"`
	Type      string `json:"type,omitempty"` // of a message
	Where     string `json:"where"`
	Adds      string `json:"adds"`
	Language  string `json:"language"`
	Guide     string `json:"guide"` // the topic of raftdiag explain logging
	Code      string `json:"code"`
}

// MaskUnknown masks the values under unknown keys in the lines that no rule reads, for a result that leaves the machine.
func (r *Result) MaskUnknown() {
	for _, q := range r.quotes() {
		if !q.isListed {
			q.Text = parser.MaskUnknown(q.Text)
		}
	}
}

// Redact replaces each text that may have a name from the logs by the result of text, and each file name by that of file.
func (r *Result) Redact(text, file func(string) string) {
	for _, q := range r.quotes() {
		q.Source, q.Text = file(q.Source), text(q.Text)
	}
	for i := range r.Nodes {
		r.Nodes[i].Node = text(r.Nodes[i].Node)
	}
	for i, source := range r.WithoutStatements {
		r.WithoutStatements[i] = file(source)
	}
	if r.Run != nil {
		r.Run.Headline = text(r.Run.Headline)
	}
	if r.Mapping != nil {
		for i := range r.Mapping.Rules {
			x := &r.Mapping.Rules[i]
			x.Read = text(x.Read)
			if x.Sample != nil {
				x.Sample.Source, x.Sample.Text = file(x.Sample.Source), text(x.Sample.Text)
			}
		}
	}
	for _, list := range [][]Finding{r.Mistakes, r.Hints} {
		for i := range list {
			list[i].Group, list[i].Text = text(list[i].Group), text(list[i].Text)
		}
	}
}

func (r *Result) quotes() (quotes []*Quote) {
	for _, f := range slices.Concat(r.Mistakes, r.Hints) {
		for i := range f.Evidence {
			quotes = append(quotes, &f.Evidence[i])
		}
	}
	return quotes
}
