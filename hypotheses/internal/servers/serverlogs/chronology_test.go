package serverlogs

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
)

// Every sign that records an event has a complete description, and so does every error class.
func TestDescribeEvent(t *testing.T) {
	silent := map[raftdiag.Sign]bool{raftdiag.OtherLine: true, raftdiag.NoiseLine: true, raftdiag.NamesItself: true,
		raftdiag.NamesPeer: true, raftdiag.Membership: true, raftdiag.TellsSettings: true}
	for _, s := range raftdiag.Signs() {
		e := raftdiag.Event{Kind: raftdiag.SymptomSeen, Role: raftdiag.Leader, Symptom: &raftdiag.Symptom{Sign: s.Sign}}
		for _, text := range []string{"", "a disk\nis full"} {
			if text != "" {
				e.Text, e.Symptom.Peer = text, []string{"n2"}
				e.Set = raftdiag.HasTerm | raftdiag.HasIndex | raftdiag.HasLast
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
	for class := raftdiag.Trouble(1); int(class) <= len(raftdiag.Troubles()); class++ {
		e := raftdiag.Event{Symptom: &raftdiag.Symptom{Sign: raftdiag.LinkDown, Trouble: class}, Text: "as it was"}
		if says, _ := describeEvent(&e, &history.Member{}, nil); !strings.HasPrefix(says, "has no connection: ") {
			t.Errorf("%v: %q", class, says)
		}
	}
}
