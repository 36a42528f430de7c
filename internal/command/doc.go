// Package command has no code. The packages below it do the work of the commands, apart from the flags, which are in cmd/raftdiag.
// A command whose code is a released API, such as watch or diff, has a folder at the root instead.
//
//	analysis        the pipeline as the commands run it, with data directories, source lines and evidence
//	assistant       formats learn --prompt and --with: the prompt for a mapping, and the check of the replies
//	collect         collect: the script that gathers the logs and states of a system's nodes
//	evidence        reduces logs to the fewest lines that reproduce their verdict
//	logcheck        check: one named rule for each mistake in a program's logging
//	mcpserver       mcp: the server for the Model Context Protocol
//	pipestatus      the current state of a cluster, while its logs are still being piped in
//	stress          stress: runs a cluster, and stages failures while clients write to it
//	stress/blocked  names the blocked call in the stacks of a hung Go or Java node
//	stress/network  the network namespaces, and the switch that cuts their links
//	testrun         run, and the reading of saved test runs
//
// It may import every other group of internal/ except dev. Of the code that ships, only cmd imports it.
package command
