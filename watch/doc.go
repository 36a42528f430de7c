// Package watch follows the logs of a running cluster and says when an incident
// opens, when its cause becomes clear or changes, and when it ends. It is what the
// command raftdiag watch does.
//
//	files, directories, pipes -> window -> diagnose -> incidents -> lines, screen, page, alerts
//
// [Run] holds the newest part of every log in memory, compressed and up to a
// limit, and judges all of it anew when lines have come: after the same bytes the
// findings are those of package diagnose. How much of a processor that may take is
// bounded, so a fast log is judged less often, not less well.
package watch
