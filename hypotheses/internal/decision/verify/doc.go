// Package verify checks the claims of a symptom and its cause against the events and the member table, before an answer is made from them.
// It parses no sentence: the claims are the findings' typed fields, and [model.StateFinding.Claim] for the symptom's sentence.
//
// It only reports the claims that fail. Package decision replaces the finding by a weaker one.
//
// Findings from messages or status outputs have no [Events], so they are checked only against the member table, the message counts and
// the verdict. The kinds of claims, by their names in JSON, and when each is kept:
//
//	down                     The member is down or stopped.
//	absent                   The member is not running.
//	running                  The member is not down.
//	member                   The node is not a client.
//	repair                   A line mentions the node to repair, and in a cluster ID mismatch it is in the minority.
//	majority-down            The member table has no quorum, and no later line reports a leader.
//	quorum-lost, no-leader   A member campaigns or reports failures for an election timeout; for no-leader, no leader follows.
//	leader                   The voters that are not named, down or unreachable are a majority, and the last leader is among them.
//	table                    An impaired cluster has a quorum in the member table, and a cluster without a leader has none there.
//	reported                 Any other headline about a fault quotes a line, and lines mention each of its nodes. For UNKNOWN, lines
//	                         mention one of them.
//	unled                    No named node leads, or has reported a leader since it last started or lost one.
//	led                      For each named node, a line has it as a leader.
//	restarted                A line shows a start of each named node.
//	ceased                   The quoted error is not logged again after the claim's until.
//	failure-point            The message counts show the preceding steps.
//	path                     No earlier step is undecided, unless too many voters are down for a quorum.
//	partition                A failed link has not reconnected, and no heartbeats arrive.
//	recovered                A later line shows success, and no voter is absent.
//	fine                     No member is down, and no unexplained error follows the last evidence of health.
//	since                    A Raft line has that time.
//	current                  A quoted line is from a node that has not since restarted and found a leader.
//	count, duration          There are that many lines, or a line prints at least that duration.
//	crash-loop               The node failed in two runs.
//	proven                   The cause does not rest on one storage warning that the system retries.
//	stated, inferred, exact  The cause keeps to the limits of its kind (docs/CAUSES.md, "Kinds of causes").
//	unsafe, verdict          The verdict is severe enough for the state.
package verify
