package parser

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// raft-rs logs a message when it creates it. The program's line for the same message is no second send.
func TestMessageOfLibraryAndProgram(t *testing.T) {
	const (
		library = `[2024/05/06 10:11:12.000 +00:00] [DEBUG] [raft.rs:701] ["Sending from 1 to 2"] ` +
			`[msg="msg_type: MsgAppend to: 2 index: 7 log_term: 1 commit: 7"] [to=2] [from=1] [raft_id=1]` + "\n"
		program = `[2024/05/06 10:11:12.001 +00:00] [INFO] [main.rs:40] ["sending message"] ` +
			`[node=1] [type=MsgApp] [to=2] [term=1] [index=7] [entries=0] [commit=7]` + "\n"
	)
	for log, want := range map[string]int{program: 5, library + program: 5, library + program + program: 10} {
		_, events := collect(t, []string{write(t, "n1.log", []byte(strings.Repeat(log, 5)))}, Options{})

		sends := 0
		for _, e := range events {
			if e.Kind == model.Sent {
				sends++
			}
		}
		if sends != want {
			t.Errorf("%d sends, want %d, from five times\n%s", sends, want, log)
		}
	}
}
