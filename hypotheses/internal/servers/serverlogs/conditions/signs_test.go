package conditions

import (
	"cmp"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// routineSigns report no trouble. A new sign reports trouble until it is listed here.
var routineSigns = []string{"other", "noise", "started", "serving", "self", "peer", "settings", "role", "leader", "vote_granted",
	"vote_got", "transfer", "transferred", "link_up", "quota_cleared", "recovered", "member_added", "member_removed",
	"member_promoted", "membership", "snapshot_made", "snapshot_sent", "maintenance"}

// isUsed reports whether every line with an effect raises a condition, whatever its error and its other values are. The signs that
// ordinary elections cause too may instead be left to package patterns, which counts them.
func isUsed(e systems.Effect) bool {
	sign, _ := model.SignByName(e.Sign)
	if e.Raises != "" || history.IsGroupError[sign] {
		return true
	}

	allows := func(list []string, value string) bool { return list == nil || slices.Contains(list, value) }
	return slices.ContainsFunc(loadTables().signs[sign], func(r *signRow) bool {
		return len(r.Raises) > 0 && r.When == "" && allows(r.Classes, e.Trouble) && allows(r.Whats, e.What)
	})
}

// listEffects returns the effect of a rule, and that of each of its cases.
func listEffects(r systems.Rule) []systems.Effect {
	effects := []systems.Effect{r.Effect}
	for _, c := range r.Cases {
		effects = append(effects, systems.Effect{Sign: cmp.Or(c.Sign, r.Sign), Trouble: cmp.Or(c.Trouble, r.Trouble),
			What: cmp.Or(c.What, r.What), Raises: cmp.Or(c.Raises, r.Raises)})
	}
	return effects
}

// A line that reports trouble and raises nothing would leave a log without a fault.
func TestEverySignOfTroubleIsUsed(t *testing.T) {
	for _, pack := range systems.Names() {
		lines, err := systems.Builtin(pack).Lines()
		if err != nil {
			t.Fatal(err)
		}

		for _, d := range lines.Dialects {
			rules := d.Rules
			if d.Otherwise != nil {
				rules = append(slices.Clip(rules), *d.Otherwise)
			}

			for _, r := range rules {
				for _, e := range listEffects(r) {
					if e.Sign != "" && !slices.Contains(routineSigns, e.Sign) && !isUsed(e) {
						t.Errorf("%s: %q has the sign %s, which raises no condition", pack, r.Text, e.Sign)
					}
				}
			}
		}
	}
}

func TestFollowedErrorsHaveAdvice(t *testing.T) {
	for name, c := range listConditions(t) {
		for _, class := range c.Follows {
			if loadTables().advice[class] == "" {
				t.Errorf("%s follows %q, which has no advice", name, class)
			}
		}
	}
}
