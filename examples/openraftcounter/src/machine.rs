//! The state machine and its snapshots.

use std::collections::BTreeMap;
use std::io::{self, Cursor};
use std::sync::Arc;

use openraft::storage::RaftStateMachine;
use openraft::{
    BasicNode, Entry, EntryPayload, LogId, RaftSnapshotBuilder, Snapshot, SnapshotMeta, StorageIOError,
    StoredMembership,
};
use tokio::sync::Mutex;

use crate::{BUG_INDEX, Bug, Stored, Types};

type Meta = SnapshotMeta<u64, BasicNode>;
type Data = Box<Cursor<Vec<u8>>>;

/// The counters. Clones share them.
#[derive(Clone)]
pub struct Machine {
    state: Arc<Mutex<State>>,
    bug: Option<Bug>,
}

#[derive(Default)]
struct State {
    counters: BTreeMap<String, u64>,
    applied: Meta,
    snapshot: Option<Snapshot<Types>>,
}

impl Machine {
    pub fn new(bug: Option<Bug>) -> Machine {
        Machine { state: Arc::default(), bug }
    }

    /// Returns this node's value of a counter, which may be stale.
    pub async fn get(&self, name: &str) -> u64 {
        self.state.lock().await.counters.get(name).copied().unwrap_or(0)
    }
}

impl RaftStateMachine<Types> for Machine {
    type SnapshotBuilder = Machine;

    async fn applied_state(&mut self) -> Stored<(Option<LogId<u64>>, StoredMembership<u64, BasicNode>)> {
        let applied = &self.state.lock().await.applied;
        Ok((applied.last_log_id, applied.last_membership.clone()))
    }

    async fn apply<I: IntoIterator<Item = Entry<Types>, IntoIter: Send> + Send>(
        &mut self, entries: I,
    ) -> Stored<Vec<u64>> {
        let mut state = self.state.lock().await;
        let mut replies = Vec::new();
        for Entry { log_id, payload } in entries {
            match self.bug.filter(|_| log_id.index >= BUG_INDEX) {
                Some(Bug::ApplyFails) => {
                    Err(StorageIOError::apply(log_id, &io::Error::other("the counter is at its limit")))?
                }
                Some(Bug::ApplyBlocks) => drop(self.state.lock().await),
                _ => {}
            }
            state.applied.last_log_id = Some(log_id);
            replies.push(match payload {
                EntryPayload::Blank if self.bug == Some(Bug::ReplyMissing) => continue,
                EntryPayload::Blank => 0,
                EntryPayload::Normal(name) => *state.counters.entry(name).and_modify(|n| *n += 1).or_insert(1),
                EntryPayload::Membership(members) => {
                    state.applied.last_membership = StoredMembership::new(Some(log_id), members);
                    0
                }
            });
        }
        Ok(replies)
    }

    async fn get_snapshot_builder(&mut self) -> Machine {
        self.clone()
    }

    async fn begin_receiving_snapshot(&mut self) -> Stored<Data> {
        Ok(Data::default())
    }

    async fn install_snapshot(&mut self, meta: &Meta, data: Data) -> Stored<()> {
        let counters =
            serde_json::from_slice(data.get_ref()).map_err(|err| StorageIOError::read_snapshot(None, &err))?;
        let snapshot = Some(Snapshot { meta: meta.clone(), snapshot: data });
        *self.state.lock().await = State { counters, applied: meta.clone(), snapshot };
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> Stored<Option<Snapshot<Types>>> {
        Ok(self.state.lock().await.snapshot.clone())
    }
}

impl RaftSnapshotBuilder<Types> for Machine {
    async fn build_snapshot(&mut self) -> Stored<Snapshot<Types>> {
        let mut state = self.state.lock().await;
        let data = serde_json::to_vec(&state.counters).map_err(|err| StorageIOError::write_snapshot(None, &err))?;
        // The encoding is deterministic, so the last entry identifies the snapshot.
        let meta =
            Meta { snapshot_id: state.applied.last_log_id.unwrap_or_default().to_string(), ..state.applied.clone() };
        Ok(state.snapshot.insert(Snapshot { meta, snapshot: Box::new(Cursor::new(data)) }).clone())
    }
}
