// Package loggers tries the reader of structured records with the loggers that programs use. It is a module of its own, so
// that none of them becomes a dependency of raftdiag.
package loggers
