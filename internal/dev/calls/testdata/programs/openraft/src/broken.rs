//! Each test causes the condition of systems/openraft/conditions.yaml that has its name, and fails.

use std::time::Duration;

use openraftcounter::{Bug, COUNTER};
use tokio::time::timeout;

use crate::cluster::{Cluster, Style, members};

async fn write_with(bug: Bug) {
    let cluster = Cluster::new(1, Style { bug: Some(bug), ..Style::default() }).await;
    let raft = cluster.node(1);
    raft.initialize(members(1)).await.unwrap();

    for _ in 0..4 {
        let _ = timeout(Duration::from_secs(5), raft.client_write(COUNTER.into())).await;
    }
    panic!("the cluster does not work");
}

#[tokio::test]
async fn callback_dropped() {
    write_with(Bug::CallbackDropped).await;
}

#[tokio::test]
async fn append_waits() {
    write_with(Bug::CallbackKept).await;
}

#[tokio::test]
async fn reply_count() {
    write_with(Bug::ReplyMissing).await;
}

#[tokio::test]
async fn apply_failed() {
    write_with(Bug::ApplyFails).await;
}

#[tokio::test]
async fn apply_waits() {
    write_with(Bug::ApplyBlocks).await;
}
