package parser

import (
	"context"
	"fmt"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// The two lines of Java's own logger are one record, whatever the size of the reads.
// It is at the line with its message.
func TestJavaRecords(t *testing.T) {
	const log = "Apr 22, 2019 3:16:23 PM org.example.raft.Server$Candidate run\n" +
		"INFO: Server 1 becomes candidate in term 2\n" +
		"Apr 22, 2019 3:16:23\u202fPM org.example.raft.Server$Candidate sendVoteRequest\n" +
		"INFO: Server 1 sends RequestVote to 2, term=2, lastLogIndex=4, lastLogTerm=1\n" +
		"Apr 22, 2019 12:16:24 AM org.example.raft.Server$Candidate sendVoteRequest\n" +
		"SEVERE: Server 1 failed to send RequestVote to 3: Connection refused\n"
	const want = "[2 2019-04-22T15:16:23Z state Role:Candidate Term:2 4 2019-04-22T15:16:23Z sent 1->2 MsgVote Term:2 Log:1/4 " +
		"6 2019-04-22T00:16:24Z send_failed 1->3 MsgVote Peer:3 \"Connection refused\"]"
	for _, size := range []int{1, 100, 200, 1 << 16} {
		var got []string
		res, err := Read(context.Background(), []string{write(t, "n1.log", []byte(log))}, Options{block: size, Open: func(string, int) func(*model.Event) {
			return func(e *model.Event) { got = append(got, fmt.Sprint(e.Pos.Line, " ", e.Time, " ", e)) }
		}})
		if err != nil {
			t.Fatal(err)
		}
		res.Close()
		if fmt.Sprint(got) != want {
			t.Errorf("reads of %d bytes: %v", size, got)
		}
	}
}
