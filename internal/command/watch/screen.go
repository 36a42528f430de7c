package watch

import (
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"time"

	"golang.org/x/term"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
)

// A Screen shows updates on a terminal, redrawn in place. Closing it restores the terminal's previous contents.
type Screen struct {
	mu     sync.Mutex
	tty    *os.File
	color  bool
	notes  []string
	update Update
	closed bool
	done   chan struct{}
	quit   chan struct{}
	keys   sync.Once // starts the keyboard reader
	reset  func()    // restores the terminal's input mode
}

const (
	enter = "\x1b[?1049h\x1b[?25l\x1b[?7l" // alternate screen, no cursor, no wrapping
	leave = "\x1b[?7h\x1b[?25h\x1b[?1049l"
)

// OpenScreen takes over a terminal until Close, and shows notes at the bottom. It returns nil if out is not a terminal, the
// terminal is dumb, or the process is in the background.
func OpenScreen(out io.Writer, color bool, notes ...string) *Screen {
	tty, ok := out.(*os.File)
	if !ok || !term.IsTerminal(int(tty.Fd())) || os.Getenv("TERM") == "dumb" || !isForeground(tty) {
		return nil
	}
	s := &Screen{tty: tty, color: color, notes: notes, done: make(chan struct{}), quit: make(chan struct{})}
	s.reset = disableEcho(tty)
	fmt.Fprint(tty, enter)
	s.draw(time.Now())
	go s.refresh()
	return s
}

// Show draws an update.
func (s *Screen) Show(u Update) {
	s.mu.Lock()
	s.update = u
	if canReadKeys(u) && !s.closed {
		s.keys.Do(func() { go s.readKeys() })
	}
	s.mu.Unlock()
	s.draw(time.Now())
}

// Close restores the terminal. It may be called more than once.
func (s *Screen) Close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return
	}
	s.closed = true
	close(s.done)
	fmt.Fprint(s.tty, leave)
	s.reset()
}

// refresh redraws when the terminal is resized, when the process resumes after a suspend, and once a second.
func (s *Screen) refresh() {
	defer abort.ExitOnPanic()

	stops, end := notifySuspend()
	defer end()

	tick := time.NewTicker(200 * time.Millisecond)
	defer tick.Stop()

	var drawn time.Time
	width, height := 0, 0
	for {
		select {
		case <-s.done:
			return
		case <-stops:
			s.mu.Lock()
			if !s.closed {
				fmt.Fprint(s.tty, leave)
				s.reset()
				suspendProcess()
				s.reset = disableEcho(s.tty)
				fmt.Fprint(s.tty, enter)
			}
			s.mu.Unlock()
			drawn = time.Time{}
		case now := <-tick.C:
			w, h, err := term.GetSize(int(s.tty.Fd()))
			isResized := err == nil && (w != width || h != height)
			if isResized || now.Sub(drawn) >= time.Second {
				width, height, drawn = w, h, now
				s.draw(now)
			}
		}
	}
}

// draw writes the whole screen at once.
func (s *Screen) draw(now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.closed {
		return
	}

	width, height, err := term.GetSize(int(s.tty.Fd()))
	if err != nil || width <= 0 || height <= 0 {
		width, height = 80, 24
	}

	lines := renderScreen(s.update, s.notes, now, width, height, s.color)
	// A row is erased before it is written: afterwards, a full one would lose its last character.
	fmt.Fprint(s.tty, "\x1b[H\x1b[K"+strings.Join(lines, "\r\n\x1b[K")+"\x1b[J")
}
