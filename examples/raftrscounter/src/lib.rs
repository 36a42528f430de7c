//! A replicated counter on raft-rs. The leader increments it on every tick.
//! Storage is in memory, so a node that has stopped must not rejoin its cluster.

mod raft_log;

use std::net::{SocketAddr, UdpSocket};
use std::thread::{self, Scope};
use std::time::{Duration, Instant};

use protobuf::Message as _;
use raft::{prelude::*, storage::MemStorage, LightReady, StateRole};

pub type Result<T> = std::result::Result<T, Box<dyn std::error::Error + Send + Sync>>;

const GROUP: &str = "counter-0";
const TICK: Duration = Duration::from_millis(100);

/// The Ready loop: three correct styles, and two bugs in the first style.
#[derive(Clone, Copy, PartialEq)]
pub enum Mode {
    Advance,
    AdvanceAppend,
    Async,
    NoResponses,
    NoStore,
}

/// Runs node `id` until `done`, which gets the counter on every tick, returns true.
/// Node N listens on `peers[N - 1]`. Pending sends finish before this returns.
pub fn serve(
    id: u64,
    socket: &UdpSocket,
    peers: &[SocketAddr],
    mode: Mode,
    mut done: impl FnMut(u64) -> bool,
) -> Result<()> {
    let config = Config {
        pre_vote: true,
        check_quorum: true,
        max_size_per_msg: 1024, // a message must fit in one datagram
        ..Config::new(id)
    };
    let store = MemStorage::new_with_conf_state((1..=peers.len() as u64, []));
    let raw = RawNode::new(
        &config,
        store,
        &slog::Logger::root(slog::Discard, slog::o!()),
    )?;
    socket.set_read_timeout(Some(TICK / 10))?;
    thread::scope(|senders| {
        let mut node = Node {
            raw,
            socket,
            peers,
            senders,
            mode,
            counter: 0,
        };
        let mut ticked = Instant::now();
        loop {
            node.receive();
            if ticked.elapsed() >= TICK {
                if done(node.counter) {
                    tracing::info!("Shutting down node {id}, counter={}", node.counter);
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
    mode: Mode,
    counter: u64,
}

impl Node<'_, '_> {
    fn receive(&mut self) {
        let mut buffer = [0; 4096];
        let Ok(size) = self.socket.recv(&mut buffer) else {
            return; // usually the read timeout
        };
        match Message::parse_from_bytes(&buffer[..size]) {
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
        if self.raw.raft.state == StateRole::Leader {
            raft_log::proposing(GROUP, 1);
            self.raw.propose(vec![], vec![1])?;
            raft_log::proposed(GROUP, self.raw.raft.raft_log.last_index());
        }
        Ok(())
    }

    // The log is never compacted, so no Ready contains a snapshot.
    fn handle_ready(&mut self) -> Result<()> {
        let mut ready = self.raw.ready();
        raft_log::ready(GROUP, &self.raw, &ready);
        self.send(ready.take_messages());
        self.apply(ready.take_committed_entries());
        if self.mode != Mode::NoStore {
            self.raw.store().wl().append(ready.entries())?;
        }
        if let Some(state) = ready.hs() {
            self.raw.store().wl().set_hardstate(state.clone());
        }
        let mut messages = ready.take_persisted_messages();
        if self.mode == Mode::NoResponses {
            messages.retain(|m| m.msg_type != MessageType::MsgAppendResponse);
        }
        self.send(messages);

        let mut light = match self.mode {
            Mode::Async => {
                // With a disk, call on_persist_ready when the write has completed.
                let number = ready.number();
                self.raw.advance_append_async(ready);
                self.raw.on_persist_ready(number);
                LightReady::default()
            }
            Mode::AdvanceAppend => self.raw.advance_append(ready),
            _ => self.raw.advance(ready),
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
    fn send(&self, messages: Vec<Message>) {
        if messages.is_empty() {
            raft_log::nothing_to_send(GROUP);
        }
        for message in messages {
            raft_log::sending(GROUP, &message);
            let (socket, peers) = (self.socket, self.peers);
            self.senders.spawn(move || {
                if let Err(err) = transmit(socket, peers, &message) {
                    raft_log::send_failed(message.to, &err);
                }
            });
        }
    }

    fn apply(&mut self, entries: Vec<Entry>) {
        for entry in entries {
            // A new leader's first entry is empty.
            self.counter += u64::from(!entry.data.is_empty());
            raft_log::applied(GROUP, entry.index);
        }
    }
}

fn transmit(socket: &UdpSocket, peers: &[SocketAddr], message: &Message) -> Result<()> {
    let address = peers
        .get((message.to as usize).wrapping_sub(1))
        .ok_or("no address")?;
    socket.send_to(&message.write_to_bytes()?, address)?;
    Ok(())
}
