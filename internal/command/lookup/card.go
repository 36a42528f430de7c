package lookup

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

const (
	maxCards  = 3 // for one query
	maxOthers = 8
)

// A Result is the response to a query, ready for the terminal or the paste page. Its text is safe to print.
type Result struct {
	Cards  []Card   `json:"cards"`
	Others []string `json:"others,omitempty"` // further matching lines
}

// A Card explains one line, message or state.
type Card struct {
	Title     string     `json:"title"`
	Rows      []Row      `json:"rows"`
	Procedure *Procedure `json:"procedure,omitempty"` // set only if the line proves its cause
	Cause     string     `json:"cause,omitempty"`
	More      []string   `json:"more,omitempty"` // the commands that print all procedures for the cause
}

// A Row is a labelled paragraph, and the commands that belong to it.
type Row struct {
	Label string   `json:"label"`
	Text  string   `json:"text"`
	Run   []string `json:"run,omitempty"`
}

func (c *Card) add(label, text string, run ...string) {
	if text == "" {
		return
	}
	row := Row{Label: label, Text: report.Safe(text)}
	for _, command := range run {
		row.Run = append(row.Run, report.Safe(command))
	}
	c.Rows = append(c.Rows, row)
}

// Explain explains a state label, a log line or a part of one. Cards is empty if nothing matches.
func (x *Index) Explain(text string, system model.System) (r Result) {
	if s, ok := FindState(strings.TrimSpace(text)); ok {
		return Result{Cards: []Card{s.Card()}}
	}

	entries := x.Find(text, system)
	shown := min(len(entries), maxCards)
	if shown > 0 && entries[0].Pack == "" {
		shown = 1 // a class of errors, which means the same in any line
	}

	r.Cards = x.Cards(entries[:shown], system)
	others := entries[shown:]
	for _, e := range others[:min(len(others), maxOthers)] {
		r.Others = append(r.Others, report.Safe(e.Dialect+": "+e.Text))
	}

	if len(others) > maxOthers {
		r.Others = append(r.Others, fmt.Sprintf("and %d more; the whole line gives an exact match", len(others)-maxOthers))
	}
	return r
}

// Cards lays out entries, with the commands of a system if it is known. Each procedure appears once.
func (x *Index) Cards(entries []Entry, system model.System) (cards []Card) {
	for _, e := range entries {
		if system != model.UnknownSystem {
			e.Systems = []model.System{system}
		}
		c := x.makeCard(e)
		hasSameProcedure := func(o Card) bool { return o.Procedure != nil && o.Procedure.Title == c.Procedure.Title }
		if c.Procedure != nil && slices.ContainsFunc(cards, hasSameProcedure) {
			c.Procedure = nil
		}
		cards = append(cards, c)
	}
	return cards
}

func (x *Index) makeCard(e Entry) Card {
	c := Card{Title: report.Safe(fmt.Sprintf(`"%s" (%s)`, e.Text, cmp.Or(e.Dialect, "any system"))), Cause: e.Cause}
	c.add("Meaning", e.Means)
	c.add("Impact", e.Matters)
	c.add("Next step", e.Step, e.Run...)
	for _, b := range e.Bugs {
		c.add("Known bug", b.describe()+" "+b.Source)
	}

	c.add("Source", e.Source)
	if e.Cause == "" {
		return c
	}

	advisor := remedies.Advisor{Packs: x.packs}
	for _, system := range e.Systems {
		if len(advisor.All(e.Cause, system)) > 0 {
			c.More = append(c.More, "raftdiag explain "+e.Cause+" --system "+string(system))
		}
	}

	if c.More == nil || len(c.More) > 2 {
		c.More = []string{"raftdiag explain " + e.Cause}
	}
	if e.IsProven && len(e.Systems) == 1 {
		c.Procedure = findGeneralProcedure(advisor, e.Cause, e.Systems[0])
	}
	return c
}

// describe returns the affected releases and the bug's effect.
func (b Bug) describe() string {
	var ranges []string
	for _, r := range b.Affects {
		ranges = append(ranges, fmt.Sprintf("since %s, fixed in %s", r.From, r.Fixed))
	}
	return fmt.Sprintf("A bug in %s also prints this (%s). %s", b.Product, strings.Join(ranges, "; "), b.Says)
}
