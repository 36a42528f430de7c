// Package base has no code. The packages below it are small utilities that any stage may use. None of them draws a conclusion.
//
//	eventlog           events as the log lines of the reference cluster
//	limit              the error for input that is too large to judge
//	majority           quorum arithmetic
//	overwrite          the checks that no output replaces an input, or a file that the user has not named
//	ownoutput          recognises raftdiag's own saved output, which is no log
//	privacy/secrets    the one list of the credentials and host names to remove from logs
//	process/abort      ends the program after a fatal interrupt or a panic, and removes its temporary files
//	process/exit       the exit codes
//	process/interrupt  the signals that end a command
//	process/pipes      the output of a running program, as it arrives
//	process/spool      long texts in temporary files
//	process/stream     what a standard stream is connected to
//	text/logpath       the process that wrote a log, from its path and line prefix
//	text/moment        the values of --since and --until
//	text/phrase        nodes, numbers and times in sentences
//	text/shell         quoting for the commands that raftdiag prints
//	text/termtext      wrapped paragraphs and tables for a terminal
//	text/wordset       a fast search for a few words in a line
//
// This is the lowest group of internal/, and imports no other. Outside internal/, it may import model and intake.
package base
