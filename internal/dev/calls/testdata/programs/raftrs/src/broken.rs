//! Each test breaks the rule of its name, and fails.

use std::thread::sleep;
use std::time::Duration;

use raft::prelude::*;

use crate::cluster::{Cluster, add_learner};
use crate::node::{ELECTION_TICKS, Style};

/// It is longer than the time for which the rules allow a loop to pause.
const STALL: Duration = Duration::from_secs(3);

fn fail() {
    panic!("the cluster does not work");
}

fn with(mistake: &'static str) -> Style {
    Style { mistake, ..Style::default() }
}

/// Returns a cluster that makes the mistake once it works.
fn break_later(mistake: &'static str) -> Cluster {
    let mut cluster = Cluster::start(Style::default());

    cluster.style.mistake = mistake;
    for node in &mut cluster.nodes {
        node.style.mistake = mistake;
        node.raw.mut_store().mistake = mistake;
    }
    cluster
}

fn write_with(mistake: &'static str, ticks: usize) {
    let mut cluster = break_later(mistake);
    cluster.write(2);
    cluster.run(ticks);
    fail();
}

fn outrun_with(mistake: &'static str) {
    let mut cluster = break_later(mistake);
    cluster.outrun();
    cluster.run(ELECTION_TICKS);
    fail();
}

fn run_with(style: Style) {
    let mut cluster = Cluster::new(style);
    cluster.elect(1);
    cluster.run(4 * ELECTION_TICKS);
    fail();
}

/// Drops all messages from and to a node.
fn cut<const ID: u64>(message: &mut Message) {
    if message.from == ID || message.to == ID {
        message.to = 0;
    }
}

/// Lets node 3 vote for node 1, forget it in a restart, and vote for node 2 in the same term.
fn elect_two() {
    let mut cluster = Cluster::new(Style { configure: Some(|config| config.pre_vote = false), ..Style::default() });

    for (id, transport) in [(1, cut::<2> as fn(&mut Message)), (2, cut::<1>)] {
        cluster.transport = Some(transport);
        cluster.node(id).raw.campaign().unwrap();
        cluster.exchange();
        cluster.node(id).raw.propose(Vec::new(), vec![id as u8]).unwrap();
        cluster.exchange();
        cluster.wipe(3);
    }
    fail();
}

#[test]
fn no_voters() {
    let mut cluster = Cluster::default();
    cluster.add(1, &[]);
    cluster.run(3 * ELECTION_TICKS);
    fail();
}

#[test]
fn no_advance() {
    run_with(with("no-advance"));
}

#[test]
fn loop_panicked() {
    let mut cluster = Cluster::start(Style::default());
    let node = cluster.nodes.pop().unwrap();

    let _ = std::thread::spawn(move || {
        let _node = node;
        panic!("an entry cannot be decoded");
    })
    .join();
    cluster.run(3 * ELECTION_TICKS);
    fail();
}

#[test]
fn loop_stopped() {
    let _cluster = Cluster::start(Style::default());
    sleep(STALL);
    fail();
}

#[test]
fn call_inside_ready() {
    write_with("call-inside-ready", 0);
}

#[test]
fn snapshot_not_stored() {
    outrun_with("snapshot-not-stored");
}

#[test]
fn entries_not_stored() {
    write_with("entries-not-stored", 0);
}

#[test]
fn stale_suffix() {
    let mut cluster = break_later("stale-suffix");
    cluster.transport = Some(cut::<1>);
    cluster.write(4);

    // The next leader replaces the four entries of node 1 by one.
    cluster.run(6 * ELECTION_TICKS);
    cluster.transport = None;
    cluster.run(2);
    fail();
}

#[test]
fn not_taken() {
    write_with("not-taken", ELECTION_TICKS);
}

#[test]
fn no_ready() {
    write_with("no-ready", 11 * ELECTION_TICKS);
}

#[test]
fn never_ticked() {
    let mut cluster = Cluster::new(Style::default());
    for _ in 0..30 {
        cluster.exchange();
        sleep(STALL / 30);
    }
    fail();
}

#[test]
fn tick_gap() {
    let mut cluster = Cluster::start(Style::default());
    cluster.node(3).is_quiesced = true;
    for _ in 0..3 * ELECTION_TICKS {
        sleep(Duration::from_millis(60));
        cluster.run(1);
    }
    fail();
}

#[test]
fn no_persist_notice() {
    run_with(Style { disk_ticks: 1, ..with("no-persist-notice") });
}

#[test]
fn hardstate_not_stored() {
    let mut cluster = Cluster::start(with("hardstate-not-stored"));
    cluster.node(2).applied = 0;
    cluster.restart(2);
    cluster.run(2);
    fail();
}

#[test]
fn sent_before_stored() {
    let mut cluster = Cluster::start(Style::default());
    cluster.node(1).raw.propose(Vec::new(), vec![1]).unwrap();
    cluster.node(1).work(0);
    cluster.deliver();

    let follower = cluster.node(2);
    follower.outbox = follower.raw.ready().take_persisted_messages();
    cluster.deliver();
    cluster.restart(2);
    cluster.run(2);
    fail();
}

#[test]
fn conf_not_stored() {
    let mut cluster = break_later("conf-not-stored");
    cluster.node(1).raw.propose_conf_change(Vec::new(), add_learner(3)).unwrap();
    cluster.run(ELECTION_TICKS);
    cluster.restart(2);
    cluster.run(2);
    fail();
}

#[test]
fn restart_lost() {
    let mut cluster = Cluster::start(Style::default());
    cluster.wipe(2);
    cluster.run(2);
    fail();
}

#[test]
fn applied_at_restart() {
    let mut cluster = Cluster::start(Style::default());
    cluster.node(2).applied += 5;
    cluster.restart(2);
    fail();
}

#[test]
fn storage_read() {
    write_with("storage-read", 0);
}

#[test]
fn conf_not_applied() {
    let mut cluster = break_later("conf-not-applied");
    cluster.node(1).raw.propose_conf_change(Vec::new(), add_learner(3)).unwrap();
    cluster.run(2 * ELECTION_TICKS);
    fail();
}

#[test]
fn conf_differs() {
    let mut cluster = Cluster::default();
    cluster.add(1, &[1, 2, 3]);
    cluster.add(2, &[1, 2]);
    cluster.add(3, &[1, 2, 3]);
    cluster.elect(1);
    cluster.write(2);
    fail();
}

#[test]
fn no_advance_apply() {
    run_with(Style { apply_ticks: 1, ..with("no-advance-apply") });
}

#[test]
fn apply_out_of_range() {
    Cluster::start(Style::default()).node(2).raw.advance_apply_to(9);
    fail();
}

#[test]
fn bad_snapshot() {
    outrun_with("bad-snapshot");
}

#[test]
fn no_snapshot_report() {
    let mut cluster = Cluster::start(Style::default());
    cluster.transport = Some(|message| {
        if message.msg_type == MessageType::MsgSnapshot {
            message.to = 0;
        }
    });
    cluster.outrun();
    cluster.run(7 * ELECTION_TICKS);
    fail();
}

#[test]
fn wrong_recipient() {
    write_with("wrong-recipient", 0);
}

#[test]
fn message_changed() {
    let mut cluster = Cluster::start(Style::default());
    cluster.transport = Some(Message::clear_entries);
    cluster.write(2);
    fail();
}

#[test]
fn voter_missing() {
    let mut cluster = Cluster::default();
    cluster.add(1, &[1, 2, 3]);
    cluster.run(4 * ELECTION_TICKS);
    fail();
}

#[test]
fn separate_groups() {
    let mut cluster = Cluster::default();
    cluster.add(1, &[1]);
    cluster.add(2, &[2]);
    cluster.write(2);
    fail();
}

#[test]
fn never_stepped() {
    let mut cluster = Cluster::new(Style::default());
    cluster.transport = Some(|message| {
        if message.msg_type == MessageType::MsgAppendResponse {
            message.to = 0;
        }
    });
    cluster.elect(1);
    cluster.write(2);
    cluster.run(2 * ELECTION_TICKS);
    fail();
}

#[test]
fn forced_leader() {
    let mut cluster = Cluster::new(Style::default());
    cluster.node(1).raw.raft.become_candidate();
    cluster.node(1).raw.raft.become_leader();
    cluster.write(2);
    fail();
}

#[test]
fn double_vote() {
    elect_two();
}

#[test]
fn two_leaders() {
    elect_two();
}

#[test]
fn committed_conflict() {
    elect_two();
}

#[test]
fn library_panic() {
    write_with("library-panic", 0);
}

#[test]
fn call_refused() {
    let mut cluster = Cluster::new(Style::default());
    cluster.run(1);
    let _ = cluster.node(1).raw.propose(Vec::new(), vec![1]);
    fail();
}
