//! One node and its Ready loop.

use protobuf::Message as _;
use raft::StateRole;
use raft::prelude::*;
use raft::storage::MemStorage;

use crate::store::Store;

/// It is small, so that a trace of many election timeouts is short.
pub const ELECTION_TICKS: usize = 5;

/// How the loop works. The default is the loop of the library's documentation.
#[derive(Clone, Copy, Default)]
pub struct Style {
    /// The rule that the loop breaks.
    pub mistake: &'static str,
    pub configure: Option<fn(&mut Config)>,
    /// How often asynchronous writes are synced. Writes are synchronous if it is 0.
    pub disk_ticks: usize,
    /// How often the applied index is reported. `advance` reports it if this is 0.
    pub apply_ticks: usize,
    /// The loop copies the parts of a Ready, and takes none.
    pub borrows: bool,
    /// The commit index of a LightReady is not stored.
    pub skips_commit: bool,
    pub rejects_changes: bool,
}

pub struct Node {
    pub raw: RawNode<Store>,
    pub style: Style,
    pub is_down: bool,
    /// It is not ticked.
    pub is_quiesced: bool,
    pub outbox: Vec<Message>,
    /// The number of each Ready that is not synced, and the messages that wait for that.
    unsynced: Vec<(u64, Vec<Message>)>,

    // The state machine.
    pub applied: u64,
    pub writes: usize,
    pub reads: usize,
}

impl Node {
    pub fn new(id: u64, memory: MemStorage, applied: u64, style: Style) -> Node {
        let mut config = Config {
            id,
            applied,
            election_tick: ELECTION_TICKS,
            heartbeat_tick: 1,
            pre_vote: true,
            max_size_per_msg: 1 << 20,
            ..Config::default()
        };
        if let Some(configure) = style.configure {
            configure(&mut config);
        }

        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let raw = RawNode::new(&config, Store::new(memory, style.mistake), &logger).unwrap();
        Node {
            raw,
            style,
            is_down: false,
            is_quiesced: false,
            outbox: Vec::new(),
            unsynced: Vec::new(),
            applied,
            writes: 0,
            reads: 0,
        }
    }

    pub fn id(&self) -> u64 {
        self.raw.raft.id
    }

    pub fn is_leader(&self) -> bool {
        !self.is_down && self.raw.raft.state == StateRole::Leader
    }

    pub fn memory(&self) -> MemStorage {
        self.raw.store().memory.clone()
    }

    fn breaks(&self, rule: &str) -> bool {
        self.style.mistake == rule
    }

    /// Does what the node's threads would do side by side.
    pub fn work(&mut self, now: usize) {
        if now.is_multiple_of(self.style.disk_ticks.max(1)) {
            self.sync();
        }
        if self.raw.has_ready() && !self.breaks("no-ready") {
            self.handle_ready();
        }

        // A snapshot counts as applied only once it is synced.
        let log = &self.raw.raft.raft_log;
        let is_reportable = log.applied < self.applied && self.applied <= log.persisted;
        let is_apply_due = is_reportable && now.is_multiple_of(self.style.apply_ticks.max(1));
        if is_apply_due && !self.breaks("no-advance-apply") && !self.breaks("no-advance") {
            self.raw.advance_apply_to(self.applied);
        }
    }

    fn handle_ready(&mut self) {
        let mut ready = self.raw.ready();
        self.reads += ready.read_states().len();

        let (messages, committed) = match self.style.borrows {
            true => (ready.messages().to_vec(), ready.committed_entries().clone()),
            false => (ready.take_messages(), ready.take_committed_entries()),
        };
        self.outbox.extend(messages);
        self.save(&ready);
        self.apply(committed);

        let responses = match self.style.borrows {
            _ if self.breaks("not-taken") => Vec::new(),
            true => ready.persisted_messages().to_vec(),
            false => ready.take_persisted_messages(),
        };
        if self.style.disk_ticks > 0 {
            self.unsynced.push((ready.number(), responses));
            self.raw.advance_append_async(ready);
            return;
        }

        self.outbox.extend(responses);
        if self.breaks("call-inside-ready") && self.is_leader() {
            let _ = self.raw.propose(Vec::new(), vec![1]);
        }
        if !self.breaks("no-advance") {
            self.advance(ready);
        }
    }

    fn advance(&mut self, ready: Ready) {
        let mut light = match self.style.apply_ticks {
            0 => self.raw.advance(ready),
            _ => self.raw.advance_append(ready),
        };
        if let Some(commit) = light.commit_index().filter(|_| !self.style.skips_commit) {
            self.memory().wl().mut_hard_state().commit = commit;
        }

        let (messages, committed) = match self.style.borrows {
            true => (light.messages().to_vec(), light.committed_entries().clone()),
            false => (light.take_messages(), light.take_committed_entries()),
        };
        self.outbox.extend(messages);
        self.apply(committed);
    }

    /// Reports all waiting writes after one fsync.
    fn sync(&mut self) {
        let synced = std::mem::take(&mut self.unsynced);
        if let Some((number, _)) = synced.last().filter(|_| !self.breaks("no-persist-notice")) {
            self.raw.on_persist_ready(*number);
        }
        self.outbox.extend(synced.into_iter().flat_map(|(_, responses)| responses));
    }

    fn save(&mut self, ready: &Ready) {
        let memory = self.memory();

        if !ready.snapshot().is_empty() && !self.breaks("snapshot-not-stored") {
            memory.wl().apply_snapshot(ready.snapshot().clone()).unwrap();
            self.applied = ready.snapshot().get_metadata().index;
        }
        if !self.breaks("entries-not-stored") {
            memory.wl().append(ready.entries()).unwrap();
        }
        if !self.breaks("hardstate-not-stored")
            && let Some(state) = ready.hs()
        {
            memory.wl().set_hardstate(state.clone());
        }
    }

    fn apply(&mut self, entries: Vec<Entry>) {
        for entry in entries {
            self.applied = entry.index;

            match entry.entry_type {
                EntryType::EntryNormal => self.writes += usize::from(!entry.data.is_empty()),
                _ => self.apply_change(&entry),
            }
        }
    }

    fn apply_change(&mut self, entry: &Entry) {
        if self.style.rejects_changes || self.breaks("conf-not-applied") && self.id() == 2 {
            return;
        }

        let members = match entry.entry_type {
            EntryType::EntryConfChange => {
                self.raw.apply_conf_change(&ConfChange::parse_from_bytes(&entry.data).unwrap())
            }
            _ => self.raw.apply_conf_change(&ConfChangeV2::parse_from_bytes(&entry.data).unwrap()),
        };
        if !self.breaks("conf-not-stored") {
            self.memory().wl().set_conf_state(members.unwrap());
        }
    }
}
