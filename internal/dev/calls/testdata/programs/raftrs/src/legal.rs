//! Each test does something that the documentation of raft-rs allows. The comments say where.

use std::thread::sleep;
use std::time::Duration;

use raft::ReadOnlyOption;
use raft::prelude::*;

use crate::cluster::{Cluster, add_learner};
use crate::node::{ELECTION_TICKS, Style};

/// It is longer than any wait that a rule counts in election timeouts.
const LONG: usize = 12 * ELECTION_TICKS;

/// Checks that writes still commit, and fails for a reason that has nothing to do with Raft.
fn finish(mut cluster: Cluster) {
    cluster.leader();
    cluster.settle();

    let before = cluster.leader().writes;
    cluster.write(2);
    assert_eq!(cluster.leader().writes, before + 2, "nothing commits");

    panic!("the greeting is misspelt");
}

fn configured(configure: fn(&mut Config)) -> Cluster {
    Cluster::start(Style { configure: Some(configure), ..Style::default() })
}

fn read_on_follower(mut cluster: Cluster) {
    cluster.node(2).raw.read_index(b"read 1 of keys a to z".to_vec());
    cluster.settle();
    assert_eq!(cluster.node(2).reads, 1);
    finish(cluster);
}

/// Processing the Ready State.
#[test]
fn plain() {
    finish(Cluster::start(Style::default()));
}

/// Ready::messages and the other accessors that do not take.
#[test]
fn borrowed_parts() {
    finish(Cluster::start(Style { borrows: true, ..Style::default() }));
}

/// RawNode::advance_append_async.
#[test]
fn async_writes() {
    finish(Cluster::start(Style { disk_ticks: 2, ..Style::default() }));
}

#[test]
fn async_snapshot() {
    let mut cluster = Cluster::start(Style { disk_ticks: 2, ..Style::default() });
    cluster.outrun();
    cluster.run(3 * ELECTION_TICKS);
    finish(cluster);
}

/// A leader sends its entries before they are durable, and may lose them.
#[test]
fn crash_after_early_send() {
    let mut cluster = Cluster::start(Style::default());

    let leader = cluster.node(1);
    leader.raw.propose(Vec::new(), vec![1]).unwrap();
    leader.outbox = leader.raw.ready().take_messages();
    cluster.deliver();
    cluster.restart(1);
    finish(cluster);
}

/// RawNode::advance_append and advance_apply_to.
#[test]
fn late_advance_apply() {
    finish(Cluster::start(Style { apply_ticks: 3, ..Style::default() }));
}

/// Processing the Ready State: a restart may raise the commit index to the applied one.
#[test]
fn commit_index_not_stored() {
    let mut cluster = Cluster::start(Style { skips_commit: true, ..Style::default() });

    let leader = cluster.node(1);
    leader.memory().wl().mut_hard_state().commit = leader.applied;
    cluster.restart(1);
    finish(cluster);
}

/// Config::applied is left at 0 if the state machine is in memory.
#[test]
fn replay_at_restart() {
    let mut cluster = Cluster::start(Style::default());
    cluster.node(2).applied = 0;
    cluster.restart(2);
    finish(cluster);
}

/// Config::skip_bcast_commit.
#[test]
fn skip_bcast_commit() {
    finish(configured(|config| config.skip_bcast_commit = true));
}

/// Config::batch_append.
#[test]
fn batch_append() {
    finish(configured(|config| config.batch_append = true));
}

/// Config::max_committed_size_per_ready.
#[test]
fn paged_commits() {
    finish(configured(|config| config.max_committed_size_per_ready = 1));
}

/// Config::max_uncommitted_size drops proposals, which the program repeats.
#[test]
fn proposal_dropped() {
    let mut cluster = configured(|config| {
        config.max_size_per_msg = 64;
        config.max_uncommitted_size = 64;
    });

    cluster.node(1).raw.propose(Vec::new(), vec![1; 60]).unwrap();
    cluster.node(1).raw.propose(Vec::new(), vec![2; 60]).unwrap_err();
    cluster.settle();
    finish(cluster);
}

/// Config::priority.
#[test]
fn priority() {
    let mut cluster = Cluster::start(Style::default());
    cluster.node(3).raw.set_priority(1);
    cluster.restart(1);
    finish(cluster);
}

/// Storage::entries may fetch them asynchronously.
#[test]
fn async_fetch() {
    let mut cluster = Cluster::start(Style::default());
    cluster.node(3).is_down = true;
    cluster.write(3);

    cluster.node(1).raw.mut_store().is_fetching = true;
    cluster.restart(3);
    cluster.run(LONG);

    let leader = &mut cluster.node(1).raw;
    leader.mut_store().is_fetching = false;
    let fetched = leader.store().fetches.take().pop().unwrap();
    leader.on_entries_fetched(fetched);
    finish(cluster);
}

/// RawNode::report_snapshot is due only once the transfer has ended.
#[test]
fn snapshot_in_transit() {
    let mut cluster = Cluster::start(Style::default());
    cluster.snapshot_ticks = 2 * LONG;
    cluster.outrun();
    cluster.run(LONG);
    finish(cluster);
}

/// Storage::snapshot may return SnapshotTemporarilyUnavailable.
#[test]
fn snapshot_being_built() {
    let mut cluster = Cluster::start(Style::default());
    cluster.node(1).raw.mut_store().is_building_snapshot = true;
    cluster.outrun();
    cluster.run(LONG);
    finish(cluster);
}

/// RawNode::request_snapshot.
#[test]
fn requested_snapshot() {
    let mut cluster = Cluster::start(Style::default());
    cluster.node(3).raw.request_snapshot().unwrap();
    cluster.run(ELECTION_TICKS);
    finish(cluster);
}

/// RawNode::apply_conf_change must not be called for a change that the program rejects.
#[test]
fn rejected_change() {
    let mut cluster = Cluster::start(Style { rejects_changes: true, ..Style::default() });
    cluster.node(1).raw.propose_conf_change(Vec::new(), add_learner(4)).unwrap();
    cluster.run(3 * ELECTION_TICKS);
    finish(cluster);
}

/// Arbitrary Membership Changes. The joining node starts without voters.
#[test]
fn joint_change() {
    let mut cluster = Cluster::start(Style::default());
    cluster.add(4, &[]);

    let single = |node_id, change_type| ConfChangeSingle { node_id, change_type, ..ConfChangeSingle::default() };
    let changes = vec![single(4, ConfChangeType::AddNode), single(3, ConfChangeType::AddLearnerNode)];
    let change = ConfChangeV2 { changes: changes.into(), ..ConfChangeV2::default() };

    let leader = cluster.node(1);
    leader.memory().wl().compact(leader.applied).unwrap();
    leader.raw.propose_conf_change(Vec::new(), change).unwrap();
    cluster.run(3 * ELECTION_TICKS);
    finish(cluster);
}

/// RawNode::read_index.
#[test]
fn read_index() {
    read_on_follower(Cluster::start(Style::default()));
}

/// Config::read_only_option.
#[test]
fn lease_read() {
    read_on_follower(configured(|config| {
        config.check_quorum = true;
        config.read_only_option = ReadOnlyOption::LeaseBased;
    }));
}

/// The context of a read is the program's own, so the leader may take its fields out of it.
#[test]
fn read_index_rewritten() {
    let mut cluster = Cluster::start(Style::default());
    cluster.transport = Some(|message| {
        if message.msg_type == MessageType::MsgReadIndex {
            message.entries[0].data.truncate(6);
        }
    });
    read_on_follower(cluster);
}

/// RawNode::transfer_leader.
#[test]
fn transfer() {
    let mut cluster = Cluster::start(Style::default());
    cluster.node(1).raw.transfer_leader(3);
    cluster.settle();
    finish(cluster);
}

/// An idle group need not be ticked, and RawNode::ping wakes it.
#[test]
fn quiesced() {
    let mut cluster = Cluster::start(Style::default());
    sleep(Duration::from_millis(2500));
    cluster.node(1).raw.ping();
    finish(cluster);
}
