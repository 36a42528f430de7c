package rules

import (
	"cmp"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/systems"
)

// A user's file may name any hook as a rule's hook, or as a dialect's hook or finish.
func TestHooksTakeAnyLine(t *testing.T) {
	for name := range hooks {
		d := &systems.Dialect{Hook: name, Finish: name, Rules: []systems.Rule{{Text: "dock {peer} lost", Effect: systems.Effect{Sign: "noise", Hook: name}}}}
		for _, only := range []systems.Dialect{*d, {Rules: d.Rules}} {
			r, p := &newRuleSet(&only, dialect.OtherRaft).rules[0], NewReader(item.NewContext(), nil)
			for _, peer := range []string{"", "7", "{", "a:b/c"} {
				rec, e := &envelope.Record{Msg: []byte("dock " + peer + " lost: x"), Level: model.Warn}, &model.Event{}
				captures, _ := r.t.Fit(rec.Msg, nil)
				if r.apply(p.lineOf(rec, e, captures)) && (e.Kind == model.SymptomSeen) != (e.Symptom != nil) {
					t.Errorf("%s makes %+v", name, e)
				}
			}
		}
	}
}

func TestPacksUseEveryHook(t *testing.T) {
	var used []string
	for _, d := range BuiltinPacks().Dialects() {
		used = append(used, d.Hook, d.Finish)
		for _, r := range append(slices.Clone(d.Rules), *cmp.Or(d.Otherwise, &systems.Rule{})) {
			used = append(used, r.Hook)
			for _, c := range r.Cases {
				used = append(used, c.Hook)
			}
		}
	}
	for name := range hooks {
		if !slices.Contains(used, name) {
			t.Errorf("no pack names the hook %s", name)
		}
	}
}
