package watch

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// childVariable is set in the process that shows the screen. Only a new session can get a terminal of its own.
const childVariable = "RAFTDIAG_TEST_SCREEN"

// The screen hides typed text, ends on q, and leaves the terminal as it found it.
func TestScreenOnTerminal(t *testing.T) {
	if os.Getenv(childVariable) != "" {
		s := OpenScreen(os.Stdout, false, "a note")
		s.Show(Update{diagnosis: &diagnosis{Held: 1}})
		<-s.Quit()
		s.Close()
		s.Close()
		return
	}

	user, terminal := openTerminal(t)
	if OpenScreen(terminal, false) != nil {
		t.Fatal("the screen took over a terminal that does not belong to this process")
	}

	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	child := exec.CommandContext(ctx, os.Args[0], "-test.run=^TestScreenOnTerminal$")
	child.Env = append(os.Environ(), childVariable+"=1", "TERM=xterm")
	child.Stdin, child.Stdout, child.Stderr = terminal, terminal, terminal
	child.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	if err := child.Start(); err != nil {
		t.Fatal(err)
	}
	terminal.Close() // so that a read ends with the child

	output := bufio.NewReader(user)
	for _, text := range []string{enter, "a note", "Press q or Ctrl-C"} {
		readUntil(t, output, text)
	}
	if isEchoed(t, user) {
		t.Error("typed text would appear on the screen")
	}

	fmt.Fprint(user, "q")
	readUntil(t, output, leave)
	if err := child.Wait(); err != nil {
		t.Fatal(err)
	}
	if !isEchoed(t, user) {
		t.Error("the echo is still off")
	}
}

// openTerminal returns the two ends of a new pseudoterminal.
func openTerminal(t *testing.T) (user, terminal *os.File) {
	t.Helper()
	user, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		t.Skip("needs a pseudoterminal:", err)
	}
	t.Cleanup(func() { user.Close() })

	if err := unix.IoctlSetPointerInt(int(user.Fd()), unix.TIOCSPTLCK, 0); err != nil {
		t.Fatal(err)
	}
	number, err := unix.IoctlGetUint32(int(user.Fd()), unix.TIOCGPTN)
	if err != nil {
		t.Fatal(err)
	}

	terminal, err = os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { terminal.Close() })
	return user, terminal
}

func readUntil(t *testing.T, r *bufio.Reader, text string) {
	t.Helper()
	var read strings.Builder
	for !strings.HasSuffix(read.String(), text) {
		b, err := r.ReadByte()
		if err != nil {
			t.Fatalf("%q is not in %q: %v", text, read.String(), err)
		}
		read.WriteByte(b)
	}
}

func isEchoed(t *testing.T, user *os.File) bool {
	t.Helper()
	mode, err := unix.IoctlGetTermios(int(user.Fd()), getTermios)
	if err != nil {
		t.Fatal(err)
	}
	return mode.Lflag&unix.ECHO != 0
}
