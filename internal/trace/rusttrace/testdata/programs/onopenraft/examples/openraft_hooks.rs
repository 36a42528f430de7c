//! Shows the hooks to clippy and rustfmt.

#[allow(unused_macros, unused_imports)] // only openraft uses the macros
#[path = "../../../../hooks/openraft.rs"]
pub mod raftdiag;
#[path = "../../../../hooks/sink.rs"]
pub mod raftdiag_sink;
