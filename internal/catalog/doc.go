// Package catalog has no code. The packages below it hold the tables and the wordings that the parser, the judges and the outputs share.
// What is specific to one system's log lines belongs in systems/.
//
//	causes    every failure point, cause and impossible state that a report can name
//	errclass  the classes of errors, and the words that identify each
//	mistakes  the advice for the mistakes of programs on a Raft library
//	msgname   what a program calls each type of message
//	rule      the type of a rule, and each library's terms for its sentences
//	snippet   the documented statements as code in each language
//	stage     the documented statements: their texts, keys and events
//	tested    the versions of each system that raftdiag has been run against
//
// Of the other groups of internal/, it may import base. Outside internal/, it may import model and systems.
package catalog
