package disk

import (
	"bufio"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

const roleVariable = "DISK_TEST_ROLE"

func TestMain(m *testing.M) {
	if code, isTool := RunTool(os.Args, os.Stderr); isTool {
		os.Exit(code)
	}

	role := os.Getenv(roleVariable)
	if role == "" {
		os.Exit(m.Run())
	}

	dir := os.Args[1]
	check(os.Chdir(dir))
	switch role {
	case "runner":
		runForever(dir)
	case "sync runner":
		runSyncForever(dir)
	case "sync forever":
		syncForever()
	case "syncer":
		unix.Sync()
		os.Exit(0)
	case "writer":
		writeFiles()
	case "model":
		changeFiles()
	case "sparse":
		changeSparseFiles()
	case "around":
		writeAround(syncCases[os.Args[2]].call)
	}

	fmt.Println("written")
	time.Sleep(time.Hour)
}

// asRole returns a command that runs this program in a role and a folder, which is the first of args.
func asRole(role string, args ...string) *exec.Cmd {
	cmd := exec.Command(must(os.Executable()), args...)
	cmd.Env, cmd.Stderr = append(os.Environ(), roleVariable+"="+role), os.Stderr
	return cmd
}

// startRole returns once a role has made its changes on a mount. cut cuts its power.
func startRole(t *testing.T, dir, role string, args ...string) (cut func() Loss) {
	m, err := findMounter()
	if err != nil {
		t.Skip(err)
	}

	cmd := asRole(role, append([]string{dir}, args...)...)
	output := must(cmd.StdoutPipe())
	d := must(m.Start(cmd, dir, (*exec.Cmd).Start))
	t.Cleanup(func() { _ = cmd.Process.Kill() })
	if line, _ := bufio.NewReader(output).ReadString('\n'); line != "written\n" {
		t.Fatalf("got %q", line)
	}

	return func() Loss {
		check(cmd.Process.Kill())
		d.Cut()
		_ = cmd.Wait() // it reports the signal
		return must(d.Undo())
	}
}

func cutPower(t *testing.T, dir, role string, args ...string) Loss {
	return startRole(t, dir, role, args...)()
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

// writeFiles changes files that have the content old.
func writeFiles() {
	write := func(name string, flags int) *os.File {
		f := must(os.OpenFile(name, os.O_RDWR|os.O_CREATE|flags, 0o600))
		must(f.WriteString("new"))
		return f
	}
	mapped := func(name string) []byte {
		f := must(os.OpenFile(name, os.O_RDWR, 0))
		page := must(unix.Mmap(int(f.Fd()), 0, len("old"), unix.PROT_WRITE, unix.MAP_SHARED))
		copy(page, "new")
		return page
	}

	write("overwritten", 0)
	write("appended", os.O_APPEND)
	write("truncated", os.O_TRUNC)
	write("created", 0)
	write("dsync", unix.O_DSYNC)
	check(unix.Fdatasync(int(write("fdatasync", 0).Fd())))
	mapped("mapped")
	check(unix.Msync(mapped("msync"), unix.MS_SYNC))
	check(os.Truncate("shortened", 1))
	must(io.Copy(must(os.Create("copied")), must(os.Open("dsync"))))

	synced := write("fsync", os.O_APPEND)
	check(synced.Sync())
	must(synced.WriteString("later"))

	write("temporary", 0)
	check(os.Rename("temporary", "renamed"))
	write("deleted", 0)
	check(os.Remove("deleted"))
}

func findMounter() (*Mounter, error) {
	return FindMounter(func(cmd *exec.Cmd) (func(), error) { return func() { _ = cmd.Wait() }, cmd.Start() }, time.Minute)
}

func TestUndo(t *testing.T) {
	dir := t.TempDir()
	want := map[string]string{"overwritten": "old", "appended": "old", "truncated": "old", "dsync": "new", "fdatasync": "new",
		"mapped": "old", "msync": "new", "shortened": "old", "fsync": "oldnew"}
	for name := range want {
		check(os.WriteFile(filepath.Join(dir, name), []byte("old"), 0o600))
	}
	want["created"], want["renamed"], want["copied"] = "", "", ""

	loss, got := cutPower(t, dir, "writer"), map[string]string{}
	for _, entry := range must(os.ReadDir(dir)) {
		got[entry.Name()] = string(must(os.ReadFile(filepath.Join(dir, entry.Name()))))
	}
	if !maps.Equal(got, want) {
		t.Errorf("got\n%v, want\n%v", got, want)
	}

	said := fmt.Sprint(loss)
	if !strings.Contains(said, "{fsync 1 true}") || !strings.Contains(said, "{renamed 1 false}") || strings.Contains(said, "deleted") {
		t.Errorf("got %s", said)
	}
}

// The test keeps its own user, under an ID that has no privileges.
func TestUndoWithoutRoot(t *testing.T) {
	if _, err := findMounter(); err != nil || os.Geteuid() != 0 {
		t.Skip("TestUndo shows it, or FUSE is unavailable: ", err)
	}

	const user = 1000
	cmd := exec.Command(must(os.Executable()), "-test.v", "-test.run=^Test(Undo|Syncs)$")
	cmd.SysProcAttr = &syscall.SysProcAttr{Cloneflags: unix.CLONE_NEWUSER,
		UidMappings: []syscall.SysProcIDMap{{ContainerID: user, Size: 1}},
		GidMappings: []syscall.SysProcIDMap{{ContainerID: user, HostID: os.Getegid(), Size: 1}}}

	output, err := cmd.CombinedOutput()
	if cmd.Process == nil || strings.Contains(string(output), " cannot be ") {
		t.Skipf("%v: %s", err, output)
	}
	if err != nil || !strings.Contains(string(output), "--- PASS") {
		t.Errorf("%v: %s", err, output)
	}
}

// runForever starts a command that writes to its mount until that fails.
func runForever(dir string) {
	cmd := exec.Command("/bin/sh", "-c", `exec 4>"$0/log"; echo $$; while echo line >&4; do :; done 2>&-`, dir)
	cmd.Stdout = os.Stdout
	must(must(findMounter()).Start(cmd, dir, (*exec.Cmd).Start))
	time.Sleep(time.Hour)
}

func TestKilledRunnerLeavesNothing(t *testing.T) {
	if _, err := findMounter(); err != nil {
		t.Skip(err)
	}

	dir := t.TempDir()
	runner := asRole("runner", dir)
	output := must(runner.StdoutPipe())
	check(runner.Start())
	defer runner.Wait()
	defer runner.Process.Kill()

	lines := bufio.NewReader(output)
	pid := must(strconv.Atoi(strings.TrimSpace(must(lines.ReadString('\n')))))
	if mounts := string(must(os.ReadFile(fmt.Sprint("/proc/", pid, "/mounts")))); !strings.Contains(mounts, dir) {
		t.Errorf("the command has no mount:\n%s", mounts)
	}
	if mounts := string(must(os.ReadFile("/proc/self/mounts"))); strings.Contains(mounts, dir) {
		t.Errorf("the mount has left its namespace:\n%s", mounts)
	}

	// The output ends only once the command has exited.
	check(runner.Process.Kill())
	check(output.(*os.File).SetReadDeadline(time.Now().Add(time.Minute)))
	if _, err := io.ReadAll(lines); err != nil {
		t.Errorf("the command is stuck: %v", err)
	}
}

func TestMemoryIsBounded(t *testing.T) {
	path := filepath.Join(t.TempDir(), "file")
	check(os.WriteFile(path, []byte(strings.Repeat("x", 3*pageBytes)), 0o600))

	room := 2 * pageBytes
	f := &file{File: must(os.Open(path)), room: &room, pages: map[int64][]byte{}}
	defer f.Close()
	if !f.keepPages(1, pageBytes+1) || f.keepPages(0, 3*pageBytes) {
		t.Errorf("got %d pages, with room for 2", len(f.pages))
	}
	if f.forget(); room != 2*pageBytes {
		t.Errorf("a sync has left %d bytes", room)
	}
}
