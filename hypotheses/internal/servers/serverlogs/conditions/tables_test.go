package conditions

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

var update = flag.Bool("update", false, "rewrite testdata/sentences.txt")

// listConditions returns the conditions of all built-in packs, by the names that rules use.
func listConditions(t *testing.T) map[string]*systems.NodeCondition {
	all := map[string]*systems.NodeCondition{}
	for _, pack := range systems.Names() {
		own, err := systems.Builtin(pack).Conditions()
		if err != nil {
			t.Fatal(err)
		}
		for name, c := range own {
			all[strings.TrimPrefix(string(pack)+"/"+name, string(systems.CommonPack)+"/")] = c
		}
	}
	return all
}

// listMeanings returns everything that can give an answer its cause.
func listMeanings(t *testing.T) map[string]systems.Meaning {
	all := map[string]systems.Meaning{"excluded": loadTables().Excluded, "returned": loadTables().Returned}
	for name, c := range listConditions(t) {
		all["condition "+name] = c.Meaning
	}
	for name, r := range loadTables().reasons {
		all["reason "+name] = r.Meaning
	}
	for _, r := range causes.Rows {
		if r.Step.Says != "" {
			all["finding "+r.Name] = meaningOf(r.Name)
		}
	}
	return all
}

func TestSignsNameWhatExists(t *testing.T) {
	known := listConditions(t)
	if rows := loadTables().signs[0]; rows != nil {
		t.Errorf("one of %v is no sign", rows[0].Signs)
	}
	for sign, rows := range loadTables().signs {
		for _, r := range rows {
			check := func(names []string, exists func(string) bool) {
				for _, name := range names {
					if !exists(name) {
						t.Errorf("a row of %v names %q, which does not exist", sign, name)
					}
				}
			}
			check(r.Raises, func(name string) bool { return known[name] != nil })
			check(slices.Concat(r.Shows, r.Until), systems.IsSignal)
			check(r.Classes, func(name string) bool { return slices.Contains(model.Troubles(), name) })
			check(strings.Fields(r.When), func(name string) bool { return tests[name] != nil })
		}
	}
}

func TestMeaningsNameWhatExists(t *testing.T) {
	for name, m := range listMeanings(t) {
		if _, ok := catalogue.Lookup(m.Cause); m.Cause != "" && !ok {
			t.Errorf("%s: the catalogue has no cause %q", name, m.Cause)
		}
	}
	for _, class := range errclass.Table.Classes {
		for _, cause := range []string{class.InTransport, class.InStorage, class.Majority} {
			if _, ok := catalogue.Lookup(cause); cause != "" && !ok {
				t.Errorf("error class %s: the catalogue has no cause %q", class.Name, cause)
			}
		}
	}
}

// The golden file lists every sentence, for one node and where it differs for two.
func TestSentences(t *testing.T) {
	one := values{nodes: []string{"m1"}, peers: []string{"m3"}, addresses: []string{"m3.example:2380"}, count: 3, voters: 5,
		took: 2 * time.Second}
	two := values{nodes: []string{"m1", "m2"}, peers: []string{"m3", "m4"}, count: 3, voters: 5, took: 2 * time.Second}
	var b strings.Builder
	say := func(sentence string) {
		if sentence == "" {
			return
		}
		text := one.fill(sentence)
		if strings.ContainsAny(text, "{}") || !strings.HasSuffix(text, ".") {
			t.Errorf("not a whole sentence: %s", text)
		}
		fmt.Fprintln(&b, "   ", text)
		if strings.Contains(sentence, "|") {
			fmt.Fprintln(&b, "   ", two.fill(sentence))
		}
	}
	for _, table := range []map[string]string{loadTables().States, loadTables().Unknown} {
		for _, name := range slices.Sorted(maps.Keys(table)) {
			fmt.Fprintln(&b, name)
			say(table[name])
		}
	}
	all := listMeanings(t)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		m := all[name]
		fmt.Fprintln(&b, strings.TrimSpace(fmt.Sprint(name, ": ", m.Cause, " ", m.Certainty)))
		say(m.Says)
		say(causes.Fill(m.Step.Says, ""))
		for _, command := range one.fillCommands(m.Step.Run) {
			fmt.Fprintln(&b, "       ", command)
		}
		say(m.Unknown)
	}
	const golden = "testdata/sentences.txt"
	if *update {
		if err := os.WriteFile(golden, []byte(b.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if want, err := os.ReadFile(golden); err != nil || string(want) != b.String() {
		t.Errorf("%s differs (%v): run this test with -update and read the change", golden, err)
	}
}
