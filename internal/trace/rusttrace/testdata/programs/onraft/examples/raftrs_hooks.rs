//! Shows the hooks to clippy and rustfmt.
use raft::*;

#[path = "../../../../hooks/raftrs.rs"]
pub mod raftdiag;
#[path = "../../../../hooks/raftrs_json.rs"]
pub mod raftdiag_json;
#[path = "../../../../hooks/sink.rs"]
pub mod raftdiag_sink;
