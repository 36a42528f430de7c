// Package watch follows the logs of a running cluster and announces when an incident begins, when its cause becomes known or
// changes, and when it ends. It implements raftdiag watch.
//
//	files, directories, pipes -> window -> diagnose -> incidents -> lines, screen, page, alerts
//
// [Run] buffers the newest part of every log in memory, compressed and up to a limit. When lines arrive it diagnoses the
// whole buffer again, so the same bytes give the same findings as in package diagnose, except that time
// without lines can confirm a recovery (quiet.go). Its CPU use is bounded: a busy log is
// diagnosed less often, not less thoroughly, and at once when its newest lines show a change (package pace).
// An [Announcer] gives the same announcements to a caller that diagnoses the logs itself.
package watch
