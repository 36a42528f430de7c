package integration

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

// flakyRaftdiag stands in for the binary. It records each call, and is killed after the first scan and the first judge
// have written their output, so that Spark retries tasks whose files already exist.
const flakyRaftdiag = `#!/bin/sh
echo "$0 $1 $2" >>'%[1]s/calls'
'%[2]s' "$@" || exit
if [ "$1" != merge ] && [ "$2" != --list ] && mkdir "%[1]s/killed-$1" 2>/dev/null; then kill -KILL $$; fi
`

func TestSpark(t *testing.T) {
	raftdiag := Binary(t, "raftdiag")
	cluster := startSpark(t)

	t.Run("retried tasks and empty partitions", func(t *testing.T) {
		state := t.TempDir()
		flaky := filepath.Join(state, "flaky-raftdiag")
		Must(t, os.WriteFile(flaky, fmt.Appendf(nil, flakyRaftdiag, state, raftdiag), 0o755))
		// Three logs and two Raft groups leave most of the six tasks of each step empty.
		cluster.checkSameReport(t, []string{"--raftdiag", flaky, "--parts", "6"}, "--complete", "fixtures/one-group-of-two-stuck/node*")

		calls, err := os.ReadFile(filepath.Join(state, "calls"))
		Must(t, err)
		for call, want := range map[string]int{" scan --jobs": 3 + 1, " judge ": 6 + 1} {
			if got := strings.Count(string(calls), call); got != want {
				t.Errorf("%d calls of%s, want %d with one retry:\n%s", got, call, want, calls)
			}
		}
		for _, worker := range cluster.workerDirs {
			if !strings.Contains(string(calls), worker) {
				t.Errorf("no task ran in %s:\n%s", worker, calls)
			}
		}
	})

	t.Run("rotated files and uploaded pieces", func(t *testing.T) {
		pieces := t.TempDir()
		shape := bucketShape{"", 3, true, fluentBitKey, fluentBitRecord}
		for key, content := range shape.objects(t, readRecording(t, "vault-slow-disk")) {
			Must(t, os.MkdirAll(filepath.Dir(filepath.Join(pieces, key)), 0o755))
			Must(t, os.WriteFile(filepath.Join(pieces, key), content, 0o644))
		}
		cluster.checkSameReport(t, []string{"--raftdiag", raftdiag, "--parts", "4"}, pieces, "fixtures/real/aged/consul-follower-killed-aged")
	})

	t.Run("a failed job has no verdict", func(t *testing.T) {
		broken := filepath.Join(t.TempDir(), "format.yaml")
		Must(t, os.WriteFile(broken, []byte("rules: ["), 0o644))
		r := cluster.submit(t, "--raftdiag", raftdiag, "--parts", "1", "--format-file", broken, "fixtures/all-well")
		if r.Code != 70 || !strings.Contains(r.Stdout+r.Stderr, "raftdiag scan exited with") {
			t.Errorf("exit code %d, want 70 and scan's error:\n%s%s", r.Code, tail(r.Stdout), tail(r.Stderr))
		}
	})
}

// A sparkCluster is a running standalone master with two workers.
type sparkCluster struct {
	home, master string
	env          []string
	workerDirs   []string
}

func startSpark(t *testing.T) *sparkCluster {
	prefix := Conda(t, "pyspark=4.1.2", "openjdk=17", "python=3.12")
	dir, ports := t.TempDir(), FreePorts(t, 4)
	c := &sparkCluster{home: filepath.Join(prefix, "lib", "python3.12", "site-packages", "pyspark"), master: "spark://127.0.0.1:" + ports[0]}
	c.env = []string{
		"PATH=" + filepath.Join(prefix, "bin") + ":/usr/bin:/bin", "HOME=" + dir, "JAVA_HOME=" + filepath.Join(prefix, "lib", "jvm"),
		"SPARK_HOME=" + c.home, "SPARK_LOCAL_IP=127.0.0.1", "SPARK_LOCAL_HOSTNAME=127.0.0.1", "SPARK_LOCAL_DIRS=" + dir,
		"SPARK_MASTER_OPTS=-Dspark.master.rest.enabled=false", "PYSPARK_PYTHON=" + filepath.Join(prefix, "bin", "python"),
		"JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=" + dir, // short-lived JVMs start faster without the second compiler
	}
	master := Start(t, "the Spark master", c.command("spark-class", "org.apache.spark.deploy.master.Master",
		"--host", "127.0.0.1", "--port", ports[0], "--webui-port", ports[1]))
	awaitWorkers := func(p *Process, n int) {
		p.Await(t, fmt.Sprintf("a master with %d workers", n), 5*time.Minute, func() error {
			var state struct{ AliveWorkers int }
			text, err := httpRequest("GET", "http://127.0.0.1:"+ports[1]+"/json/", "")
			if err == nil {
				err = json.Unmarshal([]byte(text), &state)
			}
			if err == nil && state.AliveWorkers < n {
				err = fmt.Errorf("it has %d", state.AliveWorkers)
			}
			return err
		})
	}
	awaitWorkers(master, 0)
	var worker *Process
	for i, port := range ports[2:] {
		c.workerDirs = append(c.workerDirs, filepath.Join(dir, fmt.Sprint("worker", i)))
		cmd := c.command("spark-class", "org.apache.spark.deploy.worker.Worker", c.master,
			"--host", "127.0.0.1", "--webui-port", port, "--cores", "1", "--memory", "1g", "--work-dir", c.workerDirs[i])
		worker = Start(t, fmt.Sprint("Spark worker ", i), cmd)
	}
	awaitWorkers(worker, 2)
	return c
}

func (c *sparkCluster) command(program string, args ...string) *exec.Cmd {
	cmd := exec.Command(filepath.Join(c.home, "bin", program), args...)
	cmd.Env = c.env
	return cmd
}

// submit runs the job in the repository's root, once both workers have an executor.
func (c *sparkCluster) submit(t *testing.T, args ...string) Result {
	t.Helper()
	shared := t.TempDir()
	cmd := c.command("spark-submit", slices.Concat([]string{"--master", c.master, "--total-executor-cores", "2",
		"--conf", "spark.ui.enabled=false", "--conf", "spark.scheduler.minRegisteredResourcesRatio=1",
		"--conf", "spark.scheduler.maxRegisteredResourcesWaitingTime=5m", "scale/raftdiag_spark.py", "--shared", shared}, args)...)
	cmd.Dir = "../../.."
	r := Exec(t, cmd)
	if left, err := os.ReadDir(shared); err != nil || len(left) > 0 {
		t.Errorf("left in the shared directory: %v, %v", left, err)
	}
	return r
}

// checkSameReport compares the job's JSON report and exit code with those of analyze. Both get args.
func (c *sparkCluster) checkSameReport(t *testing.T, jobFlags []string, args ...string) {
	t.Helper()
	analyze := exec.Command(Binary(t, "raftdiag"), slices.Concat([]string{"analyze", "-o", "json"}, args)...)
	analyze.Dir = "../../.."
	want := Exec(t, analyze)
	if !json.Valid([]byte(want.Stdout)) {
		t.Fatalf("analyze wrote no report:\n%s", want.Stderr)
	}
	file := filepath.Join(t.TempDir(), "report.json")
	r := c.submit(t, slices.Concat(jobFlags, args, []string{"--", "-o", "json=" + file})...)
	got, err := os.ReadFile(file)
	if r.Code != want.Code || err != nil {
		t.Fatalf("exit code %d, want %d; read the report: %v\n%s%s", r.Code, want.Code, err, tail(r.Stdout), tail(r.Stderr))
	}
	if string(got) != want.Stdout {
		at := 0
		for at < min(len(got), len(want.Stdout)) && got[at] == want.Stdout[at] {
			at++
		}
		from := max(0, at-200)
		t.Errorf("the reports differ at byte %d:\nSpark:   %.500s\nanalyze: %.500s", at, got[from:], want.Stdout[from:])
	}
}
