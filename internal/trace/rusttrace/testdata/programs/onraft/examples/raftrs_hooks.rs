//! Shows the hooks to clippy and rustfmt.
use raft::*;

#[path = "../../../../hooks/raftrs.rs"]
pub mod raftdiag;
#[path = "../../../../hooks/raftrs_checkpoint.rs"]
pub mod raftdiag_checkpoint;
#[path = "../../../../hooks/raftrs_json.rs"]
pub mod raftdiag_json;
#[path = "../../../../hooks/raftrs_restart.rs"]
pub mod raftdiag_restart;
#[path = "../../../../hooks/raftrs_ring.rs"]
pub mod raftdiag_ring;
#[path = "../../../../hooks/sink.rs"]
pub mod raftdiag_sink;
