package raftlog

import _ "embed" // the guides

// GoGuide is a Markdown guide to instrumenting an application on go.etcd.io/raft/v3.
//
//go:embed guide_go.md
var GoGuide string

// RustGuide is a Markdown guide to logging the Ready loop of a raft-rs application
// in the format that raftdiag reads.
//
//go:embed guide_rust.md
var RustGuide string
