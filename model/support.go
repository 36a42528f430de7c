package model

import (
	"cmp"
	"slices"
)

// Support is what other evidence and the verifier say of the findings that were chosen. A judge leaves it zero.
//
// The findings themselves stay as their judges made them, so read them through the methods of [Findings].
type Support struct {
	AtMost      Certainty // the most that the lines allow; empty for no limit
	IsHeuristic bool      // all the lines may be misread
	IsUndated   bool      // no line supports the start of the symptom

	// LeftOut is the cause that was not chosen. Its lines are still evidence of the symptom.
	LeftOut   *CauseFinding
	IsRefuted bool // the events contradict that cause, which is the first of its episode

	// Incident is the symptom of the logs, if that of another judge leads and is about the same incident.
	Incident *StateFinding
	// Recorded is the index of the episode under which the findings were entered after their judge had returned them.
	Recorded *int

	// Checks are the steps without a cause, if other evidence rules out the symptom's own: normal metrics, or lines that may be misread.
	Checks []AnswerStep
}

var certaintiesWeakestFirst = []Certainty{Possible, Likely, Proven}

// UpTo returns c, or limit if that is weaker. An empty limit is none.
func (c Certainty) UpTo(limit Certainty) Certainty {
	if limit != "" && slices.Index(certaintiesWeakestFirst, limit) < slices.Index(certaintiesWeakestFirst, c) {
		return limit
	}
	return c
}

// incident returns the symptom of the logs that the chosen one belongs to, which is empty if there is none.
func (f *Findings) incident() *StateFinding { return cmp.Or(f.Support.Incident, &StateFinding{}) }

// ofState returns the symptom that has the state. A problem of some members, or of their data, does not hide an outage.
func (f *Findings) ofState() *StateFinding {
	if f.Symptom.State == Impaired && f.incident().State == Down {
		return f.incident()
	}
	return f.Symptom
}

// State returns the state that the symptom shows. It is empty without one.
func (f *Findings) State() AnswerState {
	if f.Symptom == nil {
		return ""
	}
	return f.ofState().State
}

// Scope returns the part of the cluster that the state is proven for.
func (f *Findings) Scope() Scope { return f.ofState().Scope }

// Point returns the hypothesis that holds, or the empty string.
func (f *Findings) Point() string { return cmp.Or(f.Symptom.Point, f.incident().Point) }

// Nodes returns the nodes that the state is about.
func (f *Findings) Nodes() []string {
	if len(f.Symptom.Nodes) == 0 {
		return f.incident().Nodes
	}
	return f.Symptom.Nodes
}

// Since returns when the incident began, or nil.
func (f *Findings) Since() *string {
	if f.Support.IsUndated {
		return nil
	}
	return cmp.Or(f.Symptom.Since, f.incident().Since)
}

// Episode returns the index of the episode that the findings are about, or nil.
func (f *Findings) Episode() *int {
	if f.Support.IsRefuted { // the episode would give its cause back to the outputs that look it up
		return nil
	}
	return cmp.Or(f.Support.Recorded, f.Symptom.Episode, f.incident().Episode)
}
