// Package docs holds the manual, and embeds the page that raftdiag explain prints.
package docs

import _ "embed" // for RaftRS

// RaftRS is the guide to logging the Ready loop of an application on raft-rs.
//
//go:embed RAFT-RS.md
var RaftRS string
