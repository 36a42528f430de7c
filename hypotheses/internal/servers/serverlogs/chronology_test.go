package serverlogs

import (
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/model"
)

// Every sign that records an event has a complete description, and so does every error class.
func TestDescribeEvent(t *testing.T) {
	silent := map[model.Sign]bool{model.OtherLine: true, model.NoiseLine: true, model.NamesItself: true,
		model.NamesPeer: true, model.Membership: true, model.TellsSettings: true}
	for _, s := range model.Signs() {
		e := model.Event{Kind: model.SymptomSeen, Role: model.Leader, Symptom: &model.Symptom{Sign: s.Sign}}
		for _, text := range []string{"", "a disk\nis full"} {
			if text != "" {
				e.Text, e.Symptom.Peer = text, []string{"n2"}
				e.Set = model.HasTerm | model.HasIndex | model.HasLast
			}
			says, mood := describeEvent(&e, &history.Member{Name: "n1"}, map[string]string{"n2": "node-2"})
			if (says == "") != silent[s.Sign] || says != "" && mood == "" {
				t.Errorf("%s: %q, %q", s.Name, says, mood)
			}
			if strings.ContainsAny(says, "[]|\n") || strings.ToLower(says) != strings.NewReplacer("Raft", "raft", "ID", "id").Replace(says) {
				t.Errorf("%s: the template is not filled in: %q", s.Name, says)
			}
		}
	}
	for class := model.Trouble(1); int(class) <= len(model.Troubles()); class++ {
		e := model.Event{Symptom: &model.Symptom{Sign: model.LinkDown, Trouble: class}, Text: "as it was"}

		// Only these errors show that there is no connection.
		want := "has a link error: "
		if slices.Contains([]string{"refused", "no_route", "name_unknown"}, class.String()) {
			want = "has no connection: "
		}
		if says, _ := describeEvent(&e, &history.Member{}, nil); !strings.HasPrefix(says, want) {
			t.Errorf("%v: %q", class, says)
		}
	}
}
