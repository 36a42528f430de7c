package answer

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

var update = flag.Bool("update", false, "rewrite the golden file")

// The golden file lists the distinct forms of every sentence: singular and plural, ongoing and past.
func TestSentences(t *testing.T) {
	all := maps.Clone(sentences)
	for _, r := range causes.Rows {
		if r.Says != "" {
			all["cause/"+r.Name] = r.Says
		}
		if r.Observed.Says != "" {
			all["observed/"+r.Name] = r.Observed.Says
		}
		for point, w := range r.At {
			if w.Says != "" {
				all["cause/"+point+"/"+r.Name] = w.Says
			}
		}
	}
	var b strings.Builder
	for _, key := range slices.Sorted(maps.Keys(all)) {
		fmt.Fprintln(&b, key)
		var forms []string
		for _, isPast := range []bool{false, true} {
			for _, nodes := range [][]string{{"2"}, {"m2", "m3"}} {
				v := About(&model.Group{}, nodes)
				v.IsPast, v.Leader, v.What, v.Count, v.Voters, v.Index = isPast, "1", "WHAT", int64(len(nodes)), 3, 403
				text := fill(all[key], v)
				isClause := strings.HasPrefix(key, "gate/")
				if strings.ContainsAny(text, "{}[]|") || strings.Count(text, ": ") > 1 || !isClause && !strings.HasSuffix(text, ".") {
					t.Errorf("%s is no whole sentence: %s", key, text)
				}
				if !slices.Contains(forms, text) {
					forms = append(forms, text)
					fmt.Fprintln(&b, "   ", text)
				}
			}
		}
	}
	const path = "testdata/sentences.txt"
	if *update {
		if err := os.WriteFile(path, []byte(b.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if want, err := os.ReadFile(path); err != nil || string(want) != b.String() {
		t.Errorf("%s differs (hint: go test ./hypotheses/answer -update, then read the diff): %v", path, err)
	}
}

// A name from a log is never read as a hole.
func TestNamesAreNoHoles(t *testing.T) {
	if got := SayCause("node-down", "", About(&model.Group{}, []string{"x{is|are}[a|b]"})); got != "x{is|are}[a|b] is down." {
		t.Error(got)
	}
}
