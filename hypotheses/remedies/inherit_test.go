package remedies_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/model"
)

// A step that moves or deletes data comes from the system's own pack, which has drilled it or cites the vendor.
func TestNoInheritedStepMovesData(t *testing.T) {
	moves := regexp.MustCompile(`\b(mv|rm) |\baside\b|(into|member with|members with)( an)? empty data`)
	each(func(cause string, c remedies.Cluster, list []model.Remedy) {
		for _, r := range list {
			for _, s := range r.Steps {
				if r.Source == "" && r.Tried == "" && moves.MatchString(s.Run+" "+s.Does) {
					t.Errorf("%s in %q: %s: %s", cause, c.System, s.Run, s.Does)
				}
			}
		}
	})
}

func TestDestructiveRemedyMustBeAdopted(t *testing.T) {
	for system, want := range map[model.System]bool{model.Kubeadm: true, "talos": false} {
		list := new(remedies.Advisor).For("quota-exceeded", remedies.Cluster{System: system})
		if got := slices.ContainsFunc(list, func(r model.Remedy) bool { return r.Destroys != "" }); got != want || len(list) == 0 {
			t.Errorf("%s compacts: %t, want %t: %+v", system, got, want, list)
		}
	}
}

// A step that tells the reader to wipe something declares the loss.
func TestWipeIsDeclared(t *testing.T) {
	each(func(cause string, c remedies.Cluster, list []model.Remedy) {
		for _, r := range list {
			for _, s := range r.Steps {
				if (strings.HasPrefix(s.Action, "wipe ") || strings.HasPrefix(s.Does, "wipe ")) && s.Destroys == "" {
					t.Errorf("%s in %q: %s: %s", cause, c.System, s.Run, s.Does)
				}
			}
		}
	})
}

func TestEveryDistributionClearsQuotaAlarm(t *testing.T) {
	disarms := func(s model.RemedyStep) bool { return strings.Contains(s.Run, "alarm disarm") }
	for _, s := range model.Systems() {
		list := new(remedies.Advisor).For("quota-exceeded", remedies.Cluster{System: s.System})
		if s.Runs == model.Etcd && !slices.ContainsFunc(list[0].Steps, disarms) {
			t.Errorf("%s: %+v", s.System, list[0])
		}
	}
}

// An inherited remedy counts as tested only in the distribution whose drill ran it.
func TestInheritedRemedyKeepsOnlyItsOwnDrill(t *testing.T) {
	for system, want := range map[model.System]string{model.Kubeadm: "kubeadm 1.34 with etcd 3.6", "minikube": "", "k3s": ""} {
		if got := new(remedies.Advisor).For("quota-exceeded", remedies.Cluster{System: system})[0].Tried; got != want {
			t.Errorf("%s: tried on %q, want %q", system, got, want)
		}
	}
}
