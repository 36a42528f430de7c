package systems

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
)

// eachProcedure runs test on every remedy of the built-in packs.
func eachProcedure(t *testing.T, test func(p *Pack, r Remedy)) {
	t.Helper()
	count := 0
	for _, p := range (Set{}).All() {
		list, err := p.Remedies()
		if err != nil {
			t.Fatal(err)
		}

		for _, r := range list {
			test(p, r)
		}
		count += len(list)
	}

	if count == 0 {
		t.Fatal("the packs have no remedies")
	}
}

// preparation matches the action of a step that leaves the cluster as it is. Every other step counts as a change.
var preparation = regexp.MustCompile(`^(as root, alias|back up|check|choose|compare|copy|download|fetch|find|get|only if the snapshot fails|print|read|save) `)

// splitAtFirstChange returns the steps before a procedure's first change, and the rest.
func splitAtFirstChange(r Remedy) (before, after []Step) {
	for i, s := range r.Steps {
		_, _, action := s.SplitDoes()

		// Such a step restarts a member to read its position, and ends by asking for a new report.
		isInquiry := s.Unless != ""
		if s.Destroys != "" || !preparation.MatchString(action) && !isInquiry {
			return r.Steps[:i], r.Steps[i:]
		}
	}
	return r.Steps, nil
}

func mentions(steps []Step, pattern *regexp.Regexp) bool {
	return slices.ContainsFunc(steps, func(s Step) bool { return pattern.MatchString(s.Run + " " + s.Does) })
}

var (
	// A check that waits is about the result of the steps before it.
	waits   = regexp.MustCompile(`^sleep |--retry `)
	isQuery = regexp.MustCompile(`^(check|find|get|read) `)
)

// A procedure that has to stop does so while the cluster is still as the reader found it.
func TestProceduresStopBeforeTheirFirstChange(t *testing.T) {
	eachProcedure(t, func(_ *Pack, r Remedy) {
		_, after := splitAtFirstChange(r)
		for _, s := range after {
			_, _, action := s.SplitDoes()
			if isQuery.MatchString(action) && strings.Contains(action, "stop here") && !waits.MatchString(s.Run) {
				t.Errorf("%v: the precondition %q follows the change %q", r.At, s.Does, after[0].Does)
			}
		}
	})
}

// preconditions are what a procedure relies on if its title or a later step matches needs, and how it checks that.
var preconditions = []struct {
	name         string
	needs, check *regexp.Regexp
}{
	{"a leader", regexp.MustCompile(`^If the other .* have a (meta )?leader|This needs a leader`),
		regexp.MustCompile(`(leader|commit writes|voters have caught up|both as a follower).*stop here`)},
	{"the backup", regexp.MustCompile(`backup\.(snap|sqlite3)|restore\.db|BACKUP|=SNAPSHOT`),
		regexp.MustCompile(`(?i)backup|snapshot|restore\.db`)},
	{"etcdutl", regexp.MustCompile(`etcdutl snapshot restore`), regexp.MustCompile(`etcdutl`)},
	{"the controller's address", regexp.MustCompile(`add-controller`), regexp.MustCompile(`listeners=.*stop here`)},
}

func TestProceduresCheckWhatTheyNeed(t *testing.T) {
	eachProcedure(t, func(_ *Pack, r Remedy) {
		before, after := splitAtFirstChange(r)
		if len(after) == 0 {
			return
		}

		for _, p := range preconditions {
			isNeeded := p.needs.MatchString(r.Title) || mentions(after, p.needs)
			if isNeeded && !mentions(before, p.check) {
				t.Errorf("%v: it needs %s, and does not check that before %q", r.At, p.name, after[0].Does)
			}
		}
	})
}

var (
	alternative = regexp.MustCompile(`\. In that case, \w|; \w.* (first|instead)$`)
	reference   = regexp.MustCompile("`raftdiag explain ([a-z-]+)(?: --system ([a-z0-9-]+))?`")
)

// A reader to whom a not_when applies is told what to do instead.
func TestNotWhenLeadsSomewhere(t *testing.T) {
	eachProcedure(t, func(p *Pack, r Remedy) {
		if r.NotWhen != "" && !alternative.MatchString(r.NotWhen) {
			t.Errorf("%v: %q has no alternative (hint: add a sentence that starts with \"In that case,\")", r.At, r.NotWhen)
		}

		for _, match := range reference.FindAllStringSubmatch(r.NotWhen, -1) {
			cause, system := match[1], match[2]
			if system != string(p.Name) && p.Name != CommonPack {
				t.Errorf("%v: %s is not about %s", r.At, match[0], p.Name)
			}

			list, _ := p.Remedies() // eachProcedure has reported that error
			if !slices.ContainsFunc(list, func(o Remedy) bool { return o.Title != r.Title && slices.Contains(o.Causes, cause) }) {
				t.Errorf("%v: %s shows no other procedure of this pack", r.At, match[0])
			}
		}
	})
}

// runKafkaSteps runs the commands of a procedure that need neither Kafka nor systemd, on this configuration.
func runKafkaSteps(t *testing.T, title, config string) error {
	t.Helper()
	if runtime.GOOS != "linux" {
		t.Skip("the commands are for Linux")
	}

	file := filepath.Join(t.TempDir(), "server.properties")
	if err := os.WriteFile(file, []byte("controller.quorum.bootstrap.servers=a:9093\n"+config), 0o644); err != nil {
		t.Fatal(err)
	}

	list, _ := Builtin("kafka").Remedies() // other tests report that error
	i := slices.IndexFunc(list, func(r Remedy) bool { return strings.Contains(r.Title, title) })
	if i < 0 {
		t.Fatalf("no procedure has the title %q", title)
	}

	script := "CONFIG_PATH=" + file + "\n"
	for _, s := range list[i].Steps {
		if !strings.Contains(s.Run, "systemctl") && !strings.Contains(s.Run, ".sh ") {
			script += s.Run + "\n"
		}
	}
	return exec.Command("sh", "-ec", script).Run()
}

// Kafka compares the cluster ID of every directory, so all of them are emptied, or none.
func TestKafkaEmptiesAllDirectoriesOrNone(t *testing.T) {
	for partition, wantLeft := range map[string]int{"": 0, "orders-0": 2} {
		dir := t.TempDir()
		for _, name := range []string{"meta/meta.properties", "meta/__cluster_metadata-0", "data/meta.properties", "data/" + partition} {
			if err := os.MkdirAll(filepath.Join(dir, name), 0o755); err != nil {
				t.Fatal(err)
			}
		}

		err := runKafkaSteps(t, "format it with the majority's ID", "log.dirs="+dir+"/data\nmetadata.log.dir="+dir+"/meta\n")

		left, _ := filepath.Glob(filepath.Join(dir, "????", "meta.properties")) // the pattern is well formed
		if len(left) != wantLeft || (err == nil) != (wantLeft == 0) {
			t.Errorf("with partition %q, %v are left, want %d; error: %v", partition, left, wantLeft, err)
		}
	}
}

// add-controller registers the advertised listener, or else the listener, and takes an empty host for localhost.
func TestKafkaRegistersNoLocalAddress(t *testing.T) {
	for listeners, isUsable := range map[string]bool{
		"listeners=PLAINTEXT://:9092,QUORUM://a:9093":                             true,
		"listeners=QUORUM://:9093\nadvertised.listeners=QUORUM://a:9093":          true,
		"listeners=QUORUM://:9093\nadvertised.listeners=PLAINTEXT://a:9092":       false,
		"listeners=QUORUM://a:9093\nadvertised.listeners=QUORUM://localhost:9093": false,
		"listeners=QUORUM://0.0.0.0:9093":                                         false,
	} {
		err := runKafkaSteps(t, "replace the old directory ID", "controller.listener.names=QUORUM\n"+listeners+"\n")
		if (err == nil) != isUsable {
			t.Errorf("%q: error %v, want usable %t", listeners, err, isUsable)
		}
	}
}
