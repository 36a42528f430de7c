package lookup

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/remedies"
)

// A Procedure is a remedy as it is printed: its conditions and risks, then its steps.
type Procedure struct {
	Title string `json:"title"`
	Notes []Row  `json:"notes"`
	Steps []Step `json:"steps"`
}

// A Step is one numbered step of a procedure.
type Step struct {
	Text    string `json:"text"`
	Warning string `json:"warning,omitempty"` // what it destroys
	Run     string `json:"run,omitempty"`
}

// NewProcedure lays out a remedy.
func NewProcedure(r raftdiag.Remedy) Procedure {
	var notes Card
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

// findGeneralProcedure returns the safest procedure for a cause, or nil if the right one depends
// on the cluster's size or quorum, which a single line does not show.
func findGeneralProcedure(a remedies.Advisor, cause string, system raftdiag.System) *Procedure {
	var first []raftdiag.Remedy
	for _, c := range []remedies.Cluster{{System: system}, {System: system, Stuck: true}, {System: system, Voters: 1}} {
		list := a.For(cause, c)
		if len(list) == 0 || len(first) > 0 && first[0].Title != list[0].Title {
			return nil
		}
		first = list
	}
	if !slices.ContainsFunc(first[0].Steps, func(s raftdiag.RemedyStep) bool { return s.Run != "" }) {
		return nil // the next step says as much
	}
	p := NewProcedure(first[0])
	return &p
}
