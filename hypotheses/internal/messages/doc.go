// Package messages judges logs that print Raft messages. checks.go lists its checks.
//
// The main one follows the stuck entry of a stall through the gates with each voter
// (stall.go). The failure point is the first gate at which the vote of the voters is lost, by
// the quorum arithmetic of etcd raft. A vote that depends on what the logs do not show is
// unknown. The causes of each failure point are in the file of its name.
package messages
