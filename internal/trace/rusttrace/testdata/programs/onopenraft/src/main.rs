//! One openraft node that commits a write, and then fails to add a voter that it cannot reach.
//! The argument says when the program installs a subscriber: `before` the node, `after` it, or `never`.

use openraft::BasicNode;
use openraftcounter::{start, Machine};
use std::{collections::BTreeMap, time::Duration};

#[tokio::main]
async fn main() {
    let subscribe = |when: &str| {
        if std::env::args().any(|arg| arg == when) {
            tracing_subscriber::fmt().init();
        }
    };
    subscribe("before");
    let raft = start(1, Machine::new(None), None).await.unwrap();
    subscribe("after");
    raft.initialize(BTreeMap::from([(1, BasicNode::default())])).await.unwrap();
    raft.wait(None).current_leader(1, "election").await.unwrap();
    raft.client_write("secret payload".into()).await.unwrap();
    tracing::info!("the write is committed");
    raft.add_learner(2, BasicNode::new("no address"), false).await.unwrap();
    let change = tokio::time::timeout(Duration::from_secs(2), raft.change_membership([1, 2], false));
    change.await.expect("no quorum").unwrap();
}

#[test]
fn fails_without_quorum() {
    main();
}

#[cfg(test)]
#[tokio::main]
async fn write_alone(id: u64) {
    let raft = start(id, Machine::new(None), None).await.unwrap();
    raft.initialize(BTreeMap::from([(id, BasicNode::default())])).await.unwrap();
    raft.wait(None).current_leader(id, "election").await.unwrap();
    raft.client_write("x".into()).await.unwrap();
}

#[test]
fn passes() {
    write_alone(7);
}

#[test]
fn passes_too() {
    write_alone(8);
}
