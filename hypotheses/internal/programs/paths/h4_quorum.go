package paths

import (
	"fmt"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/exchange"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// noQuorum is H4: replies arrive, and the leader counts no majority. stopped.go has the case in which no majority runs.
func noQuorum() hypothesis {
	return hypothesis{
		id: "H4", step: "quorum", title: "no quorum", rule: causes.NoQuorum,
		steps:    []exchange.Step{exchange.ReplyStepped, exchange.Accepted, exchange.Counted},
		describe: describeNoQuorum, counts: countAccepts, checks: checkQuorum,
	}
}

func describeNoQuorum(s stop) string {
	switch {
	case s.Step() == exchange.ReplyStepped:
		return fmt.Sprintf("%s receives %s from %s, and no call of Step takes it", s.sender(), s.reply(), s.peers())
	case s.Step() == exchange.Accepted:
		return fmt.Sprintf("%s %s each %s of %s", s.peers(), s.verb("rejects", "reject"), s.request(), s.sender())
	case s.resendsAccepted():
		return fmt.Sprintf("%s keeps sending %s the entries that %s accepted", s.sender(), s.peers(), s.verb("it has", "they have"))
	case s.run.Logs(model.ProgressRow):
		return fmt.Sprintf("%s receives accepts from %s, and its match index does not follow them", s.sender(), s.peers())
	}
	return fmt.Sprintf("%s receives accepts from %s, and does not commit", s.sender(), s.peers())
}

// showsNotCounted reports whether the lines tell H4 from H5 after an accept.
func (s stop) showsNotCounted() bool { return s.run.Logs(model.ProgressRow) || s.resendsAccepted() }

// resendsAccepted reports whether the leader sends the entry again and again after its first accept.
func (s stop) resendsAccepted() bool {
	accepts, resent := s.Lines[exchange.Accepted], 0
	for _, line := range s.Lines[exchange.RequestSent] {
		request := line.Event()
		carriesEntry := request.Has(model.HasIndex|model.HasEntries) && request.Index < s.Entry
		if carriesEntry && line.I > accepts[0].I {
			resent++
		}
	}
	return resent > s.run.Patience.Rounds
}

func countAccepts(s stop) string {
	return fmt.Sprintf("%s of %s replies accept", s.count(exchange.Accepted), s.count(exchange.ReplyReceived))
}

func checkQuorum(s stop) []string {
	switch {
	case s.Step() == exchange.ReplyStepped:
		return []string{"Check that each received reply is passed to Step, with its sender, and that the error is not ignored."}

	case s.Step() == exchange.Accepted && s.IsVote():
		return []string{
			"Check that a voter forgets its vote when it enters a new term.",
			"Compare the candidate's last index and term with the voter's.",
			"Check that the election timeout is drawn anew for each campaign.",
		}

	case s.Step() == exchange.Accepted:
		return []string{
			"Check that the follower stores the entries that it accepts.",
			"Check that the leader lowers the next index after a rejection.",
			"Check that it sends a snapshot once it has compacted the entries that the follower needs.",
		}

	case s.showsNotCounted():
		return []string{"Check that an accept sets the match index to the last entry of its request."}
	}
	return []string{"Log the match index after each reply, which tells H4 from H5."}
}
