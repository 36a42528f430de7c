// Package command has no code. The packages below it do the work of the commands, apart from the flags, which are in cmd/raftdiag.
//
//	analysis        the pipeline as the commands run it, with data directories, source lines and evidence
//	assistant       formats learn --prompt and --with: the prompt for a mapping, and the check of the replies
//	collect         collect: the script that gathers the logs and states of a system's nodes
//	diff            diff: what differs between a good run and a bad one
//	digest          digest: a summary of logs on one page
//	evidence        reduces logs to the fewest lines that reproduce their verdict
//	logcheck        check: one named rule for each mistake in a program's logging
//	lookup          explain and the site: the meaning of one line, error message or state
//	mcpserver       mcp: the server for the Model Context Protocol
//	pace            when watch and a pipe diagnose their growing logs again
//	pipestatus      the current state of a cluster, while its logs are still being piped in
//	steps           scan, judge and merge: the diagnosis in parts, for several machines
//	stress          stress: runs a cluster, and stages failures while clients write to it
//	stress/blocked  names the blocked call in the stacks of a hung Go or Java node
//	stress/disk     the FUSE mounts that undo unsynced writes, for a power loss
//	stress/network  the network namespaces, and the switch that cuts their links
//	testrun         run, and the reading of saved test runs
//	watch           watch: follows growing logs, and raises alerts
//
// It may import every other group of internal/ except dev. Of the code that ships, only cmd imports it, with two exceptions:
// scale runs steps, and diagnose explains a last error with lookup.
package command
