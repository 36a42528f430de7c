package conditions

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
	"github.com/raftdiag/raftdiag/timeline"
)

// An Explanation says what one line or one error means, without the lines around it.
type Explanation struct {
	Means   string // empty if the line shows no fault
	Matters string
	Step    string
	Run     []string
	Cause   string // a name of the catalogue, or empty

	Condition string // the condition that the line raises; empty if there is none, or the error is not recognised
	IsStated  bool   // the line's error names the fault itself
	IsProven  bool   // one such line proves the cause
}

// lineTests are the tests that need no other line.
var lineTests = []string{"", "lacks-entries", "saved-commit-is-below-log", "loses-connection", "names-storage", "is-fatal"}

// ExplainEvent explains the condition that an event raises.
func ExplainEvent(e *model.Event, packs systems.Set) Explanation {
	t := *loadTables()
	f := &history.Fact{Sighting: &timeline.Sighting{Event: *e, Times: 1}, Sign: history.SignOf(e)}
	if e.Symptom != nil {
		f.Trouble = e.Symptom.Trouble
	}

	needsContext := func(r *signRow) bool { return !slices.Contains(lineTests, r.When) }
	t.signs = map[model.Sign][]*signRow{f.Sign: slices.DeleteFunc(slices.Clone(t.signs[f.Sign]), needsContext)}
	row := (&Judge{tables: &t, packs: packs}).findRow(f)
	if row == nil || len(row.Raises) == 0 {
		if isAlarming(f) {
			return Explanation{Matters: t.Matters["unclear"]}
		}
		return Explanation{Matters: t.Matters["no"]}
	}

	c := &condition{NodeCondition: packs.Condition(row.Raises[0]), best: f, events: 1, isProven: row.Proves}
	c.isProven = c.isProven || c.TooLong > 0 && e.Duration > time.Duration(c.TooLong)*packs.ElectionTimeout(model.UnknownSystem)
	if r := t.reasonOf(f); r != nil && slices.Contains(c.Takes, r.Family) {
		c.reason, c.isProven = r, c.isProven || r.Rank >= statedRank
	}

	x := values{nodes: []string{thisNode}, took: e.Duration}
	if e.Symptom != nil && len(e.Symptom.Peer) > 0 {
		x.peers = e.Symptom.Peer[:1]
	}

	x.addresses = []string{findAddress(nil, f)}
	m := c.findMeaning()
	c.name = row.Raises[0]
	if advice := t.findAdvice(c, f.Trouble); advice != "" {
		m.Step = systems.FirstStep{Says: advice}
	}

	effect := c.Effect
	if slices.Contains(row.Raises, "exited") {
		effect = stopped
	}

	found := Explanation{Means: x.fill(m.Says), Step: x.fill(causes.Fill(m.Step.Says, model.UnknownSystem)),
		Run: x.fillCommands(m.Step.Run), Cause: m.Cause,
		IsStated: c.isStated()}
	found.IsProven = c.counts() && m.Certainty == model.Proven && effect != noEffect
	if row.Raises[0] != unknownError {
		found.Condition = row.Raises[0]
	}

	switch {
	case row.Raises[0] == unknownError:
		found.Means, found.Matters = x.fill(c.reasonText()), t.Matters["unclear"]
	case c.Cause == "" && c.mayBeHarmless() && e.Symptom != nil && e.Symptom.Level >= model.Error: // only later lines excuse an error
		found.Means, found.Matters = "", t.Matters["unclear"]
	case c.counts() || effect == noEffect || effect == stopped:
		found.Matters = t.Matters[effect]
	case c.mayBeHarmless():
		found.Matters = DescribeExcuse(c.Harmless.Why, c.Harmless.Unless)
	default:
		found.Matters = t.Matters["repeated-"+effect]
	}
	return found
}

// DescribeExcuse says why a line is often harmless, and when it is not. Both are clauses.
func DescribeExcuse(why, unless string) string {
	t := loadTables()
	text := t.Matters["seldom"] + " " + values{}.clause(why) + "."
	if unless != "" {
		text += " " + t.Matters["unless"] + " " + values{}.clause(unless) + "."
	}
	return text
}

// ExplainError explains an error class. Means is empty if the class has no entry.
func ExplainError(class model.Trouble) Explanation {
	t := loadTables()
	r := t.reasons[class.String()]
	if r == nil {
		return Explanation{}
	}
	x := values{nodes: []string{thisNode}}
	return Explanation{Means: x.fill(r.Says), Matters: t.Matters["unclear"], Step: x.fill(cmp.Or(r.Step.Says, t.Step.Says)),
		Run: x.fillCommands(r.Step.Run), Cause: r.Cause}
}
