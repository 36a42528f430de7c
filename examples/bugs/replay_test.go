package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
)

// operatorCommand matches commands that are of no use to the author of a program.
var operatorCommand = regexp.MustCompile(`\b(systemctl|kubectl|iostat|nc)\b`)

const (
	right = "right"
	open  = "open" // nothing false, but the state, the failure point or the node is missing
	wrong = "wrong"
)

// TestReplay grades raftdiag's answer on each recording. With -v it prints every answer and the totals.
func TestReplay(t *testing.T) {
	totals := map[string]int{}
	for _, r := range runs {
		t.Run(r.name, func(t *testing.T) {
			o := readOutcome(t, r)
			report, err := diagnose.Files(t.Context(), filepath.Join("testdata", r.name, "*.log.zst"))
			if err != nil {
				t.Fatal(err)
			}
			a := report.Answer
			result, reason := grade(r.truth, o, a)
			totals[result]++
			text := fmt.Sprintf("%s%s\nrun:  %s\nwant: %s; %s; nodes %v\ngot:  %s; %s; nodes %v\n      %s %s", result, reason, r.why,
				r.truth.states, r.truth.points, resolveAll(o, r.truth.nodes), a.State, failurePoint(a), blamed(a), a.Headline, a.Because)
			if result != right {
				t.Error(text)
			} else {
				t.Log(text)
			}
		})
	}
	fmt.Printf("examples: %d right, %d open, %d wrong\n", totals[right], totals[open], totals[wrong])
}

func grade(want truth, o outcome, a *model.Answer) (result, reason string) {
	for _, step := range a.Steps {
		if i := slices.IndexFunc(step.Run, operatorCommand.MatchString); i >= 0 {
			return wrong, ": offers " + step.Run[i]
		}
	}
	states, points := strings.Fields(want.states), strings.Fields(want.points)
	atFault, named := resolveAll(o, want.nodes), blamed(a)
	allowed := slices.Concat(atFault, resolveAll(o, want.also))
	// A node that is down impairs its cluster.
	nodeDown := a.State == model.Down && a.Scope == model.NodeScope && slices.Contains(states, string(model.Impaired))
	everyNode := !slices.ContainsFunc(o.Roles["all"], func(id string) bool { return !slices.Contains(atFault, id) })
	switch {
	case a.Unsafe && !want.unsafe:
		return wrong, ": unsafe"
	case a.State == model.Open:
		return open, ": no state"
	case !slices.Contains(states, string(a.State)) && !nodeDown:
		return wrong, ": state"
	case a.State == model.Fine:
		return right, ""
	case len(points) > 0 && a.FailurePoint != nil && !slices.Contains(points, *a.FailurePoint):
		return wrong, ": failure point"
	case slices.ContainsFunc(named, func(id string) bool { return !slices.Contains(allowed, id) }):
		return wrong, ": node"
	case len(points) > 0 && a.FailurePoint == nil:
		return open, ": no failure point"
	case !everyNode && !slices.ContainsFunc(named, func(id string) bool { return slices.Contains(atFault, id) }):
		return open, ": no node at fault"
	}
	return right, ""
}

func failurePoint(a *model.Answer) string {
	if a.FailurePoint == nil {
		return "none"
	}
	return *a.FailurePoint
}

// blamed returns the ids of the nodes that the answer says to repair.
func blamed(a *model.Answer) (ids []string) {
	names := a.CauseNodes
	if len(names) == 0 {
		names = a.Nodes
	}
	for _, name := range names {
		ids = append(ids, strings.TrimSpace(strings.TrimPrefix(name, "node")))
	}
	return ids
}

func resolveAll(o outcome, names string) (ids []string) {
	for name := range strings.FieldsSeq(names) {
		ids = append(ids, o.resolve(name)...)
	}
	return ids
}

func readOutcome(t *testing.T, r run) (o outcome) {
	t.Helper()
	data, err := os.ReadFile(filepath.Join("testdata", r.name, "run.json"))
	if err == nil {
		err = json.Unmarshal(data, &o)
	}
	if err != nil {
		t.Fatalf("%v (hint: make examples ARGS=%s)", err, r.name)
	}
	return o
}
