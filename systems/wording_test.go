package systems

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"
)

// proseKeys hold text that users read. Patterns and samples quote other programs and are not checked.
var proseKeys = strings.Fields(`ask code destroys doc does group_doc heed hint if impact keep kind label logging means needs not_when note
	remedy rule says says_of_member shows title unknown unless versions where why`)

// discouraged maps nonstandard phrases to the terms that engineers search for.
var discouraged = map[string]string{
	`(is|are|was|were) (out|gone)([.,;]|$)|stands? still|stood still`: "down, unreachable, missing or paused",
	`this starts it|shows that it worked`:                             "an imperative: start etcd, check that writes succeed",
	`ends again|end(s|ed) itself`:                                     "exits",
	`\btrouble\b|\bcalm\b|\b(is|are|a|no) sound\b`:                    "incident, errors or healthy",
	`stop(s|ped)? in order|orderly stop`:                              "shut down cleanly",
	`for good\b`:                                                      "permanently",
	`\banew\b|\bfound(ed|ing)\b|\bfounds\b`:                           "bootstrapped again or recreated",
	`writes? pass(es)?\b|\bstands at\b`:                               "writes succeed or fail, commit is stuck at",
	`(network|link) (is|was) cut\b`:                                   "network partition",
	`\banswer(s|ed)?\b|asks? for votes`:                               "response, responds or campaigns",
	`\b(writes|goes|go) on([.,;]|$)`:                                  "continues or keeps logging",
	`\bit counts if\b`:                                                "investigate if",
	`\b(given|gave) up\b|handed over`:                                 "cancelled, timed out or transferred",
	`\bstamps?\b`:                                                     "timestamp",
	`\bmend(s|ed)?\b|\bbears? out\b`:                                  "fix or support",
	`proof line|list of members|change of members`:                    "quoted line, member list or membership change",
}

func TestPacksUseStandardTerms(t *testing.T) {
	files := os.DirFS(".")
	paths, err := fs.Glob(files, "*/*.yaml")
	if err != nil || len(paths) == 0 {
		t.Fatalf("found no packs: %v", err)
	}
	advice := map[*regexp.Regexp]string{}
	for phrase, term := range discouraged {
		advice[regexp.MustCompile(phrase)] = term
	}
	for _, path := range append(paths, "without-raft.yaml") {
		data, err := fs.ReadFile(files, path)
		if err != nil {
			t.Fatal(err)
		}
		var root yaml.Node
		if err := yaml.Unmarshal(data, &root); err != nil {
			t.Fatalf("%s: %v", path, err)
		}
		visitProse(&root, "", func(n *yaml.Node) {
			text := strings.ToLower(n.Value)
			for phrase, term := range advice {
				if found := phrase.FindString(text); found != "" {
					t.Errorf("%s:%d: %q is nonstandard (hint: write %s)", path, n.Line, found, term)
				}
			}
		})
	}
}

// visitProse calls visit for each scalar below n that has one of proseKeys. key is the key of n.
func visitProse(n *yaml.Node, key string, visit func(*yaml.Node)) {
	switch {
	case key == "samples":
	case n.Kind == yaml.MappingNode:
		for i := 0; i < len(n.Content); i += 2 {
			visitProse(n.Content[i+1], n.Content[i].Value, visit)
		}
	case n.Kind != yaml.ScalarNode:
		for _, child := range n.Content {
			visitProse(child, key, visit)
		}
	case slices.Contains(proseKeys, key):
		visit(n)
	}
}
