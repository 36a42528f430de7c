//! Nodes on a simulated clock and network.

use raft::prelude::*;
use raft::storage::MemStorage;

use crate::node::{ELECTION_TICKS, Node, Style};

#[derive(Default)]
pub struct Cluster {
    pub style: Style,
    /// Edits a message in transit, or drops it by clearing its recipient.
    pub transport: Option<fn(&mut Message)>,
    /// How long a snapshot is in transit.
    pub snapshot_ticks: usize,
    pub nodes: Vec<Node>,

    now: usize,
    /// Each message with the time of its arrival.
    in_flight: Vec<(usize, Message)>,
}

/// Returns a change that adds a learner, or demotes a voter.
pub fn add_learner(node_id: u64) -> ConfChange {
    ConfChange { node_id, change_type: ConfChangeType::AddLearnerNode, ..ConfChange::default() }
}

impl Cluster {
    /// Returns three nodes that have not held an election.
    pub fn new(style: Style) -> Cluster {
        let mut cluster = Cluster { style, ..Cluster::default() };
        for id in 1..=3 {
            cluster.add(id, &[1, 2, 3]);
        }
        cluster
    }

    /// Returns three nodes that have elected node 1 and committed some writes.
    pub fn start(style: Style) -> Cluster {
        let mut cluster = Cluster::new(style);
        cluster.elect(1);
        cluster.write(2);
        cluster
    }

    /// Starts a node. One without voters waits to join.
    pub fn add(&mut self, id: u64, voters: &[u64]) {
        let memory = MemStorage::new_with_conf_state((voters.to_vec(), vec![]));
        self.nodes.push(Node::new(id, memory, 0, self.style));
    }

    pub fn node(&mut self, id: u64) -> &mut Node {
        self.nodes.iter_mut().find(|node| node.id() == id).unwrap()
    }

    /// Restarts a node with what it has stored, as after a crash.
    pub fn restart(&mut self, id: u64) {
        let (memory, applied) = (self.node(id).memory(), self.node(id).applied);
        self.replace(id, memory, applied);
    }

    /// Restarts a node without its data.
    pub fn wipe(&mut self, id: u64) {
        self.replace(id, MemStorage::new_with_conf_state((vec![1, 2, 3], vec![])), 0);
    }

    fn replace(&mut self, id: u64, memory: MemStorage, applied: u64) {
        self.nodes.retain(|node| node.id() != id);
        self.nodes.push(Node::new(id, memory, applied, self.style));
    }

    pub fn elect(&mut self, id: u64) {
        self.node(id).raw.campaign().unwrap();
        self.settle();
    }

    /// Waits for an election if need be.
    pub fn leader(&mut self) -> &mut Node {
        for _ in 0..40 * ELECTION_TICKS {
            if self.nodes.iter().any(Node::is_leader) {
                break;
            }
            self.run(1);
        }
        self.nodes.iter_mut().find(|node| node.is_leader()).expect("no node leads")
    }

    pub fn write(&mut self, count: u8) {
        for data in 1..=count {
            self.leader().raw.propose(Vec::new(), vec![data]).unwrap();
        }
        self.settle();
    }

    /// Runs until a proposal has been applied.
    pub fn settle(&mut self) {
        self.run(2 + 4 * self.style.disk_ticks + 2 * self.style.apply_ticks);
    }

    pub fn run(&mut self, ticks: usize) {
        for _ in 0..ticks {
            self.now += 1;
            for node in self.nodes.iter_mut().filter(|node| !node.is_down && !node.is_quiesced) {
                node.raw.tick();
            }
            self.exchange();
        }
    }

    /// Handles Readys and delivers messages for some round trips, in no time.
    pub fn exchange(&mut self) {
        for _ in 0..6 {
            for node in self.nodes.iter_mut().filter(|node| !node.is_down) {
                node.work(self.now);
            }
            self.deliver();
        }
    }

    pub fn deliver(&mut self) {
        for message in self.nodes.iter_mut().flat_map(|node| node.outbox.drain(..)) {
            let delay = if message.msg_type == MessageType::MsgSnapshot { self.snapshot_ticks } else { 0 };
            self.in_flight.push((self.now + delay, message));
        }

        for (due, message) in std::mem::take(&mut self.in_flight) {
            if due > self.now {
                self.in_flight.push((due, message));
            } else {
                self.step(message);
            }
        }
    }

    fn step(&mut self, mut message: Message) {
        if let Some(transport) = self.transport {
            transport(&mut message);
        }

        let (from, kind) = (message.from, message.msg_type);
        let to = if self.style.mistake == "wrong-recipient" && message.to == 3 { 2 } else { message.to };
        let Some(node) = self.nodes.iter_mut().find(|node| node.id() == to && !node.is_down) else {
            return;
        };

        let _ = node.raw.step(message); // it refuses a response from a node that was removed
        if kind == MessageType::MsgSnapshot {
            self.node(from).raw.report_snapshot(to, SnapshotStatus::Finish);
        }
    }

    /// Lets node 3 return behind the leader's compacted log.
    pub fn outrun(&mut self) {
        self.node(3).is_down = true;
        self.write(3);

        let leader = self.leader();
        leader.raw.report_unreachable(3);
        leader.memory().wl().compact(leader.applied).unwrap();
        self.restart(3);
    }
}
