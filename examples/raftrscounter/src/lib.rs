//! A replicated counter on raft-rs. The leader increments it on every tick.
//! Storage is in memory, so a node that has stopped must not rejoin its cluster.

mod disk;
mod library_log;
mod raft_log;

use std::collections::VecDeque;
use std::net::{SocketAddr, UdpSocket};
use std::sync::mpsc::Sender;
use std::thread::{self, Scope};
use std::time::{Duration, Instant};

use protobuf::Message as _;
use raft::{StateRole, prelude::*, storage::MemStorage};

pub type Result<T> = std::result::Result<T, Box<dyn std::error::Error + Send + Sync>>;

const GROUP: &str = "counter-0";
const MAX_BATCH: usize = 64;
const TICK: Duration = Duration::from_millis(100);
const CLIENT_TIMEOUT: Duration = Duration::from_secs(5);
const WRITES_THAT_FIT: u64 = 10; // with Bug::DiskFull

/// The correct ways to finish a Ready.
#[derive(Clone, Copy)]
pub enum Style {
    Advance,
    AdvanceAppend,
    Async,
}

/// A deliberate mistake. examples/README.md describes each.
#[derive(Clone, Copy, PartialEq)]
pub enum Bug {
    NoAppends,
    NoResponses,
    ResponsesLost,
    NotTaken,
    NoStore,
    DiskFull,
}

/// Runs node `id` until `done`, which gets the counter on every tick, returns true.
/// Node N listens on `peers[N - 1]`. Pending sends finish before this returns.
pub fn serve(
    id: u64, socket: &UdpSocket, peers: &[SocketAddr], style: Style, bug: Option<Bug>,
    mut done: impl FnMut(u64) -> bool,
) -> Result<()> {
    // With this span, raftdiag can read the lines of all nodes from one stream.
    let _span = tracing::info_span!("raft", node_id = id).entered();
    let config = Config {
        pre_vote: true,
        check_quorum: true,
        max_size_per_msg: 1024, // a message must fit in one datagram
        ..Config::new(id)
    };
    let store = MemStorage::new_with_conf_state((1..=peers.len() as u64, []));
    let raw = RawNode::new(&config, store, &library_log::logger())?;
    raft_log::started(GROUP, &raw);
    socket.set_read_timeout(Some(TICK / 10))?;
    thread::scope(|senders| {
        let (disk, synced) = disk::start(senders);
        let mut node = Node { raw, socket, peers, senders, disk, style, bug, counter: 0, waiting: VecDeque::new() };
        let mut ticked = Instant::now();
        loop {
            node.receive()?;
            for (number, messages) in synced.try_iter() {
                node.raw.on_persist_ready(number);
                node.send(messages);
            }
            if ticked.elapsed() >= TICK {
                if done(node.counter) {
                    raft_log::stopping(GROUP, id);
                    return Ok(());
                }
                ticked = Instant::now();
                node.tick()?;
            }
            if node.raw.has_ready() {
                node.handle_ready()?;
            }
        }
    })
}

struct Node<'scope, 'env> {
    raw: RawNode<MemStorage>,
    socket: &'env UdpSocket,
    peers: &'env [SocketAddr],
    senders: &'scope Scope<'scope, 'env>,
    disk: Sender<disk::Write>,
    style: Style,
    bug: Option<Bug>,
    counter: u64,
    /// The index, the term and the start of each increment that has no result yet.
    waiting: VecDeque<(u64, u64, Instant)>,
}

impl Node<'_, '_> {
    /// Waits briefly for a message, then steps all that have arrived, so that one Ready covers them.
    fn receive(&mut self) -> Result<()> {
        let mut buffer = [0; 4096];
        for _ in 0..MAX_BATCH {
            let Ok(size) = self.socket.recv(&mut buffer) else {
                break; // usually the read timeout
            };
            self.step(&buffer[..size]);
            self.socket.set_nonblocking(true)?;
        }
        Ok(self.socket.set_nonblocking(false)?)
    }

    fn step(&mut self, datagram: &[u8]) {
        match Message::parse_from_bytes(datagram) {
            Ok(message)
                if self.bug == Some(Bug::ResponsesLost) && message.msg_type == MessageType::MsgAppendResponse => {}
            Ok(message) => {
                raft_log::received(GROUP, &message);
                if let Err(err) = self.raw.step(message) {
                    raft_log::step_failed(&err);
                }
            }
            Err(err) => tracing::warn!("Ignoring a malformed datagram: {err}"),
        }
    }

    fn tick(&mut self) -> Result<()> {
        self.raw.tick();
        while self.waiting.front().is_some_and(|(_, _, start)| start.elapsed() > CLIENT_TIMEOUT) {
            raft_log::proposal_timed_out(GROUP);
            self.waiting.pop_front();
        }
        if self.raw.raft.state == StateRole::Leader {
            raft_log::proposing(GROUP, 1);
            if self.bug == Some(Bug::DiskFull) && self.counter >= WRITES_THAT_FIT {
                raft_log::proposal_failed(GROUP, &"no space left on device");
                return Ok(());
            }
            self.raw.propose(vec![], vec![1])?;
            let index = self.raw.raft.raft_log.last_index();
            raft_log::proposed(GROUP, index);
            self.waiting.push_back((index, self.raw.raft.term, Instant::now()));
        }
        Ok(())
    }

    // The log is never compacted, so no Ready contains a snapshot.
    fn handle_ready(&mut self) -> Result<()> {
        let mut ready = self.raw.ready();
        raft_log::ready(GROUP, &self.raw, &ready);
        self.send(ready.take_messages());
        self.apply(ready.take_committed_entries());
        if self.bug != Some(Bug::NoStore) {
            self.raw.store().wl().append(ready.entries())?;
        }
        if let Some(state) = ready.hs() {
            self.raw.store().wl().set_hardstate(state.clone());
        }
        let messages = if self.bug == Some(Bug::NotTaken) { Vec::new() } else { ready.take_persisted_messages() };
        let mut light = match self.style {
            Style::Advance => {
                self.send(messages);
                self.raw.advance(ready)
            }
            Style::AdvanceAppend => {
                self.send(messages);
                self.raw.advance_append(ready)
            }
            Style::Async => {
                // The entries are readable but not yet durable. The loop continues during the sync.
                self.disk.send((ready.number(), messages))?;
                self.raw.advance_append_async(ready);
                self.raw.advance_apply();
                return Ok(());
            }
        };
        raft_log::light_ready(GROUP, &light);
        if let Some(commit) = light.commit_index() {
            self.raw.store().wl().mut_hard_state().commit = commit;
        }
        self.send(light.take_messages());
        self.apply(light.take_committed_entries());
        self.raw.advance_apply();
        Ok(())
    }

    /// Sends each message in its own thread, so messages may be reordered.
    fn send(&self, mut messages: Vec<Message>) {
        match self.bug {
            Some(Bug::NoAppends) => messages.retain(|m| m.msg_type != MessageType::MsgAppend),
            Some(Bug::NoResponses) => messages.retain(|m| m.msg_type != MessageType::MsgAppendResponse),
            _ => {}
        }
        if messages.is_empty() {
            raft_log::nothing_to_send(GROUP);
        }
        for message in messages {
            raft_log::sending(GROUP, &message);
            let (socket, peers, span) = (self.socket, self.peers, tracing::Span::current());
            self.senders.spawn(move || {
                if let Err(err) = transmit(socket, peers, &message) {
                    span.in_scope(|| raft_log::send_failed(message.to, &err));
                }
            });
        }
    }

    fn apply(&mut self, entries: Vec<Entry>) {
        for entry in entries {
            // A new leader's first entry is empty.
            self.counter += u64::from(!entry.data.is_empty());
            raft_log::applied(GROUP, entry.index);
            self.reply(&entry);
        }
    }

    /// Ends the waits that an applied entry decides: its own, and those for entries of older terms.
    fn reply(&mut self, applied: &Entry) {
        while let Some(&(index, term, _)) = self.waiting.front() {
            if term < applied.term {
                raft_log::proposal_failed(GROUP, &"leadership lost");
            } else if (index, term) == (applied.index, applied.term) {
                raft_log::proposal_done(GROUP, index);
            } else {
                break;
            }
            self.waiting.pop_front();
        }
    }
}

fn transmit(socket: &UdpSocket, peers: &[SocketAddr], message: &Message) -> Result<()> {
    let address = peers.get((message.to as usize).wrapping_sub(1)).ok_or("no address")?;
    socket.send_to(&message.write_to_bytes()?, address)?;
    Ok(())
}
