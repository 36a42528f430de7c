package fromlogs

import (
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/conditions"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/dev/corpus"
)

// Each preference between a condition and a pattern decides a text case or a recording, which states the expected answer.
func TestEveryPreferenceDecides(t *testing.T) {
	inputs := map[string]string{
		"a restart does not explain what lasts after it":               "data-newest-survivor",
		"the node's own lines say more than that it is down":           "last-leader-panics",
		"the pattern restates a failed snapshot transfer":              "snapshot-send-fails-once",
		"the pattern ended before the condition began":                 "ending-error-after-an-old-incident",
		"leadership changed long before the pattern began":             "election-starts-alone",
		"several logs show two processes with one ID":                  "symptoms-etcd-duplicate-id",
		"a line states the cause":                                      "data-forced-on-a-lagging-member",
		"a handshake or an address fails, and not the network":         "real/hraft-duplicate-id",
		"a misconfiguration isolates the node, and gets it removed":    "consul-gossip-key-gets-server-removed",
		"the node's own lines say why it refuses connections":          "vault-one-voter-empty-and-one-gone",
		"the table of the present contradicts the pattern":             "present-ended-pause",
		"the pattern compares several logs":                            "consul-all-suspect-all",
		"the pattern is a guess, or adds nothing":                      "anonymized-addresses",
		"the peers respond to heartbeats, and only their appends wait": "vault-appends-time-out",
		"the condition is only a symptom or a guess":                   "consul-json-follower-misses-peer",
	}
	for _, p := range conditions.Preferences[:len(conditions.Preferences)-1] { // the last is the default
		name := p.Name
		t.Run(name, func(t *testing.T) {
			var paths []string
			if input := inputs[name]; strings.HasPrefix(input, "real/") {
				paths = corpus.Glob(t, "../../../fixtures/"+input+"/*.log*")
			} else {
				paths = corpus.UnpackLogs(t, "../../../cmd/raftdiag/testdata/cases/"+input+".txtar")
			}
			logs, err := diagnose.Open(t.Context(), paths, diagnose.Options{Workers: 1})
			if err != nil {
				t.Fatal(err)
			}
			defer logs.Close()
			o := check.Options{System: logs.System(), SystemOf: logs.SystemOf, ByWords: logs.ByWords}
			if got := serverlogs.FindPreferences(logs.Timelines, o); !slices.Contains(got, name) {
				t.Errorf("%s is decided by %q", inputs[name], got)
			}
		})
	}
}
