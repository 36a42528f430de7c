package repo

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/catalog/snippet"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
)

// The README has the first level of statements as explain logging go prints it, with the messages that every Raft has.
func TestREADMEStatements(t *testing.T) {
	var want []string
	for _, s := range stage.All {
		if s.Level == stage.Where && !s.IsMessage() {
			want = append(want, snippet.Code("go", s, nil))
		}
	}
	for _, typ := range stage.Types {
		if strings.HasPrefix(typ.Name, "AppendEntries") || strings.HasPrefix(typ.Name, "RequestVote") {
			want = append(want, strings.Replace(snippet.Code("go", stage.Sending, typ), `"sending message"`, "text", 1))
		}
	}

	space := regexp.MustCompile(`\s+`)
	readme := space.ReplaceAllString(readPage(t, "README.md"), " ")
	for _, code := range want {
		// The paper's reply has no match.
		code = strings.Replace(space.ReplaceAllString(code, " "), `success, "match", matchIndex`, "success", 1)
		if !strings.Contains(readme, code) {
			t.Errorf("README.md lacks %s", code)
		}
	}
}

// statementTables returns one table for each level of statements.
func statementTables() string {
	var tables []string
	for _, level := range []struct {
		stage.Level
		intro string
	}{
		{stage.Where, "The first level shows **where** writes stop, as one of H1 to H5:"},
		{stage.Why, "The second level narrows down **why**:"},
		{stage.OnLibrary, "On etcd's raft and raft-rs, two optional statements tell **the library from your program**:"},
	} {
		table := level.intro + "\n\n| Text | Keys | Where | What it adds |\n| --- | --- | --- | --- |\n"
		for _, s := range stage.All {
			if s.Level != level.Level {
				continue
			}
			keys := keyList(s.Keys)
			if s.HasMessage() {
				keys += ", and [those of the type](#messages)"
			}
			table += fmt.Sprintf("| `%s` | %s | %s | %s |\n", s.Text, keys, s.Where, s.Adds)
		}
		tables = append(tables, table)
	}
	return strings.Join(tables, "\n")
}

func additionsTable() string {
	table := "| Statement or type | Add | What it shows |\n| --- | --- | --- |\n"
	for _, a := range stage.Additions {
		table += fmt.Sprintf("| `%s` | %s | %s |\n", a.To, a.What, a.Shows)
	}
	return table + "\n" + stage.HashNote + "\n"
}

func typesTable() string {
	table := "| `type` | Further keys |\n| --- | --- |\n"
	for _, t := range stage.Types {
		table += fmt.Sprintf("| `%s` | %s |\n", t.Name, keyList(t.Keys))
	}
	return table
}

// valuesTable returns the keys by the form of their values.
func valuesTable() string {
	var forms []stage.Form
	keys := map[stage.Form][]stage.Key{}
	for k := range stage.NumKeys {
		if !slices.Contains(forms, k.Form()) {
			forms = append(forms, k.Form())
		}
		keys[k.Form()] = append(keys[k.Form()], k)
	}

	table := "| Keys | Value |\n| --- | --- |\n"
	for _, f := range forms {
		table += fmt.Sprintf("| %s | %s |\n", keyList(keys[f]), f)
	}
	return table
}

func keyList(keys []stage.Key) string {
	if len(keys) == 0 {
		return "none"
	}

	names := make([]string, len(keys))
	for i, k := range keys {
		names[i] = "`" + k.String() + "`"
	}
	return strings.Join(names, ", ")
}
