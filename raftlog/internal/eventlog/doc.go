// Package eventlog writes a Raft group's activity as events. It imports no Raft library: raftlog and raftlog/raft37 convert
// their library's types to those in raft.go.
package eventlog
