package main

import (
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/command/lookup"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

func TestPagesLinkToOneAnother(t *testing.T) {
	sweep.OnlyFull(t)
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
			isLinked[target] = true
			if files[target] == "" || m[2] != "" && !strings.Contains(files[target], `id="`+m[2]+`"`) {
				t.Errorf("%s: the link %s leads nowhere", name, m[0])
			}
		}
	}
	for name := range files {
		if strings.HasSuffix(name, ".html") && !isLinked[name] && name != "404.html" {
			t.Errorf("no link leads to %s", name)
		}
	}
	for _, d := range hypotheses.Catalogue() {
		if files["causes/"+d.Name+".html"] == "" {
			t.Errorf("%s has no page", d.Name)
		}
	}
	for name, want := range map[string]string{
		"lines/etcd/mvcc-database-space-exceeded.html": "etcdctl alarm disarm",
		"lines/etcd/wal-crc-mismatch.html":             "etcdctl member add",
		"lines/etcd/apply-request-took-too-long.html":  "100 ms",
		"lines/consul/no-cluster-leader.html":          "nomad operator raft",
		"states/index.html":                            `id="IMPAIRED"`,
	} {
		if !strings.Contains(files[name], want) {
			t.Errorf("%s does not contain %q", name, want)
		}
	}
	if len(isLinked) > 800 {
		t.Errorf("the site has %d pages: lines with the same explanation should share one", len(isLinked))
	}
	if got := strings.Count(files["sitemap.xml"], "<loc>https://example.org/docs/"); got != len(isLinked) {
		t.Errorf("the sitemap has %d of %d pages", got, len(isLinked))
	}
}

func TestGroupLines(t *testing.T) {
	entry := func(text, condition string, level model.Level) lookup.Entry {
		return lookup.Entry{Text: text, Dialect: "etcd", Pack: "etcd", Systems: []model.System{"etcd"}, Level: level,
			Explanation: hypotheses.Explanation{Condition: condition, Step: "Check it."}}
	}
	_, lines := groupLines([]lookup.Entry{entry("wal: crc mismatch", "", 0)}, []lookup.Entry{
		entry("open: wal: crc mismatch", "etcd/a", model.Fatal),
		entry("lost a peer", "etcd/b", model.Info),
		entry("Lost ... <peer>", "etcd/b", model.Warn),
		entry("lost peer", "etcd/c", model.Error),
		entry("an error without a diagnosis", "", model.Error),
		entry("an informational line", "etcd/d", model.Info),
	})
	var paths []string
	for _, l := range lines {
		paths = append(paths, strings.TrimPrefix(l.path, "lines/etcd/"))
	}
	want := []string{"wal-crc-mismatch.html", "wal-crc-mismatch.html", "lost-peer.html", "lost-peer.html", "lost-peer-2.html", "", ""}
	if !slices.Equal(paths, want) {
		t.Errorf("got %q, want %q", paths, want)
	}
}
