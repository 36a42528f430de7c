package disk

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

func syncfs(path string) { check(unix.Syncfs(int(must(os.Open(path)).Fd()))) }

// syncCases are what a node does between two rounds of writes.
var syncCases = map[string]struct {
	call      func()
	isDurable bool
}{
	"sync":             {unix.Sync, true},
	"syncfs":           {func() { syncfs(".") }, true},
	"syncfs of a file": {func() { syncfs("appended") }, true},
	"syncfs below":     {func() { syncfs("..") }, true},
	"in a child":       {func() { check(asRole("syncer", ".").Run()) }, true},
	"in many threads": {func() {
		var wg sync.WaitGroup
		for range 20 {
			wg.Go(unix.Sync)
		}
		wg.Wait()
	}, true},

	"nothing":          {func() {}, false},
	"syncfs elsewhere": {func() { syncfs("/proc") }, false},
	"syncfs that fails": {func() {
		if err := unix.Syncfs(-1); !errors.Is(err, unix.EBADF) {
			panic(err)
		}
	}, false},
	"sync_file_range": {func() {
		check(unix.SyncFileRange(int(must(os.Open("appended")).Fd()), 0, 0, unix.SYNC_FILE_RANGE_WRITE_AND_WAIT))
	}, false},
}

// writeAround writes before and after a call.
func writeAround(call func()) {
	appended := must(os.OpenFile("appended", os.O_WRONLY|os.O_CREATE, 0o600))
	must(appended.WriteString("1"))
	check(os.WriteFile("closed", []byte("1"), 0o600))

	// A mapping outlasts the descriptor and the name of its file.
	f := must(os.Create("temporary"))
	check(f.Truncate(1))
	page := must(unix.Mmap(int(f.Fd()), 0, 1, unix.PROT_WRITE, unix.MAP_SHARED))
	check(errors.Join(f.Close(), os.Rename("temporary", "mapped")))
	page[0] = '1'

	must(os.Create("deleted"))
	check(os.Remove("deleted"))

	call()
	must(appended.WriteString("2"))
	page[0] = '2'
}

func readAround(dir string) (contents []string) {
	for _, name := range []string{"appended", "closed", "mapped"} {
		contents = append(contents, strings.Trim(string(must(os.ReadFile(filepath.Join(dir, name)))), "\x00"))
	}
	return contents
}

func skipWithoutSyncs(t *testing.T) *Mounter {
	m, err := findMounter()
	if err != nil {
		t.Skip(err)
	}
	if reason := m.WhyNoSyncs(); reason != "" {
		t.Skip(reason)
	}
	return m
}

func TestSyncs(t *testing.T) {
	skipWithoutSyncs(t)
	for name, c := range syncCases {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			loss := cutPower(t, dir, "around", name)

			want := map[bool]string{true: "111", false: ""}[c.isDurable]
			if got := readAround(dir); strings.Join(got, "") != want || loss.HasSynced != c.isDurable || !loss.SeesSyncs {
				t.Errorf("got %q and %+v, want %q", got, loss, want)
			}
		})
	}
}

func TestSyncOfAnotherNodeCountsNot(t *testing.T) {
	skipWithoutSyncs(t)
	dir := t.TempDir()
	cut := startRole(t, dir, "around", "nothing")
	cutPower(t, t.TempDir(), "around", "sync")

	if loss := cut(); loss.HasSynced || strings.Join(readAround(dir), "") != "" {
		t.Errorf("got %q and %+v", readAround(dir), loss)
	}
}

// A thread can have only one listener, also one that it has inherited from a container's runtime.
func TestSyncsUnseen(t *testing.T) {
	skipWithoutSyncs(t)
	runtime.LockOSThread() // it ends with the test
	check(unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0))
	defer unix.Close(must(installFilter()))

	if loss := cutPower(t, t.TempDir(), "around", "nothing"); loss.SeesSyncs || len(loss.Files) == 0 {
		t.Errorf("got %+v", loss)
	}
	if reason := must(findMounter()).WhyNoSyncs(); !strings.Contains(reason, "seccomp") {
		t.Errorf("got the reason %q", reason)
	}
}

// syncForever calls syncfs with a dirty mapping until that fails.
func syncForever() {
	f := must(os.Create("mapped"))
	check(f.Truncate(1))
	page := must(unix.Mmap(int(f.Fd()), 0, 1, unix.PROT_WRITE, unix.MAP_SHARED))
	for i := 0; unix.Syncfs(int(f.Fd())) == nil; i++ {
		if i == 0 {
			fmt.Println("synced")
		}
		page[0]++
	}
	os.Exit(0)
}

func TestKilledRunnerLeavesNoSync(t *testing.T) {
	skipWithoutSyncs(t)
	runner := asRole("sync runner", t.TempDir())
	output := must(runner.StdoutPipe())
	check(runner.Start())
	defer runner.Wait()

	lines := bufio.NewReader(output)
	line, _ := lines.ReadString('\n')
	check(runner.Process.Kill())

	// The output ends only once the runner and the command have exited.
	check(output.(*os.File).SetReadDeadline(time.Now().Add(time.Minute)))
	if _, err := io.ReadAll(lines); err != nil || line != "synced\n" {
		t.Errorf("got %q and %v", line, err)
	}
}

func runSyncForever(dir string) {
	cmd := asRole("sync forever", dir)
	cmd.Stdout, cmd.Stderr = os.Stdout, nil
	must(must(findMounter()).Start(cmd, dir, (*exec.Cmd).Start))
	time.Sleep(time.Hour)
}

func TestKernelLayouts(t *testing.T) {
	size := func(request uintptr) uintptr { return request >> 16 & 0x1fff }
	if unsafe.Sizeof(call{}) != size(unix.SECCOMP_IOCTL_NOTIF_RECV) || unsafe.Sizeof(result{}) != size(unix.SECCOMP_IOCTL_NOTIF_SEND) {
		t.Errorf("got %d and %d bytes", unsafe.Sizeof(call{}), unsafe.Sizeof(result{}))
	}
}
