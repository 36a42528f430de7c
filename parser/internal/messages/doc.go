// Package messages reads the logs of programs that print their Raft messages and states.
//
// [Reader.ReadLine] reads the lines of a Ready loop (readyloop.go), which it finds behind any prefix
// (search.go, prefix.go) or within JSON (json.go). Their key=value fields are read in fields.go;
// fieldsteps.go, groupname.go and fastpath.go remember earlier spellings for speed.
//
// [Reader.ReadLibraryText] reads what go.etcd.io/raft itself prints: the output of its Describe
// functions (describe.go) and its state trace (statetrace.go).
//
// Each line is read alone. Package parser joins rows to their heads and finds their nodes.
package messages
