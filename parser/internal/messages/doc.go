// Package messages reads the logs of programs that print their Raft messages and states.
//
// [Reader.ReadLine] reads the lines of a Ready loop, which it finds after any prefix (search.go, prefix.go) or within JSON
// (json.go). readyloop.go dispatches on their first words, to the files readyloop_*.go. Their key=value fields are read in
// fields.go; fieldsteps.go, groupname.go and fastpath.go cache earlier spellings for speed.
//
// [Reader.ReadLibraryText] reads what go.etcd.io/raft itself prints: the output of its Describe functions (describe.go,
// describe_message.go), its structs (structs.go) and its state trace (statetrace.go).
//
// Each line is read alone. Package parser joins rows to their heads and finds their nodes.
package messages
