package rules

import (
	"cmp"
	"math"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// A harmlessKind is a kind of line that looks alarming and is often harmless, with the pack that lists it.
type harmlessKind struct {
	*systems.HarmlessLine
	pack model.System
}

var occasions = map[string]model.Occasion{"always": model.AnyTime, "passing": model.Passing, "rarely": model.Rarely}

func newHarmlessKinds(entries []systems.Entry) (kinds []harmlessKind) {
	for _, e := range entries {
		for i := range e.Harmless {
			kinds = append(kinds, harmlessKind{&e.Harmless[i], e.Name})
		}
	}
	return kinds
}

// PrintedBy returns the system that logs the line. It is unknown for a library, which many systems embed.
func (k harmlessKind) PrintedBy() model.System {
	if k.System == "" && k.pack.IsLibrary() {
		return model.UnknownSystem
	}
	return cmp.Or(model.System(k.System), k.pack)
}

// Occasion is when the line is harmless.
func (k harmlessKind) Occasion() model.Occasion { return occasions[k.When] }

// FindHarmless returns the kind that an item names in Harmless.
func (s *PackSet) FindHarmless(n uint16) harmlessKind { return s.harmless[n-1] }

// markHarmless links each rule to the first of its pack's harmless kinds whose text it contains.
func markHarmless(set *ruleSet, pack model.System, kinds []harmlessKind) {
	var texts []string
	for n, k := range kinds {
		if k.pack != pack {
			continue
		}
		for i := len(texts); i < len(set.rules); i++ {
			texts = append(texts, strings.ToLower(set.rules[i].Text))
		}
		words := strings.ToLower(k.Text)
		for i, text := range texts {
			if r := &set.rules[i]; r.harmless == 0 && strings.Contains(text, words) {
				r.harmless = uint16(n + 1)
			}
		}
	}
}

// markNoise appends a harmless kind for each noise rule that has a note, and returns the extended list.
func markNoise(set *ruleSet, kinds []harmlessKind) []harmlessKind {
	for i := range set.rules {
		r := &set.rules[i]
		isExplainedNoise := r.Note != "" && r.effect.sign == model.NoiseLine
		if isExplainedNoise && r.harmless == 0 && len(kinds) < math.MaxUint16 {
			line := &systems.HarmlessLine{Text: strings.Trim(r.t.Anchor, " :;,.=([\"'"), When: "always", Why: r.Note}
			kinds = append(kinds, harmlessKind{line, set.pack})
			r.harmless, r.isHarmlessByNote = uint16(len(kinds)), true
		}
	}
	return kinds
}

// findHarmless returns the 1-based index of the harmless kind for an event of this rule, or 0.
func (r *Rule) findHarmless(e *model.Event) uint16 {
	isNoisyWarning := e.Symptom != nil && e.Symptom.Sign == model.NoiseLine && e.Symptom.Level >= model.Warn
	if r.isHarmlessByNote && !isNoisyWarning {
		return 0
	}
	if e.Symptom != nil && errclass.For(e.Symptom.Trouble).IsLocal() { // a local fault is never harmless
		return 0
	}
	return r.harmless
}
