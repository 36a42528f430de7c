package remedies_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/internal/dev/facts"
	"github.com/raftdiag/raftdiag/model"
)

// advisedSteps are the steps of a judge's answer about m2, of which one is the judge's own.
func advisedSteps(system model.System, cause string, certainty model.Certainty) []model.AnswerStep {
	a := &model.Answer{State: model.Down, Nodes: []string{"m1"}, CauseNodes: []string{"m2"}, Cause: &cause, Certainty: certainty,
		Proof: []model.Quote{{Text: "write /srv/etcd/member/wal/0.tmp: no space left on device"}},
		Steps: []model.AnswerStep{{Says: "Own."}}}
	found := &model.ServerFindings{Findings: *facts.FindingsOf(a)}
	new(remedies.Advisor).Advise(&model.Report{System: system, Groups: []model.Group{{Verdict: model.Undecided, Server: found}}}, nil)
	return found.Advice
}

func findStep(steps []model.AnswerStep, run string) int {
	return slices.IndexFunc(steps, func(s model.AnswerStep) bool { return slices.Contains(s.Run, run) })
}

// A proven cause gets the command that repairs it, with the node and the directory of the logs.
func TestStepsOfProvenCause(t *testing.T) {
	steps := advisedSteps(model.Etcd, "disk-full", model.Proven)
	start := findStep(steps, "systemctl start --no-block etcd")
	if steps[0].Says != "Own." || findStep(steps, "df -h /srv/etcd; df -i /srv/etcd") < 0 || start < 0 {
		t.Fatalf("%+v", steps)
	}
	if s := steps[start]; s.When != nil || s.Destroys || s.On == nil || (*s.On)[:2] != "m2" {
		t.Errorf("%+v", s)
	}
}

// A cause that is not proven gets the probe first, and its remedy only under a condition.
func TestStepsOfLikelyCause(t *testing.T) {
	steps := advisedSteps(model.Etcd, "log-lost", model.Likely)
	if probe := steps[1]; len(probe.Run) != 1 || probe.When != nil || probe.Destroys {
		t.Errorf("%+v", probe)
	}
	move := findStep(steps, `systemctl stop etcd && mv "${DATA_DIR:?}"/member "${DATA_DIR:?}".bad-$(date +%s)`) // a path from an error is not filled in here
	if move < 0 || !steps[move].Destroys || slices.ContainsFunc(steps[2:], func(s model.AnswerStep) bool { return s.When == nil }) {
		t.Errorf("%+v", steps)
	}
}

// If no line shows a better copy, even a proven cause begins with a read-only step.
func TestStepsReadBeforeTheyDestroy(t *testing.T) {
	if s := advisedSteps(model.Etcd, "log-lost", model.Proven)[1]; s.Destroys || len(s.Run) == 0 {
		t.Errorf("%+v", s)
	}
}

func TestNewCauseGetsTheNearestRemedy(t *testing.T) {
	c := remedies.Cluster{System: model.Etcd}
	if list := new(remedies.Advisor).For("follower-lagging", c); len(list) == 0 || list[0].Cause != "follower-lagging" {
		t.Errorf("%+v", list)
	}
}

// Operators are never pointed at code, and authors never at kubectl.
func TestAdviceFitsTheReader(t *testing.T) {
	inCode := regexp.MustCompile(`\b((?:every|of|the|each) Ready|Ready(?: loop|\.\w|'s)|Step|HardState|ConfState|Advance|Msg[A-Z]\w+|Max[A-Z]\w+|PreVote|Report[A-Z]\w+|Progress|commitIndex|currentTerm)\b`)
	for _, doc := range hypotheses.Catalogue() {
		if doc.Class == "note" {
			continue
		}
		for _, info := range model.Systems() {
			texts := []string{doc.Remedy}
			if list := new(remedies.Advisor).For(doc.Name, remedies.Cluster{System: info.System}); len(list) > 0 {
				texts = []string{list[0].Title}
				for _, s := range list[0].Steps {
					texts = append(texts, s.Run, s.Does)
				}
			}
			wrong := inCode
			if info.System.IsLibrary() {
				wrong = regexp.MustCompile(`kubectl`)
			}
			if i := slices.IndexFunc(texts, wrong.MatchString); i >= 0 {
				t.Errorf("%s, %s: %s", info.System, doc.Name, texts[i])
			}
		}
	}
}

// A cluster with a full quota has a leader. Its first step is the size check, also where a distribution needs an alias for that.
func TestQuotaBeginsWithSizes(t *testing.T) {
	if run := advisedSteps(model.Kubeadm, "quota-exceeded", model.Proven)[1].Run; len(run) != 2 || !strings.Contains(run[1], "endpoint status") {
		t.Errorf("got %q, want the alias and the status", run)
	}
}
