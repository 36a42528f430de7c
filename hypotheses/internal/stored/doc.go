// Package stored says whose data to keep. It compares each node with its own past and with
// the other nodes, and knows no system and no log text.
//
//	log.go     a node's figures from its log
//	status.go  those from a status output or a data directory
//	risk.go    lost, diverged and forced data
//	keep.go    which copy has all that the others have
//
// A figure from a log is a lower bound unless the node has had no leader since, because most
// servers log nothing while they append.
package stored
