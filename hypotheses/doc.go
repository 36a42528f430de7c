// Package hypotheses weighs what the timelines show.
//
// For each group it looks for impossible states first (violations.go), then for
// stalls, and follows the stuck entry of each stall through the gates with each
// voter (stall.go). The failure point is the first gate at which the vote of
// the voters is lost, by the quorum arithmetic of etcd raft; a vote that hangs
// on what the logs do not show is unknown. Then come times without a leader
// (noleader.go), proposals that get no index (proposaldropped.go), commits that
// are not applied (applystalled.go), and what cost no write (degraded.go).
// describe.go files consequences under the states that they follow from and
// sums the group up. There is one file for each hypothesis; the list stands in
// list.go, and the names of causes with their documentation in catalogue.go.
//
// Most systems' logs print no messages. They are judged by the symptoms of their events
// (timeline.Speakers), in the steps that evidence.go lists: members, one clock, history,
// incidents, observations, causes and their weights. The failure point is a state that the
// history shows (verdict.go). How the logs end is judged apart, since a group is healthy only
// with a leader and no trouble after it: ending.go, lastelection.go, lasterrors.go and
// shutdown.go. symptomreport.go makes the report's groups; where messages speak of the same
// group, they decide. Such a log confirms nothing by what it lacks: that no append is printed
// says nothing about appends.
//
// A verdict is confirmed only by what lines show, or by the absence of lines
// that the log would have shown. Everything else is unknown, and says which
// line or which node's log would settle it.
package hypotheses
