package lookup

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A Procedure is a remedy as it is printed: its conditions and risks, then its steps.
type Procedure struct {
	Title string `json:"title"`
	Notes []Row  `json:"notes"`
	Steps []Step `json:"steps"`

	isGeneral bool // it applies to clusters of any size and state
}

// A Step is one numbered step of a procedure.
type Step struct {
	Text    string `json:"text"`
	Warning string `json:"warning,omitempty"` // what it destroys
	Run     string `json:"run,omitempty"`
}

// newProcedure lays out a remedy. scope describes the clusters that it applies to; nil means all.
func newProcedure(r model.Remedy, scope []string) Procedure {
	var notes Card
	if scope != nil {
		notes.add("Only for", "clusters "+strings.Join(scope, ", or ")+".")
	}

	notes.add("Only if", makeSentence(r.If))
	notes.add("Loses", makeSentence(r.Destroys))
	notes.add("Not when", makeSentence(r.NotWhen))
	notes.add("Keep", makeSentence(r.Keep))
	notes.add("Versions", makeSentence(r.Versions))
	notes.add("Status", makeSentence(r.Origin()))
	notes.add("Source", r.Source)
	p := Procedure{Title: r.Title, Notes: notes.Rows}

	for _, s := range r.Steps {
		step := Step{Text: makeSentence(capitalize(s.Does)), Run: s.Run}
		if s.Destroys != "" {
			step.Warning = "This destroys " + makeSentence(s.Destroys)
		}
		p.Steps = append(p.Steps, step)
	}
	return p
}

// capitalize begins an imperative with a capital letter.
func capitalize(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	return strings.ToUpper(string(first)) + text[size:]
}

// shapes are the kinds of clusters for which a cause can have different procedures.
var shapes = []struct {
	remedies.Cluster
	words string
}{
	{remedies.Cluster{}, "with a quorum and three or more members"},
	{remedies.Cluster{Voters: 2}, "with two members"},
	{remedies.Cluster{Stuck: true}, "without a quorum"},
	{remedies.Cluster{Voters: 1}, "with one member"},
}

// ListProcedures returns all procedures for a cause in a system. There are no logs to choose among
// them, so each says which clusters it applies to, unless that is all of them.
func ListProcedures(a remedies.Advisor, cause string, system model.System) (list []Procedure) {
	scopes := map[string][]string{} // by title
	for _, shape := range shapes {
		shape.System = system
		for _, r := range a.For(cause, shape.Cluster) {
			scopes[r.Title] = append(scopes[r.Title], shape.words)
		}
	}

	restores := a.For(cause, remedies.Cluster{System: system, AllDamaged: true})
	for _, r := range a.All(cause, system) {
		scope := scopes[r.Title]
		switch {
		case scope == nil && slices.ContainsFunc(restores, func(o model.Remedy) bool { return o.Title == r.Title }):
			scope = []string{allDamaged}
		case len(scope) >= len(shapes):
			scope = nil
		case len(scope) == len(shapes)-1 && !slices.Contains(scope, "with one member"):
			scope = []string{"with several members"}
		}
		p := newProcedure(r, scope)
		p.isGeneral = len(scopes[r.Title]) >= len(shapes)
		list = append(list, p)
	}
	return list
}

const allDamaged = "in which every member is damaged"

// ListRestores returns a system's procedures for corrupt data that no peer can replace.
func ListRestores(a remedies.Advisor, system model.System) (list []Procedure) {
	for _, r := range a.For(causes.LogCorrupt, remedies.Cluster{System: system, Voters: 1}) {
		list = append(list, newProcedure(r, []string{"with one member"}))
	}
	for _, r := range a.For(causes.LogCorrupt, remedies.Cluster{System: system, AllDamaged: true}) {
		list = append(list, newProcedure(r, []string{allDamaged}))
	}
	return list
}

// findGeneralProcedure returns the safest procedure for a cause, or nil if it has no command or
// depends on the cluster's size or quorum, which a single line does not show.
func findGeneralProcedure(a remedies.Advisor, cause string, system model.System) *Procedure {
	list := ListProcedures(a, cause, system)
	if len(list) == 0 || !list[0].isGeneral || !slices.ContainsFunc(list[0].Steps, func(s Step) bool { return s.Run != "" }) {
		return nil
	}
	return &list[0]
}
