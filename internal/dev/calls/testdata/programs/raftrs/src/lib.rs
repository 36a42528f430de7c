//! Drives raft-rs, in ways that its documentation allows and in ways that it forbids.
#![cfg(test)]

mod broken;
mod cluster;
mod legal;
mod node;
mod store;
