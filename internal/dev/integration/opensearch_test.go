package integration

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

// An indexShape is how one collector stores a line.
type indexShape struct {
	name     string
	shards   int
	page     string // documents per request
	document func(node string, l logLine) jsonObject
}

var indexShapes = []indexShape{
	{"filebeat", 3, "37", func(node string, l logLine) jsonObject {
		return jsonObject{"message": l.text, "log": jsonObject{"offset": l.offset, "file": jsonObject{"path": "/var/log/server.log"}},
			"host": jsonObject{"name": node}, "agent": jsonObject{"type": "filebeat"}}
	}},
	{"fluentbit", 1, "37", func(node string, l logLine) jsonObject {
		return jsonObject{"log": l.text + "\n", "stream": "stderr",
			"kubernetes": jsonObject{"pod_name": node, "namespace_name": "prod", "container_name": "server", "host": "worker"}}
	}},
	{"journal", 1, "2000", func(node string, l logLine) jsonObject {
		return jsonObject{"MESSAGE": l.text, "PRIORITY": "6", "_HOSTNAME": node, "_SYSTEMD_UNIT": "server.service"}
	}},
}

func TestOpenSearch(t *testing.T) {
	Binary(t, "raftdiag")
	Binary(t, "raftdiag-fetch")
	server := startOpenSearch(t)
	fetch := func(t *testing.T, args ...string) *exec.Cmd {
		return fetchCommand(t, nil, append([]string{"opensearch", "--addr", string(server),
			"--since", "2026-01-01T00:00:00Z", "--until", "2036-01-01T00:00:00Z"}, args...)...)
	}
	var recordings []recording
	for _, name := range storedRecordings {
		recordings = append(recordings, readRecording(t, name))
	}
	for _, shape := range indexShapes {
		server.load(t, shape, recordings)
		// A rollover leaves an index without documents, and so without a mapping, under the wildcard.
		server.createIndex(t, shape.name+"-2", 1)
		for _, r := range recordings {
			t.Run(shape.name+"/"+r.name, func(t *testing.T) {
				out := t.TempDir()
				Run(t, fetch(t, shape.name+"-*", fmt.Sprintf("tag.keyword:%q", r.name), "--page", shape.page, "-o", out))
				for _, log := range r.logs {
					if shape.name != "journal" { // its documents are kept whole
						checkAllLines(t, filepath.Join(out, log.node+".log"), log.lines)
					}
				}
				r.checkSameDiagnosis(t, out)
			})
		}
	}

	t.Run("by a field", func(t *testing.T) {
		out, r := t.TempDir(), recordings[0]
		Run(t, fetch(t, "fluentbit-*", fmt.Sprintf("tag.keyword:%q", r.name), "--by", "kubernetes.pod_name", "-o", out))
		r.checkSameDiagnosis(t, out)
	})
	for _, c := range []struct{ name, args, want string }{
		{"unknown node field", "fluentbit-* --by pod_name", `no document has the field "pod_name"`},
		{"unknown time field", "fluentbit-* --time when", `no index has the field "when"`},
		{"wildcard without a match", "nosuch-*", "no open index matches"},
		{"unknown index", "nosuch", "no open index matches"},
		{"query without a match", "fluentbit-* tag:nosuch", "nothing found"},
	} {
		t.Run(c.name, func(t *testing.T) { checkFetchFails(t, fetch(t, strings.Fields(c.args)...), c.want) })
	}
	if open := server.do(t, "GET", "_search/point_in_time/_all", ""); strings.Contains(open, "pit_id") {
		t.Errorf("points in time were left open: %s", open)
	}
}

// checkAllLines checks that a file has each line once, in order. A line without a timestamp may have the store's in front.
func checkAllLines(t *testing.T, path string, want []logLine) {
	t.Helper()
	text, err := os.ReadFile(path)
	Must(t, err)
	got := strings.Split(strings.TrimSuffix(string(text), "\n"), "\n")
	if len(got) != len(want) {
		t.Fatalf("%s has %d lines, want %d", path, len(got), len(want))
	}
	for i := range got {
		if !strings.HasSuffix(got[i], want[i].text) {
			t.Fatalf("%s:%d is %q, want %q", path, i+1, got[i], want[i].text)
		}
	}
}

// openSearch is the URL of a running server.
type openSearch string

func startOpenSearch(t *testing.T) openSearch {
	installed := Conda(t, "opensearch=3.5.0")

	// OpenSearch does not run as root, and another user cannot read root's cache. It runs from a copy.
	dir, err := os.MkdirTemp("", "raftdiag-opensearch-")
	Must(t, err)
	t.Cleanup(func() { os.RemoveAll(dir) })
	prefix, state := filepath.Join(dir, "env"), filepath.Join(dir, "state")
	if exec.Command("cp", "-al", installed, prefix).Run() != nil { // hard links need one file system
		Must(t, os.RemoveAll(prefix))
		Run(t, exec.Command("cp", "-a", installed, prefix))
	}
	home := filepath.Join(prefix, "libexec", "opensearch")
	Must(t, os.MkdirAll(filepath.Join(home, "plugins"), 0o755))
	Must(t, os.MkdirAll(filepath.Join(state, "logs"), 0o755))
	Must(t, os.CopyFS(filepath.Join(state, "config"), os.DirFS(filepath.Join(home, "config"))))
	// The packaged options write the garbage collector's log into the installation.
	options := "-Xms512m\n-Xmx512m\n-XX:+UseSerialGC\n-XX:TieredStopAtLevel=1\n-Xlog:disable\n"
	stock, err := os.ReadFile(filepath.Join(state, "config", "jvm.options"))
	Must(t, err)
	for line := range strings.Lines(string(stock)) {
		if !strings.Contains(line, "-Xm") && !strings.Contains(line, "-Xlog") && !strings.Contains(line, "G1") {
			options += line
		}
	}
	Must(t, os.WriteFile(filepath.Join(state, "config", "jvm.options"), []byte(options), 0o644))

	ports := FreePorts(t, 2)
	cmd := exec.Command(filepath.Join(home, "bin", "opensearch"), "-Ediscovery.type=single-node", "-Enetwork.host=127.0.0.1",
		"-Ehttp.port="+ports[0], "-Etransport.port="+ports[1], "-Epath.data="+filepath.Join(state, "data"),
		"-Epath.logs="+filepath.Join(state, "logs"), "-Ecluster.routing.allocation.disk.threshold_enabled=false")
	cmd.Dir = state
	cmd.Env = []string{"PATH=/usr/bin:/bin", "OPENSEARCH_JAVA_HOME=" + filepath.Join(prefix, "lib", "jvm"),
		"OPENSEARCH_PATH_CONF=" + filepath.Join(state, "config"), "OPENSEARCH_TMPDIR=" + state}
	if os.Geteuid() == 0 {
		const nobody = 65534
		Must(t, os.Chmod(dir, 0o755))
		Run(t, exec.Command("chown", "-R", fmt.Sprint(nobody), state))
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
	}
	server := openSearch("http://127.0.0.1:" + ports[0])
	Start(t, "OpenSearch", cmd).Await(t, "a green cluster", 6*time.Minute, func() error {
		_, err := httpRequest("GET", string(server)+"/_cluster/health?wait_for_status=green&timeout=1s", "")
		return err
	})
	return server
}

func (s openSearch) do(t *testing.T, method, path, body string) string {
	t.Helper()
	text, err := httpRequest(method, string(s)+"/"+path, body)
	Must(t, err)
	return text
}

func (s openSearch) createIndex(t *testing.T, name string, shards int) {
	t.Helper()
	settings := jsonObject{"number_of_shards": shards, "number_of_replicas": 0}
	s.do(t, "PUT", name+"?wait_for_active_shards=all", jsonLine(t, jsonObject{"settings": settings}))
	s.do(t, "GET", "_cluster/health/"+name+"?wait_for_status=green&timeout=2m", "")
}

// load stores all recordings in the index SHAPE-1, with each recording's name in the field tag.
func (s openSearch) load(t *testing.T, shape indexShape, recordings []recording) {
	t.Helper()
	var bulk strings.Builder
	for _, r := range recordings {
		for _, log := range r.logs {
			for _, line := range log.lines {
				doc := shape.document(log.node, line)
				doc["@timestamp"], doc["tag"] = line.time.Format("2006-01-02T15:04:05.000Z"), r.name
				bulk.WriteString(`{"index":{}}` + "\n" + jsonLine(t, doc))
			}
		}
	}
	s.createIndex(t, shape.name+"-1", shape.shards)
	result := s.do(t, "POST", shape.name+"-1/_bulk?refresh=true&filter_path=errors,items.*.error", bulk.String())
	if !strings.Contains(result, `"errors":false`) {
		t.Fatalf("load %s: %.1000s", shape.name, result)
	}
}
