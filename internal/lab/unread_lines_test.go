package lab_test

import (
	"fmt"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// loseReplies makes writes whose replies are sent and never received. Some nodes log a line in unknown words after each reply.
func loseReplies(noisy ...int) func(*script) {
	return func(s *script) {
		s.retry(20, func(n int) {
			s.log(n, "received message", "%s peer=1", s.offer(n, s.commit))
			s.log(n, "sending message", "type=AppendEntriesReply term=%d success=true peer=1", s.term)
			for _, node := range noisy {
				s.print(node, fmt.Sprintf("INFO pool resized node=%d workers=%d busy=%d", node, n, s.last))
			}
		})
	}
}

// Only votes show that the leader logs what it receives. Unread lines withdraw that trust only if they could be the missing receipts.
func TestUnreadLinesBesideLostReplies(t *testing.T) {
	runScripts(t, []scriptCase{
		{name: "none", state: model.Down, says: "H3 no delivery", play: loseReplies()},
		{name: "on a follower", state: model.Down, says: "H3 no delivery", play: loseReplies(2)},
		{name: "on all nodes", state: model.Down, says: "H3 no delivery", play: loseReplies(1, 2, 3)},
		{name: "twice as many on the leader", state: model.Down, says: "H3 no delivery", play: loseReplies(1, 1)},
		{name: "as many on the leader", state: model.Down, says: "do not show at which stage", play: loseReplies(1)},
	})
}
