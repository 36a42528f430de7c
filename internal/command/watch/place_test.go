package watch

import (
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"github.com/raftdiag/raftdiag/model"
)

// An alert goes to a pager, so its summary must name the source line itself.
func TestSummaryNamesSourceLine(t *testing.T) {
	bare := &model.Location{File: "node.go", Line: 12}
	whole := &model.Location{File: "node.go", Line: 12, Function: "apply", Source: "n.done <- e"}

	for _, c := range []struct {
		deviation model.Deviation
		want      string
	}{
		{model.Deviation{Explains: true, Location: whole}, "Writes are stuck. At node.go:12, in apply: n.done <- e"},
		{model.Deviation{Explains: true, Location: bare, IsNear: true}, "Writes are stuck. Near node.go:12."},
		{model.Deviation{IsSuspect: true, Location: bare, Summary: "A send blocks."}, "Writes are stuck. Suspect: A send blocks. At node.go:12."},
		{model.Deviation{Location: bare}, "Writes are stuck."},
	} {
		a := &model.Answer{State: model.Down, Headline: "Writes are stuck.", Deviations: []model.Deviation{c.deviation}}
		if got := summarize(a); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestLongLineKeepsSourceLine(t *testing.T) {
	long := strings.Repeat("Writes are stuck. ", 12)
	for place, end := range map[string]string{"": "...", "node.go:12": "... node.go:12."} {
		line := Change{Opened, incident{What: long + "At node.go:12.", place: place}}.String()
		if ansi.StringWidth(line) != lineWidth || !strings.HasSuffix(line, end) {
			t.Errorf("got %q, want %d columns that end with %q", line, lineWidth, end)
		}
	}
}

// A line that is only suspected is called so in every form of the summary.
func TestShortFormsKeepSuspect(t *testing.T) {
	for _, explains := range []bool{true, false} {
		d := model.Deviation{Explains: explains, IsSuspect: !explains, Location: &model.Location{File: "node.go", Line: 12}}
		a := &model.Answer{State: model.Down, Headline: "Writes are stuck.", Deviations: []model.Deviation{d}}
		for _, form := range abridge(a) {
			if !strings.HasSuffix(form, " At node.go:12.") || strings.Contains(form, "Suspect:") == explains {
				t.Errorf("explains is %t: %q", explains, form)
			}
		}
	}
}

// This trace has neither an episode nor a violation.
func TestDeviationAloneIsIncident(t *testing.T) {
	u := updateOn(t, "../internal/dev/calls/testdata/traces/etcd/loop-blocked")
	list := listIncidents(u.Report)
	if len(list) != 1 {
		t.Fatalf("got %+v", list)
	}

	x := list[0]
	if !x.Open || x.Cause != "loop-stalled" || !strings.HasPrefix(x.place, "server.go:") || x.Proof.Line == 0 || x.Start.IsZero() {
		t.Errorf("got %+v", x)
	}
}
