//! Uses openraft, in ways that its documentation allows and in ways that it forbids.
#![cfg(test)]

mod broken;
mod cluster;
mod legal;
mod network;
mod store;
