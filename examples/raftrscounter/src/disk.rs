//! The thread that makes writes durable for the asynchronous Ready loop. A delay stands in for fsync.

use std::sync::mpsc::{Receiver, Sender, channel};
use std::thread::{self, Scope};
use std::time::Duration;

use raft::prelude::Message;

const SYNC_TIME: Duration = Duration::from_millis(25);

/// The number of a Ready, and the messages that must wait until it is durable.
pub type Write = (u64, Vec<Message>);

/// Starts the thread, which returns each write once it is durable. It ends when the sender is dropped.
pub fn start<'scope>(threads: &'scope Scope<'scope, '_>) -> (Sender<Write>, Receiver<Write>) {
    let (submit, submitted) = channel();
    let (complete, completed) = channel();
    threads.spawn(move || {
        for first in &submitted {
            let batch: Vec<Write> = [first].into_iter().chain(submitted.try_iter()).collect();
            thread::sleep(SYNC_TIME);
            if batch.into_iter().any(|write| complete.send(write).is_err()) {
                return;
            }
        }
    });
    (submit, completed)
}
