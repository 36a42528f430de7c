package main

import (
	"path"
	"regexp"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/lookup"
)

func TestPagesLinkToOneAnother(t *testing.T) {
	files := map[string]string{}
	err := build("https://example.org/docs/", []byte("program"), func(name string, content []byte) error {
		if _, ok := files[name]; ok {
			t.Errorf("%s is written twice", name)
		}
		files[name] = string(content)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	isLinked := map[string]bool{}
	link := regexp.MustCompile(`<a (?:class="\w+" )?href="([^"#]*)#?([^"]*)"`)
	for name, html := range files {
		for _, m := range link.FindAllStringSubmatch(html, -1) {
			if strings.HasPrefix(m[1], "http") {
				continue
			}
			target := path.Join(path.Dir(name), m[1])
			if strings.HasSuffix(m[1], "/") {
				target = path.Join(target, "index.html")
			}
			if isLinked[target] = true; files[target] == "" || m[2] != "" && !strings.Contains(files[target], `id="`+m[2]+`"`) {
				t.Errorf("%s: the link %s leads nowhere", name, m[0])
			}
		}
	}
	for name := range files {
		if strings.HasSuffix(name, ".html") && !isLinked[name] {
			t.Errorf("no link leads to %s", name)
		}
	}
	for _, d := range hypotheses.Catalogue() {
		if files["causes/"+d.Name+".html"] == "" {
			t.Errorf("%s has no page", d.Name)
		}
	}
	if got := strings.Count(files["sitemap.xml"], "<loc>https://example.org/docs/"); got != len(isLinked) {
		t.Errorf("the sitemap has %d of %d pages", got, len(isLinked))
	}
}

func TestLinesWithTheSameWords(t *testing.T) {
	taken := map[string]*line{}
	for _, c := range []struct{ text, means, want string }{
		{"Lost ... <peer>", "one", "lines/hashicorp-raft/lost-peer.html"},
		{"Lost ... <peer>", "one", ""},
		{"Lost ... <peer>", "two", "lines/hashicorp-raft/lost-peer-2.html"},
		{"lost peer", "one", "lines/hashicorp-raft/lost-peer-3.html"},
		{"...", "one", "lines/hashicorp-raft/line.html"},
	} {
		l := &line{Entry: lookup.Entry{Text: c.text, Dialect: "hashicorp/raft", Explanation: hypotheses.Explanation{Means: c.means}}}
		if isNew := placeLine(l, taken); isNew != (c.want != "") || isNew && l.Path != c.want {
			t.Errorf("%v: got %s, %v", c, l.Path, isNew)
		}
	}
}
