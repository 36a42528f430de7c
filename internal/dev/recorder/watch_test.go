//go:build long && linux

package recorder

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
)

// TestWatch follows three processes of testdata/member until their rings have wrapped, and then stages a fault.
func TestWatch(t *testing.T) {
	b := server{raftdiag: findRaftdiag(t), source: t.TempDir(), binary: filepath.Join(t.TempDir(), "member")}.trial(t)
	b.check(cmp.Or(
		os.CopyFS(b.source, os.DirFS("testdata/member")),
		os.WriteFile(filepath.Join(b.source, "go.mod"), []byte("module member\ngo 1.19\nrequire go.etcd.io/raft/v3 v3.6.0"), 0o666)))
	b.expect(b.shell(`go list -mod=mod -deps >/dev/null && raftdiag run --trace -- go build -o "$server"`), built)

	manyWraps := 10
	if testing.Short() {
		manyWraps = 2
	}

	// They mostly wait, so all run at once, whatever the number of CPUs.
	var all sync.WaitGroup
	for _, f := range []stagedFault{
		{"H1", manyWraps, "H1 no broadcast", `At main.go:\d+, in send`},
		{"H2", 1, "H2 no response", `At main.go:\d+, in send`},
		{"H3", 1, "H3 no delivery", `At main.go:\d+, in receive`},
		{"kill", 1, "H4 no quorum", "!main.go"},
	} {
		all.Go(func() { t.Run(f.name, func(t *testing.T) { f.test(b.trial(t)) }) })
	}
	all.Wait()
}

type stagedFault struct {
	name        string
	wraps       int    // of each ring before it
	says, place string // patterns of the alert
}

func (f stagedFault) test(t *trial) {
	var hosts []*trial
	var members []*child
	var folders, addresses []string
	for id := 1; id <= 3; id++ {
		host := t.trial(t.T)
		member := host.start(t.binary, strconv.Itoa(id))
		hosts, members = append(hosts, host), append(members, member)
		folders, addresses = append(folders, host.dir), append(addresses, member.nextLine())
	}
	tell := func(words ...string) {
		for _, member := range members {
			fmt.Fprintln(member.in, strings.Join(words, " "))
		}
	}

	// The folders are still empty.
	watch := t.start(t.raftdiag, append([]string{"watch", "-q"}, folders...)...)
	tell(addresses...)
	for _, host := range hosts {
		host.await(func() bool { return host.newest() > f.wraps*ringSize+1 })
	}

	tell(f.name)
	if f.name == "kill" {
		members[1].kill()
		members[2].kill()
	}

	// The first line also shows that the healthy run had none. It may leave the hypothesis or the source line open.
	want := f.says
	if strings.HasPrefix(f.name, "H") {
		want += ".*: continue // " + f.name
	}
	alert := ""
	for isFinal := regexp.MustCompile(want); !isFinal.MatchString(alert); {
		alert = watch.nextLine()
		t.expect(alert, "DOWN +(begins|cause): [^:]*"+strings.Fields(f.says)[0])
	}
	t.expect(alert, f.place)

	for _, member := range members {
		member.kill()
	}
	for i, host := range hosts {
		host.moveToOtherHost(time.Duration(i-1) * 2 * time.Second)
	}

	t.source = t.TempDir()
	copies := t.start(t.raftdiag, append([]string{"watch", "-q", "-o", "json"}, folders...)...)
	summary, _, _ := strings.Cut(copies.nextLine(), `"answer"`)
	t.expect(summary, `"state":"down"; !continue; `+f.says+"; "+f.place)
}

// A child is a process that ends with its test.
type child struct {
	in   io.Writer
	out  *bufio.Reader
	kill func()
}

func (t *trial) start(program string, args ...string) *child {
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Dir, cmd.Env, cmd.Stderr = t.source, t.env, os.Stderr
	in, inErr := cmd.StdinPipe()
	out, outErr := cmd.StdoutPipe()
	kill := func() {
		cancel()
		_ = cmd.Wait() // it reports the kill
	}
	t.Cleanup(kill)
	t.check(cmp.Or(inErr, outErr, cmd.Start()))
	return &child{in, bufio.NewReader(out), kill}
}

// nextLine returns "" if the process has ended.
func (c *child) nextLine() string {
	line, _ := c.out.ReadString('\n')
	return line
}

var hostField = regexp.MustCompile(`"(time|started|pid)":"?[\dTZ:.-]+"?`)

// moveToOtherHost rewrites a recording as that of a container whose clock is ahead. All hosts then have the same PID and file names.
func (t *trial) moveToOtherHost(ahead time.Duration) {
	numbers := t.numbers()
	for i, path := range t.files() {
		text := t.read(path)
		text = hostField.ReplaceAllStringFunc(text[:strings.LastIndexByte(text, '\n')+1], func(field string) string {
			switch key, value, _ := strings.Cut(field, ":"); key {
			case `"time"`:
				at, err := time.Parse(`"`+time.RFC3339Nano+`"`, value)
				t.check(err)
				return fmt.Sprintf("%s:%q", key, at.Add(ahead).Format(time.RFC3339Nano))
			case `"started"`:
				at, err := strconv.ParseInt(value, 10, 64)
				t.check(err)
				return fmt.Sprintf("%s:%d", key, at+int64(ahead))
			}
			return `"pid":1`
		})

		name := fmt.Sprintf("calls-raft-1-1-1-%010d.jsonl", numbers[i])
		t.check(cmp.Or(os.Remove(path), os.WriteFile(filepath.Join(t.dir, name), []byte(text), 0o600)))
	}
}
