//go:build long

package libtrace_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// newRelay returns a module with the program of testdata/relay.
func newRelay(t *testing.T) counter {
	c := newCounter(t, 6)
	c.check(os.Remove(filepath.Join(c.dir, "node.go")))
	c.check(os.Remove(filepath.Join(c.dir, "node_test.go")))
	c.check(os.CopyFS(c.dir, os.DirFS("testdata/relay")))
	return c
}

// bugsAt returns the bugs that the comment at a location names.
func (c counter) bugsAt(at *model.Location) []string {
	if at == nil {
		return nil
	}
	text, err := os.ReadFile(filepath.Join(c.dir, at.File))
	c.check(err)

	_, names, _ := strings.Cut(strings.Split(string(text), "\n")[at.Line-1], "// ends:")
	return strings.Fields(names)
}

func TestEtcdFollow(t *testing.T) {
	t.Parallel()
	c := newRelay(t)
	c.build()
	c.execute("TestSyntax", "", "")

	for bug, want := range map[string]struct {
		rule, point, says string
		related           int
	}{
		"predicate":    {"message-lost", "no-broadcast", "before it is sent", 2},
		"removed":      {"message-lost", "no-broadcast", "before it is sent", 1},
		"not-read":     {"message-lost", "no-broadcast", "never taken", 0},
		"no-recipient": {"message-lost", "no-response", "before it is sent", 1},
		"no-else":      {"message-lost", "no-response", "before it is sent", 0},
		"full":         {"message-lost", "no-response", "before it is sent", 1},
		"loop-bound":   {"message-lost", "no-response", "never reached", 0},
		"crowded":      {"message-lost", "no-response", "never reached", 0},
		"in-hand":      {"message-lost", "no-response", "never reached", 0},
		"closed":       {"message-lost", "no-delivery", "closed network connection", 0},
		"truncated":    {"message-lost", "no-delivery", "unexpected EOF", 1},
		"receiver":     {"message-lost", "no-delivery", "on its way to Step()", 0},
		"direct":       {"message-lost", "", "is dropped at this line.", 2},
		"apply-error":  {"apply-error", "", "nodes 1 and 2 had none", 0},
		"read-states":  {"field-not-read", "", "ReadStates", 0},

		// These drop a message without reading it. In the last, no probe knows its new address.
		"slice-unread":   {"message-lost", "no-broadcast", "before it is sent", 1},
		"pointer-unread": {"message-lost", "no-broadcast", "before it is sent", 1},
		"taken-unread":   {"message-lost", "", "last seen", 0},
	} {
		t.Run(bug, func(t *testing.T) {
			c := counter{t, c.dir}
			_, r := c.run("TestCluster", "", bug)
			a := r.Answer
			if len(a.Deviations) == 0 {
				t.Fatalf("no deviation: %s", a.Headline)
			}

			d, point := a.Deviations[0], ""
			if a.FailurePoint != nil && want.rule == "message-lost" {
				point = *a.FailurePoint
			}
			isRight := d.Rule == want.rule && point == want.point && strings.Contains(d.Summary, want.says) &&
				len(d.Related) == want.related
			if !isRight || !slices.Contains(c.bugsAt(d.Location), bug) || !d.Explains && !d.IsSuspect || len(a.Withdrawn) > 0 {
				t.Errorf("%s (%s)\n%s: %s at %v, %v; withdrawn: %v",
					a.Headline, point, d.Rule, d.Summary, d.Location, d.Related, a.Withdrawn)
			}
		})
	}

	// These are legal, and the test fails for another reason.
	for _, name := range []string{"none", "lossy", "changed", "normal-error"} {
		t.Run(name, func(t *testing.T) {
			_, r := counter{t, c.dir}.run("TestCluster", "", name)
			for _, d := range r.Answer.Deviations {
				if d.Rule == "message-lost" || d.Rule == "apply-error" && (d.Explains || d.IsSuspect) {
					t.Errorf("blamed: %s at %v", d.Summary, d.Location)
				}
			}

			isQuoted := slices.ContainsFunc(r.Answer.Deviations, func(d model.Deviation) bool {
				return strings.Contains(d.Summary, "no such key")
			})
			if isQuoted != (name == "normal-error") {
				t.Errorf("the error of the last command is quoted: %t", isQuoted)
			}
		})
	}
}
