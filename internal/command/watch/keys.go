package watch

import (
	"bufio"
	"os"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
)

// canReadKeys reports whether a screen that shows u may read the keyboard. Until lines arrive, the program that feeds the
// pipe may be prompting for a password.
func canReadKeys(u Update) bool { return keyboardPath != "" && u.diagnosis != nil && u.Held > 0 }

// Quit is closed when the user presses q.
func (s *Screen) Quit() <-chan struct{} { return s.quit }

// readKeys waits for q until the screen is closed. It opens the terminal itself, since the
// standard input may bring the logs.
func (s *Screen) readKeys() {
	defer abort.ExitOnPanic()

	keyboard, err := os.Open(keyboardPath)
	if err != nil {
		return // Ctrl-C still ends the view
	}

	go func() {
		defer abort.ExitOnPanic()
		if _, err := bufio.NewReader(keyboard).ReadString('q'); err == nil {
			close(s.quit)
		}
	}()

	<-s.done
	keyboard.Close()
}
