package patterns

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
)

// Every cause has a complete description for one node and for several.
func TestDescribeCause(t *testing.T) {
	a, b := &history.Member{Name: "a"}, &history.Member{Name: "b"}
	for _, c := range allCauses() {
		for _, who := range [][]*history.Member{{a}, {a, b}} {
			if s := c.describe(who); s == "" || strings.ContainsAny(s, "{|}[].") {
				t.Errorf("%s of %s: %s", c.Name, history.JoinNames(who), s)
			}
		}
		if c.Name == "node-down" && (c.describe([]*history.Member{a}) != "a is down" ||
			c.describe([]*history.Member{a, b}) != "a and b are down") {
			t.Errorf("%s, %s", c.describe([]*history.Member{a}), c.describe([]*history.Member{a, b}))
		}
	}
}
