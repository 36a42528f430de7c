//! Replicated counters on openraft. The leader increments one of them ten times a second.
//! Storage is in memory, so a node that has stopped must not rejoin its cluster.

mod log;
mod machine;
mod network;

use std::collections::BTreeMap;
use std::future::Future;
use std::io::Cursor;
use std::net::SocketAddr;
use std::time::Duration;

use openraft::{BasicNode, Config, SnapshotPolicy};
use tokio::net::TcpListener;

pub use machine::Machine;

// A request is the name of a counter, and its reply is the new value.
openraft::declare_raft_types!(pub Types: D = String, R = u64);

pub type Raft = openraft::Raft<Types>;
pub type Result<T, E = Box<dyn std::error::Error + Send + Sync>> = std::result::Result<T, E>;
type Stored<T> = Result<T, openraft::StorageError<u64>>;

/// The counter that the leader increments.
pub const COUNTER: &str = "visits";

/// A deliberate mistake. examples/README.md describes each.
#[derive(Clone, Copy, PartialEq)]
pub enum Bug {
    CallbackDropped,
    CallbackKept,
    ReplyMissing,
    ApplyFails,
    ApplyBlocks,
    MetricsBorrowed,
    OwnCluster,
}

/// Bugs in the path of a write start at this index, so that the cluster works at first.
const BUG_INDEX: u64 = 5;

/// Starts a node without members.
pub async fn start(id: u64, machine: Machine, bug: Option<Bug>) -> Result<Raft> {
    let config = Config {
        cluster_name: "counters".into(),
        heartbeat_interval: 500, // also the timeout of AppendEntries
        election_timeout_min: 2500,
        election_timeout_max: 4000,
        snapshot_policy: SnapshotPolicy::LogsSinceLast(20),
        max_in_snapshot_log_to_keep: 10,
        ..Config::default()
    };
    Ok(Raft::new(id, config.validate()?.into(), network::Network, log::Log::new(bug), machine).await?)
}

/// Runs node `id` until `stop` completes. Node N listens on `peers[N - 1]`.
pub async fn serve(
    id: u64, listener: TcpListener, peers: &[SocketAddr], machine: Machine, bug: Option<Bug>, stop: impl Future,
) -> Result<()> {
    let raft = start(id, machine, bug).await?;
    let mut members: BTreeMap<_, _> = (1..).zip(peers.iter().map(BasicNode::new)).collect();
    if bug == Some(Bug::OwnCluster) {
        members.retain(|member, _| *member == id);
    }
    if members.keys().next() == Some(&id) {
        raft.initialize(members).await?;
    }
    tokio::select! {
        result = network::listen(listener, &raft) => result?,
        _ = write_while_leader(&raft, bug) => {}
        _ = stop => {}
    }
    // A node whose storage is blocked never completes its shutdown.
    Ok(tokio::time::timeout(Duration::from_secs(5), raft.shutdown()).await.map_err(|_| "the shutdown timed out")??)
}

async fn write_while_leader(raft: &Raft, bug: Option<Bug>) {
    let metrics = raft.metrics();
    loop {
        tokio::time::sleep(Duration::from_millis(100)).await;
        let now = metrics.borrow().clone();
        if bug == Some(Bug::MetricsBorrowed) && now.last_log_index >= Some(BUG_INDEX) {
            let _borrow = metrics.borrow();
            for seconds in 0..=u64::MAX {
                tracing::info!("waiting for {seconds} s");
                tokio::time::sleep(Duration::from_secs(1)).await;
            }
        }
        if now.state.is_leader() {
            match tokio::time::timeout(Duration::from_secs(2), raft.client_write(COUNTER.into())).await {
                Ok(Ok(reply)) => tracing::info!("the counter is {}", reply.data),
                Ok(Err(err)) => tracing::warn!("the increment failed: {err}"),
                Err(_) => tracing::warn!("the increment timed out"),
            }
        }
    }
}
