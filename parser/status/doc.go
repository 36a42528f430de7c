// Package status reads what status commands print: etcdctl endpoint status, consul
// info, ovs-appctl cluster/status and others.
//
//	bytes -> lines -> events -> lanes -> timelines -> findings -> report
//	^^^^^^^^^^^^^^^
//
// Logs show what a node did; a status shows its current state. People paste such
// outputs anywhere: in a separate file, between log lines, several in one text,
// quoted, below the prompt and the command. A [Finder] detects them by their
// content and produces one status event for each node that responded.
//
// Metrics count as status outputs: prometheus.go reads their text, and timings.go names the timers.
//
// Each format has the prefixes that start an output (format.heads), a parsing
// function, and samples in testdata/samples.txtar. Values are translated to
// Raft's terms. A misleadingly named value is omitted or reported as what it is:
// etcdctl's RAFT INDEX is the commit index, and Consul's Commit Index is the last
// index. Values that are not printed stay unknown.
package status
