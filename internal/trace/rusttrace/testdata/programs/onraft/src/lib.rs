//! Three raft-rs nodes on one thread.

use raft::{prelude::*, storage::MemStorage};

pub struct Cluster {
    pub nodes: Vec<RawNode<MemStorage>>,
    /// The bug under test: the loop ignores `Ready::persisted_messages`.
    pub drops_replies: bool,
}

impl Cluster {
    pub fn elect() -> Cluster {
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let start = |id| {
            let store = MemStorage::new_with_conf_state((vec![1, 2, 3], vec![]));
            RawNode::new(&Config::new(id), store, &logger).unwrap()
        };
        let mut cluster = Cluster { nodes: (1..=3).map(start).collect(), drops_replies: false };
        cluster.nodes[0].campaign().unwrap();
        cluster.settle();
        cluster
    }

    /// Returns when every node has applied one more entry.
    pub fn write(&mut self) {
        self.nodes[0].propose(vec![], b"secret payload".to_vec()).unwrap();
        let index = self.nodes[0].raft.raft_log.last_index();
        for _ in 0..100 {
            self.settle();
            if self.nodes.iter().all(|n| n.raft.raft_log.applied == index) {
                return;
            }
            for node in &mut self.nodes {
                node.tick();
            }
        }
        panic!("entry {index} was not applied");
    }

    pub fn tick(&mut self) {
        self.settle();
        for node in &mut self.nodes {
            node.tick();
        }
    }

    fn settle(&mut self) {
        while let Some(node) = self.nodes.iter_mut().find(|n| n.has_ready()) {
            for message in handle_ready(node, self.drops_replies) {
                self.nodes[message.to as usize - 1].step(message).unwrap();
            }
        }
    }
}

fn handle_ready(node: &mut RawNode<MemStorage>, drops_replies: bool) -> Vec<Message> {
    let mut ready = node.ready();
    let mut outbox = ready.take_messages();
    node.store().wl().append(ready.entries()).unwrap();
    if let Some(state) = ready.hs() {
        node.store().wl().set_hardstate(state.clone());
    }
    if !drops_replies {
        outbox.extend(ready.take_persisted_messages());
    }
    ready.take_committed_entries();
    let mut light = node.advance(ready);
    outbox.extend(light.take_messages());
    light.take_committed_entries();
    node.advance_apply();
    outbox
}
