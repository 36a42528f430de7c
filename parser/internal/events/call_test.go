package events

import (
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// A call is accepted or rejected in the same way, whichever calls have come before it.
func TestKnownShapesChangeNothing(t *testing.T) {
	const call = `{"pid":4711,"op":"step","message":["MsgApp",1,20,0,-105,1.05e10,false,[],null],"error":"é\u0041 007"}`
	replacements := append(strings.Split(`0 0 0 1 9 / : " \ , } { . -`, " "), "\xb0", "\xb9", "\x10")

	rapid.Check(t, func(t *rapid.T) {
		padded := "{" + strings.Repeat(" ", rapid.IntRange(0, 7).Draw(t, "padding")) + call[1:]
		var r callReader
		r.skip([]byte(padded+"}"), 0)

		for at := range len(padded) {
			line := []byte(padded + "}")
			line[at] = rapid.SampledFrom(replacements).Draw(t, "byte")[0]
			if got, want := r.skip(line, 0), scan.SkipValue(line, 0, 0); got != want {
				t.Fatalf("%s: ends at %d, want %d", line, got, want)
			}
		}
	})
}

func TestShapeOfCall(t *testing.T) {
	const text, want = `{"a":[0,7,90,007,1203],"b":"/:9"}`, `{"a":[0,1,11,011,1111],"b":"/:1"}`
	if got := string(appendShape(nil, []byte(text))); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestClonedCallsStay(t *testing.T) {
	var r callReader
	textOf := func(i int) string { return strings.Repeat(strconv.Itoa(i), i*i) }

	var clones []*string
	for i := range 100 {
		clones = append(clones, r.clone([]byte(textOf(i))))
	}
	for i, clone := range clones {
		if *clone != textOf(i) {
			t.Errorf("copy %d has changed", i)
		}
	}
}
