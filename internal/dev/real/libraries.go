package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
)

// libraryScenarios returns the basic scenarios for a library: a start, a rolling restart, a failover, one down and two down.
func libraryScenarios(system, version string) []*Scenario {
	list := someOf(serverScenarios(system, version, "node%d"), version,
		"healthy-plain", "healthy-rolling-restart", "leader-killed", "follower-killed", "two-killed")
	for _, s := range list {
		s.Options = Options{Rate: 2}
		if s.Heal != nil {
			s.Heal = steps(s.Heal, again(awaitServing))
		}
		if s.Variant == "rolling-restart" {
			s.Break = func(r *Run) (err error) {
				for i := 0; i < len(r.Nodes) && err == nil; i++ {
					err = cmp.Or(r.restart(i, syscall.SIGTERM, sec), awaitServing(r, i))
					r.sleep(20 * sec)
				}
				return err
			}
		}
	}
	return list
}

// awaitServing waits until node i accepts clients, which can take a JVM half a minute on a busy machine.
func awaitServing(r *Run, i int) error {
	for ; r.ctx.Err() == nil; r.sleep(sec) {
		if conn, err := r.dial(r.ctx, i, r.Nodes[i].Client); err == nil {
			return conn.Close()
		}
	}
	return r.ctx.Err()
}

// A counter is a minimal server of ours on a library. Its source is in _nodes, which the go command skips, so that this
// module does not depend on the library. /put increments the counter, and /status reports whether the node leads.
type counter struct {
	server
	version   string
	args      []string // before those of the node
	classPath string
}

// Build compiles the server in a cached copy of its source.
func (s *counter) Build(ctx context.Context) error {
	building.Lock()
	defer building.Unlock()
	cache, err := cacheDir()
	source, err2 := sourceDir(ctx)
	if err := cmp.Or(err, err2); err != nil {
		return err
	}
	dir := filepath.Join(cache, s.program+"-"+s.version)
	s.binary = filepath.Join(dir, "counter")
	built := s.binary
	steps := []string{"go mod init counter", "go get github.com/lni/dragonboat/v3@v" + s.version, "go build -mod=mod -trimpath"}
	if s.program == "jraft" {
		built = filepath.Join(dir, "Counter.class")
		steps = []string{"mvn -q dependency:copy-dependencies -DoutputDirectory=lib -Djraft=" + s.version, "javac -cp lib/* Counter.java"}
		s.binary, s.args = "java", []string{"-Xmx128m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dlogging.path=.",
			"-Djava.io.tmpdir=.", "--add-opens=java.base/java.util=ALL-UNNAMED", "--add-opens=java.base/java.lang=ALL-UNNAMED",
			"-Dorg.slf4j.simpleLogger.showDateTime=true", "-Dorg.slf4j.simpleLogger.dateTimeFormat=yyyy-MM-dd HH:mm:ss,SSS", "Counter"}
		s.classPath = dir + ":" + dir + "/lib/*"
	}
	if _, err := os.Stat(built); err == nil {
		return nil
	}
	if err := cmp.Or(os.RemoveAll(dir), os.CopyFS(dir, os.DirFS(filepath.Join(source, "_nodes", s.program)))); err != nil {
		return err
	}
	for _, step := range steps {
		words := strings.Fields(step)
		cmd := exec.CommandContext(ctx, words[0], words[1:]...)
		cmd.Dir = dir
		if out, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("%s: %w: %s", step, err, out)
		}
	}
	return nil
}

func (s *counter) Prepare(c *Cluster) error {
	for _, n := range c.Nodes {
		n.Env = append(n.Env, "CLASSPATH="+s.classPath)
	}
	return nil
}

func (s *counter) Command(c *Cluster, i int) (string, []string) {
	n := c.Nodes[i]
	var all []string
	for _, m := range c.Nodes {
		all = append(all, m.Peer)
	}
	return s.binary, append(s.args, n.Dir, n.Client, n.Peer, strings.Join(all, ","))
}

// Write sends SOFAJRaft's writes to the leader, because its followers do not forward them.
func (s *counter) Write(ctx context.Context, c *Cluster, i int, _ string, _ []byte) error {
	if s.program == "jraft" && c.running(i) {
		if leader := s.Leader(ctx, c); leader >= 0 {
			i = leader
		}
	}
	return s.call(ctx, c, i, "POST", "/put", nil, nil)
}

func (s *counter) Leader(ctx context.Context, c *Cluster) int {
	for i := range c.Nodes {
		if leads := false; s.call(ctx, c, i, "GET", "/status", nil, &leads) == nil && leads {
			return i
		}
	}
	return -1
}

// dqlite is dqlite-demo, from Debian's go-dqlite.
type dqlite struct{ server }

// Prepare turns on the Raft library's trace. Without it, dqlite logs neither elections nor leaders.
func (d *dqlite) Prepare(c *Cluster) error {
	for _, n := range c.Nodes {
		n.Env = append(n.Env, "LIBRAFT_TRACE=1")
	}
	return nil
}

func (d *dqlite) Command(c *Cluster, i int) (string, []string) {
	n := c.Nodes[i]
	args := []string{"--verbose", "--api", n.Client, "--db", n.Peer, "--dir", n.Dir}
	if i > 0 {
		args = append(args, "--join", c.Nodes[0].Peer)
	}
	return d.binary, args
}

// ask runs a statement in dqlite's shell on node i.
func (d *dqlite) ask(ctx context.Context, c *Cluster, i int, statement string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()
	out, err := exec.CommandContext(ctx, "dqlite", "-s", c.Nodes[i].Peer, "demo", statement).Output()
	return string(out), err
}

// Write uses the shell, because the demo's HTTP API responds with 200 to a failed write too.
func (d *dqlite) Write(ctx context.Context, c *Cluster, i int, key string, value []byte) error {
	_, err := d.ask(ctx, c, i, fmt.Sprintf("INSERT OR REPLACE INTO model(key, value) VALUES('%s', '%s')", key, value))
	return err
}

func (d *dqlite) Leader(ctx context.Context, c *Cluster) int {
	members, _ := d.ask(ctx, c, 0, ".cluster") // without a response, there is no leader to report
	leader, _ := d.ask(ctx, c, 0, ".leader")
	var peers []peer
	for _, n := range c.Nodes {
		peers = append(peers, peer{n.Peer, strings.Contains(leader, n.Peer), strings.Contains(members, n.Peer+"|voter")})
	}
	return d.leaderOf(c, peers)
}
