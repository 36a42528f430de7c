// Package stored finds lost and diverged data, and decides whose copy to keep. It compares each node with its own
// history and with the other nodes. [Judge] is the entry point, and [Data.Recommend] returns the choice.
//
//	judge.go, claims.go         the claims for each group, including those of its newest status outputs
//	copy.go                     the model of each node's copy
//	log.go, status.go           its terms and indexes, from a log, a status output or a data directory
//	risk.go                     forced clusters, conflicting or truncated logs, different cluster IDs
//	reset.go                    members that restarted without their data
//	split.go, split_status.go   members that committed different entries
//	breach.go                   truncations of committed entries, and leaders without a majority
//	keep.go                     which copy has every entry that the others have
//
// An index from a log is a lower bound unless the node has had no leader since, because most servers log nothing while
// they append.
package stored
