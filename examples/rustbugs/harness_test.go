//go:build cargo && unix

package rustbugs

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
)

const raftrs, openraft = "raftrscounter", "openraftcounter"

const hangTime = 3 * time.Minute

var target, raftdiag string

func TestMain(m *testing.M) {
	target, _ = filepath.Abs(cmp.Or(os.Getenv("CARGO_TARGET_DIR"), "../../bin/cargo"))
	os.Setenv("CARGO_TARGET_DIR", target)
	os.Setenv("RUST_BACKTRACE", "0")
	os.Unsetenv("RUST_LOG")
	if raftdiag = os.Getenv("RAFTDIAG"); raftdiag == "" {
		raftdiag = filepath.Join(target, "tmp", "raftdiag")
		if out, err := exec.Command("go", "build", "-C", "../..", "-o", raftdiag, "./cmd/raftdiag").CombinedOutput(); err != nil {
			log.Fatalf("build raftdiag: %v\n%s", err, out)
		}
	}
	m.Run()
}

// build runs a command in the folder of each server.
func build(t *testing.T, args ...string) {
	for _, server := range []string{raftrs, openraft} {
		cmd := exec.Command(args[0], args[1:]...)
		cmd.Dir = "../" + server
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("build %s: %v\n%s", server, err, out)
		}
	}
}

// command returns a command that is stopped if it hangs or outlives the test.
func command(t *testing.T, server string, args ...string) *exec.Cmd {
	ctx, cancel := context.WithTimeout(t.Context(), hangTime)
	cmd := exec.CommandContext(ctx, args[0], args[1:]...)
	cmd.Dir, cmd.WaitDelay = "../"+server, 10*time.Second
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	t.Cleanup(func() {
		cancel()
		_ = cmd.Wait() // the test has checked the result if it matters
	})
	return cmd
}

var portsTried atomic.Int32

// nodeArgs returns the command line of a new cluster's nodes, without -id.
func nodeArgs(t *testing.T, server, flags string) []string {
	// Outgoing connections use higher ports, so they cannot take one between this check and the node's start.
	const first, count = 20000, 10000
	var peers []string
	for range 100 {
		address := fmt.Sprint("127.0.0.1:", first+(os.Getpid()*100+int(portsTried.Add(1)))%count)
		if isFree(address) {
			peers = append(peers, address)
		}
		if len(peers) == 3 {
			return append([]string{filepath.Join(target, "debug", server), "-peers", strings.Join(peers, ",")}, strings.Fields(flags)...)
		}
	}
	t.Fatal("found no free ports on 127.0.0.1")
	return nil
}

func isFree(address string) bool {
	// A process that another test forks now would hold the sockets until its exec.
	starting.Lock()
	defer starting.Unlock()
	tcp, err := net.Listen("tcp", address)
	if err != nil {
		return false
	}
	defer tcp.Close()
	udp, err := net.ListenPacket("udp", address)
	return err == nil && udp.Close() == nil
}

var starting sync.Mutex

func start(t *testing.T, cmd *exec.Cmd, output io.Writer) {
	starting.Lock()
	defer starting.Unlock()
	cmd.Stdout, cmd.Stderr = output, output
	check(t, cmd.Start())
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A milestone is reached when count lines have contained text.
type milestone struct {
	count int
	text  string
}

// A cluster is three processes that append to one file. With a pipe, a slow reader would pause them.
type cluster struct {
	nodes  []*exec.Cmd
	output *bufio.Reader
}

// startCluster starts the nodes. Their output is copied to out as it is read.
func startCluster(t *testing.T, server, flags string, out io.Writer) *cluster {
	w, err := os.OpenFile(filepath.Join(t.ArtifactDir(), "cluster.log"), os.O_CREATE|os.O_TRUNC|os.O_WRONLY|os.O_APPEND, 0o666)
	check(t, err)
	defer w.Close()
	r, err := os.Open(w.Name())
	check(t, err)
	t.Cleanup(func() { r.Close() })
	c, args := &cluster{output: bufio.NewReaderSize(io.TeeReader(r, out), 1<<20)}, nodeArgs(t, server, flags)
	for _, id := range []string{"1", "2", "3"} {
		node := command(t, server, append(args, "-id", id)...)
		start(t, node, w)
		c.nodes = append(c.nodes, node)
	}
	return c
}

// await reads the output up to a milestone.
func (c *cluster) await(m milestone) error {
	deadline, line := time.Now().Add(hangTime/2), ""
	for seen := 0; seen < m.count; {
		part, err := c.output.ReadString('\n')
		switch line += part; {
		case err == nil:
			seen, line = seen+min(strings.Count(line, m.text), 1), ""
		case err == io.EOF && time.Now().Before(deadline):
			time.Sleep(200 * time.Millisecond)
		default:
			return fmt.Errorf("read %d of %d lines with %q: %w", seen, m.count, m.text, err)
		}
	}
	return nil
}

// stop sends SIGTERM and reads the rest of the output. It returns an error unless all nodes exit with 0.
func (c *cluster) stop() (err error) {
	for _, node := range c.nodes {
		_ = node.Process.Signal(syscall.SIGTERM) // it may have been killed
	}
	for _, node := range c.nodes {
		err = errors.Join(err, node.Wait())
	}
	_, readErr := io.Copy(io.Discard, c.output)
	return errors.Join(err, readErr)
}

var attempts = flag.Int("attempts", 1, "tries for each run; an overloaded machine causes real incidents in a correct cluster")

// try runs a parallel subtest.
func try(t *testing.T, name string, run func(*testing.T) error) {
	t.Run(name, func(t *testing.T) {
		t.Parallel()
		err := run(t)
		for i := 1; err != nil && i < *attempts; i++ {
			fmt.Printf("%s: trying again: %v\n", t.Name(), err)
			err = run(t)
		}
		check(t, err)
	})
}

// expect waits for raftdiag, and checks its output, joined into one line that ends with the exit code.
// patterns are regular expressions, separated by "; ". One that starts with "!" must not match.
func expect(t *testing.T, cmd *exec.Cmd, output fmt.Stringer, patterns string) (err error) {
	t.Helper()
	_ = cmd.Wait() // the patterns check the exit code
	text := fmt.Sprint(output, "exit ", cmd.ProcessState.ExitCode())
	screen := text[max(0, len(text)-3000):]
	text = strings.Join(strings.Fields(text), " ")
	for want := range strings.SplitSeq(patterns, "; ") {
		if pattern, isAbsent := strings.CutPrefix(want, "!"); regexp.MustCompile(pattern).MatchString(text) == isAbsent {
			err = errors.Join(err, fmt.Errorf("want %s", want))
		}
	}
	if err != nil {
		return fmt.Errorf("%w in:\n%s", err, screen)
	}
	t.Log("\n" + screen)
	return nil
}
