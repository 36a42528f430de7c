// Package gates judges logs that print Raft messages.
package gates
