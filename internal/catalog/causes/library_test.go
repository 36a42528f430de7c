package causes

import (
	"regexp"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestNoTermsOfAnotherLibrary(t *testing.T) {
	for _, library := range []model.System{model.HashicorpRaft, model.Dragonboat, openraft, model.RaftRs} {
		foreign := regexp.MustCompile(`\b(Step|HardState|Ready|ConfState|ApplyConfChange|Tick)\b|\{`)
		if library == model.RaftRs {
			foreign = regexp.MustCompile(`\b(Step|Tick|CheckQuorum|goroutine|own Raft)\b| Advance\b|\b(Ready\.|Report|Apply|Max)[A-Z]|\{`)
		}
		for _, row := range Rows {
			r := For(row.Name, library)
			texts := []string{r.Remedy, r.Code, r.Rule, r.Ask}
			for _, w := range r.At {
				texts = append(texts, w.Code)
			}
			for _, text := range texts {
				if foreign.MatchString(text) {
					t.Errorf("%s on %s: %s", r.Name, library, text)
				}
			}
		}
	}
}

func TestAuthorsWipeNoNode(t *testing.T) {
	for _, row := range Rows {
		if Has(row.Name, RemedyMovesData) && row.Code == "" {
			t.Errorf("%s has no step for an author, and its remedy moves data", row.Name)
		}
	}
}
