package reword

import (
	"regexp"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/causes"
)

func TestNoTermsOfAnotherLibrary(t *testing.T) {
	foreign := regexp.MustCompile(`\b(Step|HardState|Ready|ConfState|ApplyConfChange|Tick)\b|\{(log|stable|add|id)\}`)
	for _, library := range []raftdiag.System{raftdiag.HashicorpRaft, raftdiag.Dragonboat, openraft} {
		var texts []string
		for _, row := range causes.Rows {
			texts = append(append(texts, row.Rule, row.Ask), listAdvice(&row)...)
		}
		for name := range mistakes {
			if !strings.Contains(name, "ready-") { // only a Ready loop can make these mistakes
				texts = append(texts, Advice(name, library))
			}
		}
		ForLibrary(&texts, library)
		for _, text := range texts {
			if foreign.MatchString(text) {
				t.Errorf("%s: %s", library, text)
			}
		}
	}
}

func TestAuthorsWipeNoNode(t *testing.T) {
	for _, row := range causes.Rows {
		if causes.Has(row.Name, causes.RemedyMovesData) && row.Code == "" {
			t.Errorf("%s has no step for an author, and its remedy moves data", row.Name)
		}
	}
}

func TestQuotedLinesStay(t *testing.T) {
	q := raftdiag.Quote{Source: "a.log", Text: "line", Says: "note"}
	if All(&q, strings.ToUpper); q != (raftdiag.Quote{Source: "a.log", Text: "line", Says: "NOTE"}) {
		t.Errorf("got %+v", q)
	}
}

func TestRaftRsGetsNoGoNames(t *testing.T) {
	foreign := regexp.MustCompile(`\b(Step|Tick|CheckQuorum|goroutine|own Raft)\b| Advance\b|\b(Ready\.|Report|Apply|Max)[A-Z]`)
	for _, row := range causes.Rows {
		texts := append(listAdvice(&row), row.Ask)
		ForLibrary(&texts, raftdiag.RaftRs)
		for _, text := range texts {
			if foreign.MatchString(text) {
				t.Errorf("%s: %s", row.Name, text)
			}
		}
	}
}
