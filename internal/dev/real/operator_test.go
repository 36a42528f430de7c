package main

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

func TestFindPlaceholder(t *testing.T) {
	for command, want := range map[string]string{
		"etcdctl --endpoints URL1,URL2 endpoint status":                   "URL1",
		"mv DATA_DIR/member aside":                                        "DATA_DIR",
		"etcdctl member add m2 --peer-urls=PEER_URL":                      "PEER_URL",
		`echo '[PEERS]' > peers.json`:                                     "PEERS",
		"printf '%s' ETCD_INITIAL_CLUSTER=JOINED ETCD_INITIAL_CLUSTER_X=": "JOINED",
		`DATA_DIR=$(pwd); cp -a "${DATA_DIR:?}" "$DATA_DIR".copy`:         "",
		"systemctl unset-environment ETCD_FORCE_NEW_CLUSTER":              "",
		"nats request '$JS.API.META.RESCUE'":                              "",
	} {
		if got := findPlaceholder(command); got != want {
			t.Errorf("%s: got %q, want %q", command, got, want)
		}
	}
}

func TestDecide(t *testing.T) {
	site := &Site{machines: []*machine{{name: "m1", ip: "10.0.0.1", isLost: true}, {name: "m2", ip: "10.0.0.2", isLost: true}, {name: "m3"}}}
	o := &operator{Stage: &Stage{Site: site}, drill: &Drill{Causes: []string{"quorum-lost"}, Facts: []string{"old addresses cannot be restored"}}}
	for _, c := range []struct {
		when, cause string
		want        bool
	}{
		{"m1.global and 10.0.0.2:2380 are permanently lost", "", true},
		{"m1, m2 and m3 are permanently lost", "", false},
		{"the old addresses cannot be restored, and the cause is confirmed", "quorum-lost", true},
		{"the old addresses cannot be restored, and the cause is confirmed", "partition", false},
		{"the removal was meant", "quorum-lost", false},
	} {
		if got := o.decide(c.when, &answer{Cause: c.cause}); got != c.want {
			t.Errorf("%s: got %v", c.when, got)
		}
	}
}

// Both pages have the markers between which make drills writes its results.
func TestResultsCanBeRewritten(t *testing.T) {
	for _, page := range []string{"README.md", "../../../docs/DRILLS.md"} {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}

		file := t.TempDir() + "/page.md"
		if err := os.WriteFile(file, text, 0o644); err != nil {
			t.Fatal(err)
		}
		if err := replacePart(file, "new\n"); err != nil {
			t.Fatal(err)
		}

		if got, _ := os.ReadFile(file); !strings.Contains(string(got), "<!-- drills -->\nnew\n<!-- /drills -->\n") {
			t.Errorf("%s: got %s", page, got)
		}
	}
}

// The published table has every drill, and a remedy claims no server that has none.
func TestDrillsAreDocumented(t *testing.T) {
	table, err := os.ReadFile("README.md")
	if err != nil {
		t.Fatal(err)
	}
	drilled := map[string]bool{"kubeadm 1.34 with etcd 3.6": true} // by TestKubernetes of the module integration
	for _, d := range drills() {
		drilled[newProduct(d.Product).title] = true
		if !strings.Contains(string(table), "| `"+d.path()+"` | "+d.Outage+" |") {
			t.Errorf("README.md lacks %s (hint: make drills)", d.path())
		}
	}
	packs, err := os.ReadDir("../../../systems")
	if err != nil {
		t.Fatal(err)
	}
	for _, pack := range packs {
		text, _ := os.ReadFile("../../../systems/" + pack.Name() + "/remedies.yaml") // not every entry is a pack with remedies
		for _, match := range regexp.MustCompile(`tried: \[(.*)\]`).FindAllSubmatch(text, -1) {
			for server := range strings.SplitSeq(string(match[1]), ", ") {
				if !drilled[server] {
					t.Errorf("a remedy of %s was tried on %s, which has no drill", pack.Name(), server)
				}
			}
		}
	}
}
