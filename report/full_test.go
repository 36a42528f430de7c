package report_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// If not all inputs are listed, those with an error come first, and then those with malformed lines.
func TestManyInputsListProblemsFirst(t *testing.T) {
	r := &model.Report{}
	for i := range 40 {
		r.Inputs = append(r.Inputs, model.Input{Source: fmt.Sprintf("n%02d.log", i), Lines: 10})
	}
	r.Inputs[38].Garbled = 1
	r.Inputs[39].Error = new("permission denied")

	var b strings.Builder
	if err := report.Text(&b, r, report.Options{Width: 100}); err != nil {
		t.Fatal(err)
	}
	if !regexp.MustCompile(`(?s)40 inputs.*n39\.log.*n38\.log.*n00\.log`).MatchString(b.String()) {
		t.Errorf("the inputs with problems are not first:\n%s", &b)
	}
}
