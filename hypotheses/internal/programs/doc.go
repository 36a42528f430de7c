// Package programs is the judge that follows what waits, in logs with Raft messages:
//
//	Run ──► waits ──► paths ──► []Finding ──► choose ──► derive ──► the group of the report
//
// Each package imports only those above it:
//
//	run       what the judges may read: the lanes of one group, and how long a step may take
//	finding   the only result of a judge
//	waits     the four things that can wait: an election, an entry, a write and a member
//	exchange  one path for appends, snapshots and votes, from the creation of a request to the counting of its reply
//	paths     follows each wait to the step that it does not pass, and finds the causes there; H1 to H5 have a file each
//	choose    orders the findings, and joins a cause to the first
//	derive    makes the report's types, which no other package here can name
//
// Only a build with the tag paths uses it; CONTRIBUTING.md lists what it does not judge.
package programs
