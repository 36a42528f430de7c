// Package status reads what status commands print: etcdctl endpoint status, consul
// info, ovs-appctl cluster/status and others.
//
//	bytes -> lines -> events -> lanes -> timelines -> findings -> report
//	^^^^^^^^^^^^^^^
//
// Logs say what a node did; a status says where it stands. People paste such
// outputs anywhere: in a file of their own, between log lines, several in one
// text, quoted, with the prompt and the command above. A [Finder] finds them by
// what they say, and makes events of kind status of them, one for each node that
// answered.
//
// Metrics count as status outputs: prometheus.go reads their text, and timings.go names the timers.
//
// Each format is one file, with samples and what they mean: the text with which
// an output begins (format.heads), and the function that reads it. An output gives
// facts in Raft's terms. What a system calls by one of Raft's names and is
// something else is left out, or given as what it is: the commit index that
// etcdctl prints as RAFT INDEX, the last index that Consul prints as Commit Index.
// What is not printed stays unknown.
package status
