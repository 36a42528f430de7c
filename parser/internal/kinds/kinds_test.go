package kinds

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/pattern"
)

// collect returns the table of some rounds, which are one second apart. A round has a text for each log.
func collect(rounds int, round func(n int) []string) *Table {
	var c Collector
	lines := int64(0)
	for n := range rounds {
		for log, text := range round(n) {
			for line := range strings.Lines(text) {
				lines++
				c.Add(Line{Log: log, At: model.Position{Source: fmt.Sprint(log), Line: lines},
					Time: model.Stamp(n+1)*1e9 + model.Stamp(lines)},
					[]byte(line))
			}
		}
	}
	return c.Table([]string{"a", "b"})
}

func findKind(t *testing.T, table *Table, word string) *Kind {
	t.Helper()
	i := slices.IndexFunc(table.Kinds, func(k *Kind) bool { return strings.Contains(k.Samples[0].Text, word) })
	if i < 0 {
		t.Fatalf("no kind has %q", word)
	}
	return table.Kinds[i]
}

// spell returns a word that no other number has.
func spell(n int) string {
	return "zz" + strings.Map(func(r rune) rune { return rune("ghjkquwxyz"[r-'0']) }, fmt.Sprint(n))
}

func TestKinds(t *testing.T) {
	const fields = " message of the cluster with one two three four five six seven more fields"
	table := collect(40, func(n int) []string {
		return []string{fmt.Sprintf("sent%s n=%d\nclient put %s\n", fields, n%2, spell(n)), fmt.Sprintf("received%s ok=%t", fields, n != 30)}
	})

	if len(table.Kinds) != 3 {
		t.Fatalf("got %d kinds, want 3: the directions differ, and neither flags nor payloads do", len(table.Kinds))
	}
	if k := findKind(t, table, "received"); fmt.Sprint(k.ByLog) != "[0 40]" || !strings.HasSuffix(k.Samples[1].Text, "ok=false") {
		t.Errorf("got the counts %v and the samples %v, want one rejection among them", k.ByLog, k.Samples)
	}
	if k := findKind(t, table, "sent"); len(k.Samples) != 2 {
		t.Errorf("got the samples %v, want one with 0 and one without", k.Samples)
	}
	if len(table.Write) != 3 || !strings.HasPrefix(table.Write[0].Text, "client") || !strings.HasPrefix(table.Write[2].Text, "sent") {
		t.Errorf("got the write %v", table.Write)
	}
}

// Payloads neither fill the memory, nor push a later statement off the table.
func TestEndlessPayloads(t *testing.T) {
	table := collect(2*maxWordSets, func(n int) []string {
		if n == 2*maxWordSets-1 {
			return []string{"granted a vote"}
		}
		return []string{"cache has " + spell(n)}
	})
	if findKind(t, table, "vote"); len(table.Kinds) != 2 || table.Dropped != 0 {
		t.Errorf("got %d kinds, and %d dropped lines", len(table.Kinds), table.Dropped)
	}
}

func TestStops(t *testing.T) {
	table := collect(100, func(n int) []string {
		lines := "beat\n"
		for word, isLogged := range map[string]bool{"stalled": n < 50, "loading": n < 8, "seldom": n%15 == 0, "few": n == 10 || n == 25} {
			if isLogged {
				lines += word + "\n"
			}
		}
		return []string{lines}
	})
	if stops := table.Stops(); len(stops) != 1 || stops[0].Lines != 50 {
		t.Errorf("got %v, want only the kind with 50 lines", stops)
	}
}

func TestPatternFitsItsKind(t *testing.T) {
	line := func(n int) string {
		return fmt.Sprintf("12:00:%02d INFO Put{term} to n%d key=%s ok=%t at %d", n, n, spell(n), n%2 == 0, n)
	}
	k := collect(20, func(n int) []string { return []string{line(n)} }).Kinds[0]
	text := k.Samples[0].Text
	at := pattern.Span{From: strings.LastIndexByte(text, ' ') + 1, To: len(text)}

	p, err := pattern.Compile(k.Pattern(text, []Hole{{at, "{index}"}}))
	if err != nil {
		t.Fatal(err)
	}
	if len(p.Holes) != 1 || strings.Contains(p.Text, "INFO") || !new(pattern.Finder).Find(p, []byte(line(41))) {
		t.Errorf("got %q for lines like %q", p.Text, line(41))
	}
}
