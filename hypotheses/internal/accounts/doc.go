// Package accounts has no code. The packages below it detect the incidents in logs with Raft messages. They keep three accounts, of
// writes, leadership and members. Each returns spans: periods in which something was owed.
//
//	logs        the three accounts, the incidents that their spans form, and the explainers of those
//	owed        the spans that clients' results and members' indexes show, and the choice of the rule that explains a fault
//	unfinished  the work that is pending at the end of a library's trace
//	traced      the choice of the rule that explains the failed test of a traced, hand-written Raft
//
// It may import the groups shared, where, why, audit and servers. Of the last, it uses only the member table.
//
// # Adding a span or an explainer
//
// A symptom that no account detects needs a span. A reason for one that is detected needs a rule (why/rules) or an explainer. If a
// fix seems to need a pass over the findings, an account or a premise is wrong.
//
// For a span, write a function in package logs, and call it from its account, here logs/account_members.go. Use newDegraded if no write is
// affected. Otherwise pass a newSpan to confirm or suspect. Set To at the line that closes the span.
//
//	func (in *input) findOverload(l *timeline.Lane) []*span {
//		late := ... // its lines about late ticks
//		if len(late) < in.patience.Rounds {
//			return nil
//		}
//
//		found := cause{causes.Overloaded, []model.NodeID{l.Node}, "node 1 is late, 3 times", in.quote(late[0], "the first time")}
//		return one(in.newDegraded(late[0], []cause{found}, "node 1 cannot keep up"))
//	}
//
// For an explainer, write a func(symptom) explanation, and list it in logs/explain.go.
//
// For either, add a script to hypotheses/testdata/checks, run the first command, and review the result. The second checks that no
// explainer changes a state or an incident, and that no report contradicts a journal.
//
//	go test ./hypotheses -run 'TestJudge$' -rewrite
//	go test ./internal/lab -run 'TestExplaining|TestJournalIsRight'
package accounts
