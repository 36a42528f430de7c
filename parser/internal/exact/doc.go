// Package exact recognises the documented statements of package stage, in any notation and behind any prefix:
//
//	{"time":"...","msg":"committed","node":1,"commit":7}
//	2027-01-01 08:28:32,628 INFO  RaftLog - committed node=1 commit=7
//	2027-01-01T08:28:32.628Z|info |committed {"node":1,"commit":7}
//
// text.go finds the text, package record scans what follows, and fields.go says which slot has which field. library.go does that
// for a message of etcd's raft. The result is a [record.Stated], of which package meaning makes the event.
//
// Only the line itself decides whether it is a statement.
package exact
