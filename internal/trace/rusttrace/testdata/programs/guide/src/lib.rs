//! Compiles the Rust code that `raftdiag explain logging` prints.

use raft::{prelude::*, storage::MemStorage, StateRole};
use std::sync::mpsc::{Receiver, Sender};
use std::time::Duration;

#[path = "../../../../../../../cmd/raftdiag/logging/event.rs"]
pub mod event;

// The module is private, so that a function that the guide never calls causes a warning.
mod raft_log {
    include!(concat!(env!("OUT_DIR"), "/raft_log.rs"));
}

pub trait StateMachine {
    fn apply(&mut self, node: &mut RawNode<MemStorage>, entry: &Entry);
}

/// The parameters are the names that the guide's statements assume.
pub fn calls(
    group: &str, mut node: RawNode<MemStorage>, transport: Sender<Message>, mut state_machine: impl StateMachine,
    message: Message, data: Vec<u8>, (reply, timeout): (Receiver<raft::Result<u64>>, Duration),
) -> raft::Result<()> {
    include!(concat!(env!("OUT_DIR"), "/calls.rs"));
    Ok(())
}
