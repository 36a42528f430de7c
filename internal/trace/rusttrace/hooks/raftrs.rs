//! Records each call that a program makes to raft-rs as one event. It judges nothing.
//! `raftrs.go` inserts the calls of this module into a copy of the library.

use crate::eraftpb::MessageType;
use crate::raftdiag_checkpoint::{older, Change, Saved};
use crate::raftdiag_json::{hash, put, Json, Status};
use crate::raftdiag_ring::{Ring, Waits};
use crate::raftdiag_sink::{now, on_panic, panic_text, Origin};
use crate::{Config, LightReady, Raft, Ready, StateRole, Storage};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::panic::{catch_unwind, resume_unwind, AssertUnwindSafe, Location};
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock};
use std::time::Duration;
use std::{fmt, thread};

/// The pulse distinguishes a blocked loop from a killed process.
const PULSE: Duration = Duration::from_millis(250);
/// A busy loop around `has_ready` would fill the trace, so one call in this time is recorded.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// Programs may store a ConfState late, so it is read back for this many Readys after a change.
const CONF_READS: u8 = 8;

thread_local! {
    static IS_IN_LIBRARY: Cell<bool> = const { Cell::new(false) };
    /// The node and the text of the call in progress, in a program whose panics abort.
    static UNFINISHED: Cell<Option<(u64, String)>> = const { Cell::new(None) };
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(|poisoned| poisoned.into_inner())
}

static TRACE: OnceLock<Option<Mutex<Trace>>> = OnceLock::new();
/// Counts the segments, for threads that do not hold the trace.
static SEGMENT: AtomicU64 = AtomicU64::new(1);

struct Trace {
    ring: Ring,
    /// By the number of the instance.
    nodes: BTreeMap<u64, Saved>,
}

impl Trace {
    fn get() -> Option<MutexGuard<'static, Trace>> {
        TRACE.get()?.as_ref().map(lock)
    }

    fn open(first_node: u64) -> Option<Mutex<Trace>> {
        let ring = Ring::start(first_node)?;
        // Without the thread, only a blocked loop goes unreported.
        let _ = thread::Builder::new().name("raftdiag".into()).spawn(pulse);
        if cfg!(panic = "abort") {
            on_panic(record_abort);
        }
        Some(Mutex::new(Trace { ring, nodes: BTreeMap::new() }))
    }

    fn write(&mut self, node: Option<u64>, text: &str) {
        if !self.ring.has_room(text) {
            self.rotate(text);
        }
        self.ring.write(node, text);
    }

    fn rotate(&mut self, next: &str) {
        let Some(segment) = self.ring.current() else {
            return;
        };
        let (mut waits, mut checkpoint) = (Waits::default(), Vec::new());
        for node in self.nodes.values_mut() {
            let [write, other] = node.find_waits(segment);
            waits = [older(waits[0], write), older(waits[1], other)];
            node.repeat(&mut checkpoint);
        }
        self.ring.rotate(waits, &checkpoint, next);
        SEGMENT.fetch_add(1, Relaxed);
    }

    /// Follows the line that has the change.
    fn save(&mut self, instance: &Instance, mut change: Change) {
        let Some(segment) = self.ring.current() else {
            return;
        };
        // A creation that has failed has no status.
        if let (Some(identity), Some(_)) = (change.identity.take(), change.status) {
            self.nodes.insert(instance.number, Saved::new(instance.id, identity));
        }

        if change.is_drop {
            if let Some(mut node) = self.nodes.remove(&instance.number).filter(|_| thread::panicking()) {
                self.ring.keep_failure(node.find_waits(segment));
            }
        } else if let Some(node) = self.nodes.get_mut(&instance.number) {
            node.apply(change, segment);
        }
    }
}

fn pulse() {
    const ALIVE: &str = r#","call":{"op":"alive""#;
    loop {
        thread::sleep(PULSE);
        if let Some(mut trace) = Trace::get() {
            if trace.ring.is_removed() {
                trace.rotate(ALIVE);
            }
            trace.write(None, ALIVE);
        }
    }
}

fn record_abort(panic: &str, _at: &str) {
    if let Ok(Some((node, mut text))) = UNFINISHED.try_with(Cell::take) {
        put(&mut text, "panic", panic);
        if let Some(mut trace) = Trace::get() {
            trace.write(Some(node), &text);
        }
    }
}

/// One RawNode, from its creation until it is dropped.
#[derive(Default)]
struct Instance {
    id: u64,
    number: u64,
    /// The number of calls of `has_ready`, and the time of the last one that was recorded.
    polls: Mutex<(u64, Duration)>,
    pending: Mutex<ReadBack>,
    /// The newest segment that has a Ready, and the number of its first.
    first_ready: Mutex<(u64, u64)>,
    proposal: Mutex<Proposal>,
}

/// Follows the node's newest proposal until it is in the log.
#[derive(Default)]
struct Proposal {
    /// Of the log, after the previous call.
    last: u64,
    is_waiting: bool,
    /// The hash of its data, unless it was refused.
    forwarded: Option<u64>,
}

impl Proposal {
    fn follow<T: Storage>(&mut self, raft: &Raft<T>, last: u64, is_new: bool) -> bool {
        let before = std::mem::replace(&mut self.last, last);
        if is_new {
            let sent = raft.msgs.last().filter(|m| m.get_msg_type() == MessageType::MsgPropose);
            self.forwarded = sent.and_then(|m| m.get_entries().first()).map(|e| hash(&e.data));
            self.is_waiting = last == before;
        } else if self.is_waiting {
            let mut added = raft.raft_log.unstable.entries.iter().rev().take_while(|e| e.index > before);
            self.is_waiting = added.all(|e| self.forwarded.is_some_and(|own| own != hash(&e.data)));
        }
        self.is_waiting
    }
}

/// What to read from Storage once the last Ready is advanced.
#[derive(Default, Clone, Copy)]
struct ReadBack {
    ready: u64,
    index: u64,
    has_hard_state: bool,
    conf_reads: u8,
    is_due: bool,
}

/// A field of Raft. It is empty if the node is not traced.
#[derive(Default)]
pub struct Node(Option<Arc<Instance>>);

impl Node {
    #[track_caller]
    pub fn call(&self, op: &str, method: &str) -> Scope {
        let mut scope = Scope::enter(self.0.as_ref(), op);
        if let (Some(call), true) = (&mut scope.call, op != method) {
            call.put("method", method);
        }
        scope
    }

    /// Is `call` for `has_ready`.
    #[track_caller]
    pub fn poll(&self) -> Scope {
        let due = self.0.as_ref().filter(|instance| {
            let (count, recorded) = &mut *lock(&instance.polls);
            let time = now();
            // The system clock may step back, which must not stop the recording.
            let is_due = time < *recorded || time - *recorded >= POLL_INTERVAL;
            *count += 1;
            if is_due {
                *recorded = time;
            }
            is_due
        });
        Scope::enter(due, "has_ready")
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        if let Some(instance) = &self.0 {
            let mut call = Call::new(instance, "drop", None);
            call.flag("panicking", thread::panicking());
            call.polls();
            call.change.is_drop = true;
        }
    }
}

/// A field of LightReady, and so of Ready. It records which parts the program borrows and takes.
#[derive(Default, Clone)]
pub struct Batch {
    instance: Option<Arc<Instance>>,
    number: u64,
    is_light: bool,
    is_first: bool,
    filled: Vec<&'static str>,
}

impl Batch {
    /// Access to an empty part is recorded only in the first Ready of a segment, to learn where the loop is.
    #[track_caller]
    pub fn access(&self, op: &str, part: &str) -> Scope {
        let matters = self.is_first || self.filled.contains(&part);
        let mut scope = Scope::enter(self.instance.as_ref().filter(|_| matters), op);
        if let Some(call) = &mut scope.call {
            call.put("number", self.number);
            call.put("part", part);
            call.flag("light", self.is_light);
        }
        scope
    }
}

/// Tests compare Readys, and tracing must not change the result.
impl PartialEq for Batch {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl fmt::Debug for Batch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("_")
    }
}

/// The execution of a hooked method.
pub struct Scope {
    /// None if it is not recorded, as when the library calls itself.
    pub call: Option<Call>,
    is_nested: bool,
}

impl Scope {
    #[track_caller]
    fn enter(instance: Option<&Arc<Instance>>, op: &str) -> Scope {
        let is_nested = IS_IN_LIBRARY.with(|flag| flag.replace(true));
        let call = match instance {
            Some(instance) if !is_nested => Some(Call::new(instance, op, Some(Location::caller()))),
            _ => None,
        };
        Scope { call, is_nested }
    }

    #[track_caller]
    pub fn creation(config: &Config) -> Scope {
        static NEXT: AtomicU64 = AtomicU64::new(1);
        let trace = TRACE.get_or_init(|| Trace::open(config.id)).as_ref();
        let instance =
            trace.map(|_| Instance { id: config.id, number: NEXT.fetch_add(1, Relaxed), ..Instance::default() });
        Scope::enter(instance.map(Arc::new).as_ref(), "new")
    }

    /// Runs the method's body. A panic is recorded and then continues.
    pub fn run<R>(&mut self, body: impl FnOnce() -> R) -> R {
        let Some(call) = &mut self.call else {
            return body();
        };
        if cfg!(panic = "abort") {
            let _ = UNFINISHED.try_with(|c| c.set(Some((call.instance.id, call.text.clone()))));
            let result = body();
            let _ = UNFINISHED.try_with(Cell::take);
            return result;
        }
        catch_unwind(AssertUnwindSafe(body)).unwrap_or_else(|panic| {
            call.put("panic", panic_text(&*panic));
            resume_unwind(panic)
        })
    }
}

impl Drop for Scope {
    fn drop(&mut self) {
        IS_IN_LIBRARY.with(|flag| flag.set(self.is_nested));
    }
}

/// The event of one call. It is written when dropped.
pub struct Call {
    instance: Arc<Instance>,
    /// The number of the Ready that the call returns or advances.
    ready: u64,
    text: String,
    is_proposal: bool,
    change: Change,
}

impl Drop for Call {
    fn drop(&mut self) {
        if let Some(mut trace) = Trace::get() {
            trace.write(Some(self.instance.id), &self.text);
            trace.save(&self.instance, std::mem::take(&mut self.change));
        }
    }
}

impl Call {
    fn new(instance: &Arc<Instance>, op: &str, caller: Option<&Location<'_>>) -> Call {
        let mut text = String::with_capacity(512);
        if let Some(at) = caller {
            if cfg!(windows) {
                put(&mut text, "at", at.file().replace('\\', "/").as_str());
            } else {
                put(&mut text, "at", at.file());
            }
            text.pop(); // the line number goes inside the quotes
            text.push(':');
            u64::from(at.line()).write(&mut text);
            text.push('"');
        }
        text.push_str(r#","call":{"op":"#);
        op.write(&mut text);
        put(&mut text, "instance", instance.number);
        Call {
            instance: instance.clone(),
            ready: 0,
            text,
            is_proposal: op.starts_with("propose"),
            change: Change::default(),
        }
    }

    pub fn put(&mut self, key: &str, value: impl Json) {
        put(&mut self.text, key, value);
    }

    pub fn flag(&mut self, key: &str, is_set: bool) {
        if is_set {
            self.put(key, true);
        }
    }

    pub fn polls(&mut self) {
        put(&mut self.text, "polls", lock(&self.instance.polls).0);
    }

    pub fn result<R>(&mut self, result: &crate::Result<R>) {
        if let Err(error) = result {
            self.put("error", error.to_string().as_str());
        }
    }

    pub fn config(&mut self, config: &Config) {
        let origin = Origin::announce(self.instance.number);
        self.put("library", "raft-rs");
        self.put("election_tick", config.election_tick as u64);
        self.put("program", origin.program.as_str());
        self.put("thread", origin.thread.as_str());
        if !origin.test.is_empty() {
            self.put("test", origin.test.as_str());
        }
        self.change.identity = Some(self.text.clone());
        self.put("applied", config.applied);
    }

    pub fn started<T: Storage>(&mut self, raft: &Raft<T>) -> Node {
        let log = &raft.raft_log;
        let last = log.last_index();
        self.put("first", log.first_index());
        self.put("last", last);
        // RaftLog::last_term would panic on an error.
        let last_term = log.store.term(last).unwrap_or(0);
        self.put("last_term", last_term);
        self.conf(raft);
        self.state(raft);
        self.change.last_term = Some(last_term);
        Node(Some(self.instance.clone()))
    }

    pub fn reconfigured<T: Storage>(&mut self, raft: &Raft<T>) {
        lock(&self.instance.pending).conf_reads = CONF_READS;
        self.conf(raft);
    }

    fn conf<T: Storage>(&mut self, raft: &Raft<T>) {
        let start = self.text.len();
        self.put("conf", raft.prs().conf().to_conf_state());
        self.change.conf = Some(self.text[start..].into());
    }

    pub fn state<T: Storage>(&mut self, raft: &Raft<T>) {
        let status = Status::of(raft);
        self.put("state", status);
        self.change.status = Some(status);
        self.change.is_proposing = lock(&self.instance.proposal).follow(raft, status.last, self.is_proposal);
        // Each new entry is unstable at first, so Storage is not asked.
        self.change.last_term = raft.raft_log.unstable.maybe_term(status.last);
    }

    pub fn ready<T: Storage>(&mut self, raft: &Raft<T>, ready: &Ready) -> Batch {
        self.ready = ready.number();
        self.put("number", self.ready);
        self.change.ready = Some((self.ready, self.text.clone()));
        let segment = SEGMENT.load(Relaxed);
        if lock(&self.instance.first_ready).0 != segment {
            *lock(&self.instance.first_ready) = (segment, self.ready);
        }

        let mut batch = self.batch(false);
        self.part(&mut batch, "messages", ready.messages());
        self.part(&mut batch, "persisted_messages", ready.persisted_messages());
        self.part(&mut batch, "entries", ready.entries());
        self.part(&mut batch, "committed_entries", ready.committed_entries());
        self.part(&mut batch, "read_states", ready.read_states());
        if let Some(hard_state) = ready.hs() {
            batch.filled.push("hard_state");
            self.put("hard_state", hard_state);
        }
        let snapshot_index = ready.snapshot().get_metadata().index;
        if snapshot_index > 0 {
            batch.filled.push("snapshot");
            self.put("snapshot", ready.snapshot());
            self.reconfigured(raft);
        }
        if raft.state == StateRole::Leader {
            self.put("first", raft.raft_log.first_index());
            self.put("progress", &raft.prs().iter().collect::<Vec<_>>()[..]);
        }
        let mut pending = lock(&self.instance.pending);
        pending.ready = self.ready;
        pending.index = ready.entries().last().map_or(snapshot_index, |e| e.index);
        pending.has_hard_state = ready.hs().is_some();
        batch
    }

    pub fn advance(&mut self, ready: &Ready) {
        static IS_ON: OnceLock<bool> = OnceLock::new();
        let is_on = || std::env::var_os("RAFTDIAG_NO_READ_BACK").is_none();
        lock(&self.instance.pending).is_due = *IS_ON.get_or_init(is_on);
        self.change.is_advance = true;
        self.ready = ready.number();
        self.put("number", self.ready);
    }

    pub fn light(&mut self, ready: &LightReady) -> Batch {
        let mut batch = self.batch(true);
        self.part(&mut batch, "messages", ready.messages());
        self.part(&mut batch, "committed_entries", ready.committed_entries());
        batch
    }

    fn batch(&self, is_light: bool) -> Batch {
        let is_first = lock(&self.instance.first_ready).1 == self.ready;
        Batch { instance: Some(self.instance.clone()), number: self.ready, is_light, is_first, filled: Vec::new() }
    }

    fn part(&mut self, batch: &mut Batch, name: &'static str, items: &[impl Json]) {
        if !items.is_empty() {
            batch.filled.push(name);
            self.put(name, items);
        }
    }

    /// Records what Storage holds of the last advanced Ready. Use it only in calls in which the
    /// library may read Storage too, because elsewhere the program may hold Storage's lock.
    pub fn read_back<T: Storage>(&mut self, raft: &Raft<T>) {
        let wanted = *lock(&self.instance.pending);
        if !wanted.is_due {
            return;
        }
        *lock(&self.instance.pending) =
            ReadBack { conf_reads: wanted.conf_reads.saturating_sub(1), ..ReadBack::default() };
        self.put("stored_for", wanted.ready);
        // A read that only tracing makes must not fail the program.
        let _ = catch_unwind(AssertUnwindSafe(|| self.stored(raft.store(), wanted)));
    }

    fn stored(&mut self, store: &impl Storage, wanted: ReadBack) {
        if wanted.index > 0 {
            if let (Ok(first), Ok(last)) = (store.first_index(), store.last_index()) {
                // Storage::term is defined only from first_index - 1 to last_index.
                let is_in_range = first <= wanted.index + 1 && wanted.index <= last;
                let term = is_in_range.then(|| store.term(wanted.index).unwrap_or(0));
                self.put("stored_log", &[first, last, term.unwrap_or(0)][..]);
            }
        }
        if wanted.has_hard_state || wanted.conf_reads > 0 {
            if let Ok(state) = store.initial_state() {
                self.put("stored_hard_state", state.hard_state);
                self.put("stored_conf", state.conf_state);
            }
        }
    }
}
