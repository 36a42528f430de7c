package hypotheses

import (
	"fmt"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// Servers whose IDs all run twice are two clusters. One such ID is a fault of a single cluster.
func TestServersWithSameIDs(t *testing.T) {
	ids := []string{"8e9e05c52164694d", "91bc3c398fb3c146", "fd422379fda50e48"}
	for twice := range len(ids) + 1 {
		c := newLogBuilder()
		run := func(folder string, node int, from float64) {
			log, id := fmt.Sprintf("%s/%d.log", folder, node), ids[node]
			address := fmt.Sprintf("10.0.0.%d:2380", node+1)
			c.put(log, from, model.Event{Symptom: &model.Symptom{Sign: model.StartedUp, Self: []string{id, address}}})
			for at := from + 1; at <= 90; at += 3 {
				c.put(log, at, model.Event{Symptom: &model.Symptom{Sign: model.CampaignBegun, Self: []string{id}}})
			}
		}
		for node := range ids {
			run("a", node, 0)
		}
		for node := range twice {
			run("b", node, 20)
		}

		g := c.judge().Groups[0]
		isMixed := g.Verdict == model.Undecided && strings.Contains(g.Summary, "a/0.log and b/0.log")
		if isMixed != (twice > 1) {
			t.Errorf("%d IDs run twice: %s, %s", twice, g.Verdict, g.Summary)
		}
	}
}
