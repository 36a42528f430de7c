package diagnose_test

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/picture"
)

// Two nodes apply different commands, and a write gets stuck later.
func TestBreachShowsNoOtherStall(t *testing.T) {
	l := newPaperLog()
	l.log(2, "applied", "index=%d hash=7", l.commit)
	l.log(3, "applied", "index=%d hash=8", l.commit)
	l.stall(2, true)

	o := diagnose.Options{Stdin: strings.NewReader(strings.ReplaceAll(l.String(), "leader_commit=", "commit="))}
	logs, err := diagnose.Open(t.Context(), []string{"-"}, o)
	if err != nil {
		t.Fatal(err)
	}
	defer logs.Close()
	r, err := logs.Report(o)
	if err != nil {
		t.Fatal(err)
	}

	a := r.Answer
	if !a.Unsafe || !a.IsNoStall() || a.FailurePoint != nil || !strings.Contains(strings.Join(a.Also, " "), "H2") {
		t.Fatalf("got %+v, want the breach, and also H2", a)
	}

	// A stall without a confirmed point would fit the answer, which has none either.
	r.Groups[0].Episodes[0].FailurePoint = nil
	if w := logs.StuckWrite(r, o); w.IsStuck() {
		t.Errorf("the timeline follows entry %d", w.Index)
	}
	if m := picture.Build(picture.Input{Report: r}); m.Stuck != nil || m.Sequence != nil {
		t.Errorf("the page draws %+v and %+v", m.Stuck, m.Sequence)
	}

	a.Deviations = append(a.Deviations[:1], a.Deviations[0])
	if scenes := logs.Scenes(r, o); len(scenes) != 2 || scenes[0].IsSecondary || !scenes[1].IsSecondary {
		t.Errorf("got %+v, want the breach and a secondary scene", scenes)
	}
}
