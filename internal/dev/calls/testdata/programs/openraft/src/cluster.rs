//! Nodes in one process, on the real clock.

use std::collections::BTreeMap;
use std::time::Duration;

use openraft::{BasicNode, Config, SnapshotPolicy};
use openraftcounter::{Bug, COUNTER, Machine, Raft};
use tokio::time::sleep;

use crate::network::Network;
use crate::store::{Log, SlowMachine};

/// It bounds the waits of a test, and is far longer than any of them.
const PATIENCE: Duration = Duration::from_secs(60);

/// How the storage and the transport work.
#[derive(Clone, Copy, Default)]
pub struct Style {
    pub bug: Option<Bug>,

    pub flush_time: Duration,
    /// Of the third write.
    pub apply_time: Duration,
    pub build_time: Duration,
    pub install_time: Duration,

    pub saves_committed: bool,
    pub reads_one_entry: bool,
    pub refuses_batches: bool,
    pub splits_batches: bool,
}

pub struct Cluster {
    network: Network,
    stores: BTreeMap<u64, (Log, SlowMachine)>,
}

pub fn members(count: u64) -> BTreeMap<u64, BasicNode> {
    (1..=count).map(|id| (id, BasicNode::new(format!("host{id}")))).collect()
}

impl Cluster {
    /// Returns nodes that have no membership.
    pub async fn new(size: u64, style: Style) -> Cluster {
        let mut cluster = Cluster { network: Network { style, ..Network::default() }, stores: BTreeMap::new() };
        for id in 1..=size {
            cluster.boot(id).await;
        }
        cluster
    }

    /// Returns nodes that have elected node 1 and committed some writes.
    pub async fn start(size: u64, style: Style) -> Cluster {
        let cluster = Cluster::new(size, style).await;
        cluster.node(1).initialize(members(size)).await.unwrap();
        cluster.write(2).await;
        cluster
    }

    /// Starts a node, with what it has stored if it ran before.
    pub async fn boot(&mut self, id: u64) {
        // Elections are left to the tests, so that a busy machine causes none.
        let config = Config {
            heartbeat_interval: 500,
            election_timeout_min: 1000,
            election_timeout_max: 1200,
            enable_elect: false,
            install_snapshot_timeout: PATIENCE.as_millis() as u64,
            snapshot_policy: SnapshotPolicy::Never,
            snapshot_max_chunk_size: 4,
            max_in_snapshot_log_to_keep: 0,
            ..Config::default()
        };

        let style = self.network.style;
        let empty = (Log::new(style), SlowMachine { machine: Machine::new(style.bug), style });
        let (log, machine) = self.stores.entry(id).or_insert(empty).clone();

        let raft = Raft::new(id, config.validate().unwrap().into(), self.network.clone(), log, machine).await.unwrap();
        self.network.running.lock().unwrap().insert(id, raft);
    }

    pub async fn stop(&self, id: u64) {
        let raft = self.network.running.lock().unwrap().remove(&id).unwrap();
        raft.shutdown().await.unwrap();
    }

    /// Loses the state machine of a stopped node, and keeps its log.
    pub fn forget_state(&mut self, id: u64) {
        self.stores.get_mut(&id).unwrap().1.machine = Machine::new(None);
    }

    pub fn node(&self, id: u64) -> Raft {
        self.network.running.lock().unwrap()[&id].clone()
    }

    /// Waits for an election if need be.
    pub async fn leader(&self) -> Raft {
        for _ in 0..PATIENCE.as_millis() / 20 {
            let running = self.network.running.lock().unwrap().clone();
            if let Some(leader) = running.into_values().find(|raft| raft.metrics().borrow().state.is_leader()) {
                return leader;
            }
            sleep(Duration::from_millis(20)).await;
        }
        panic!("no node leads");
    }

    pub async fn write(&self, count: usize) {
        for _ in 0..count {
            self.leader().await.client_write(COUNTER.into()).await.unwrap();
        }
    }

    /// Waits until a node has applied what the leader has.
    pub async fn catch_up(&self, id: u64) {
        let applied = self.leader().await.metrics().borrow().last_applied.map(|entry| entry.index);
        self.node(id).wait(Some(PATIENCE)).applied_index_at_least(applied, "catch up").await.unwrap();
    }

    /// Restarts node 3 behind the leader's log, which is purged if `purges` is set.
    pub async fn outrun(&mut self, purges: bool) {
        self.catch_up(3).await;
        self.stop(3).await;
        self.write(4).await;

        if purges {
            let leader = self.leader().await;
            leader.trigger().snapshot().await.unwrap();
            leader.wait(Some(PATIENCE)).metrics(|metrics| metrics.purged.is_some(), "purge").await.unwrap();
        }
        self.boot(3).await;
    }
}
