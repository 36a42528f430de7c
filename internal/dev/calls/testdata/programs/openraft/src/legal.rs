//! Each test does something that the documentation of openraft allows. The comments say where.

use std::time::Duration;

use openraft::BasicNode;
use openraftcounter::COUNTER;
use tokio::time::sleep;

use crate::cluster::{Cluster, Style, members};

/// It is longer than any wait that the rules allow.
const LONG: Duration = Duration::from_secs(4);

/// Checks that writes still commit, and fails for a reason that has nothing to do with Raft.
async fn finish(cluster: Cluster) {
    cluster.write(2).await;
    panic!("the greeting is misspelt");
}

async fn catch_up_with(style: Style, purges: bool) {
    let mut cluster = Cluster::start(3, style).await;
    cluster.outrun(purges).await;
    cluster.catch_up(3).await;
    finish(cluster).await;
}

async fn rebuild_state_with(style: Style) {
    let mut cluster = Cluster::start(3, style).await;
    cluster.catch_up(3).await;
    cluster.stop(3).await;
    cluster.forget_state(3);

    cluster.boot(3).await;
    cluster.catch_up(3).await;
    finish(cluster).await;
}

#[tokio::test]
async fn plain() {
    finish(Cluster::start(3, Style::default()).await).await;
}

/// FAQ: a single node.
#[tokio::test]
async fn single_node() {
    finish(Cluster::start(1, Style::default()).await).await;
}

/// Raft::initialize may be called on all nodes with the same members, and its refusal may be ignored.
#[tokio::test]
async fn initialize_everywhere() {
    let cluster = Cluster::start(3, Style::default()).await;
    for id in 1..=3 {
        cluster.catch_up(id).await;
        cluster.node(id).initialize(members(3)).await.unwrap_err();
    }
    finish(cluster).await;
}

/// RaftLogStorage::append may call its callback after it returns.
#[tokio::test]
async fn late_callback() {
    finish(Cluster::start(3, Style { flush_time: Duration::from_millis(100), ..Style::default() }).await).await;
}

/// RaftStateMachine::apply has no deadline.
#[tokio::test]
async fn slow_apply() {
    let cluster = Cluster::start(3, Style { apply_time: Duration::from_millis(1500), ..Style::default() }).await;
    cluster.catch_up(2).await;
    cluster.catch_up(3).await;
    cluster.write(1).await;

    // A follower that is still applying at the end could as well be blocked.
    cluster.catch_up(2).await;
    cluster.catch_up(3).await;
    finish(cluster).await;
}

/// RaftStateMachine::apply need not persist the state, and RaftLogStorage::save_committed is optional.
#[tokio::test]
async fn state_in_memory() {
    rebuild_state_with(Style::default()).await;
}

#[tokio::test]
async fn committed_saved() {
    rebuild_state_with(Style { saves_committed: true, ..Style::default() }).await;
}

/// FAQ: a restart needs no call.
#[tokio::test]
async fn leader_restart() {
    let mut cluster = Cluster::start(3, Style::default()).await;
    cluster.stop(1).await;
    cluster.boot(1).await;
    finish(cluster).await;
}

/// RaftLogReader::limited_get_log_entries may return only the first entries.
#[tokio::test]
async fn limited_reads() {
    catch_up_with(Style { reads_one_entry: true, ..Style::default() }, false).await;
}

/// RaftNetwork::append_entries may return PayloadTooLarge.
#[tokio::test]
async fn payload_too_large() {
    catch_up_with(Style { refuses_batches: true, ..Style::default() }, false).await;
}

/// AppendEntriesResponse::PartialSuccess.
#[tokio::test]
async fn partial_success() {
    catch_up_with(Style { splits_batches: true, ..Style::default() }, false).await;
}

/// Trigger::snapshot, and Config::snapshot_max_chunk_size.
#[tokio::test]
async fn snapshot_in_chunks() {
    catch_up_with(Style::default(), true).await;
}

/// RaftSnapshotBuilder::build_snapshot runs beside apply, and has no deadline.
#[tokio::test]
async fn snapshot_being_built() {
    let cluster = Cluster::start(3, Style { build_time: 10 * LONG, ..Style::default() }).await;
    cluster.node(1).trigger().snapshot().await.unwrap();
    sleep(LONG).await;
    finish(cluster).await;
}

/// RaftStateMachine::install_snapshot has Config::install_snapshot_timeout.
#[tokio::test]
async fn snapshot_being_installed() {
    let mut cluster = Cluster::start(3, Style { install_time: 10 * LONG, ..Style::default() }).await;
    cluster.outrun(true).await;
    sleep(LONG).await;
    finish(cluster).await;
}

/// Raft::add_learner need not wait, and the learner may start later.
#[tokio::test]
async fn late_learner() {
    let mut cluster = Cluster::start(3, Style::default()).await;
    cluster.node(1).add_learner(4, BasicNode::new("host4"), false).await.unwrap();
    sleep(LONG).await;

    cluster.boot(4).await;
    cluster.catch_up(4).await;
    finish(cluster).await;
}

/// A node may wait to be added.
#[tokio::test]
async fn spare_node() {
    let mut cluster = Cluster::start(3, Style::default()).await;
    cluster.boot(4).await;
    sleep(LONG).await;
    finish(cluster).await;
}

/// FAQ: how to remove a node.
#[tokio::test]
async fn removed_node() {
    let cluster = Cluster::start(3, Style::default()).await;
    cluster.node(1).change_membership([1, 3], false).await.unwrap();
    cluster.stop(2).await;
    sleep(LONG).await;
    finish(cluster).await;
}

/// RuntimeConfigHandle::tick and heartbeat may turn them off.
#[tokio::test]
async fn quiesced() {
    let cluster = Cluster::start(3, Style::default()).await;
    for id in 1..=3 {
        cluster.node(id).runtime_config().tick(false);
        cluster.node(id).runtime_config().heartbeat(false);
    }
    sleep(LONG).await;
    finish(cluster).await;
}

/// Trigger::elect, once the leader's lease has expired.
#[tokio::test]
async fn triggered_election() {
    let cluster = Cluster::start(3, Style::default()).await;
    cluster.catch_up(2).await;
    cluster.node(1).runtime_config().heartbeat(false);
    sleep(LONG).await;

    cluster.node(2).trigger().elect().await.unwrap();
    cluster.node(1).wait(Some(10 * LONG)).current_leader(2, "election").await.unwrap();
    finish(cluster).await;
}

/// Raft::client_write on a follower returns ForwardToLeader, and the receiver of client_write_ff may be dropped.
#[tokio::test]
async fn unanswered_writes() {
    let cluster = Cluster::start(3, Style::default()).await;
    cluster.node(2).client_write(COUNTER.into()).await.unwrap_err();
    drop(cluster.node(1).client_write_ff(COUNTER.into()).await.unwrap());
    finish(cluster).await;
}
