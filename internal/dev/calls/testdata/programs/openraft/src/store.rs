//! The log in memory, and the state machine of the example with delays.

use std::collections::BTreeMap;
use std::io::Cursor;
use std::ops::RangeBounds;
use std::sync::{Arc, Mutex};

use openraft::storage::{LogFlushed, RaftLogStorage, RaftStateMachine};
use openraft::{
    BasicNode, Entry, LogId, LogState, RaftLogReader, RaftSnapshotBuilder, Snapshot, SnapshotMeta, StoredMembership,
    Vote,
};
use openraftcounter::{Bug, COUNTER, Machine, Types};
use tokio::time::sleep;

use crate::cluster::Style;

type Stored<T> = Result<T, openraft::StorageError<u64>>;
type Data = Box<Cursor<Vec<u8>>>;

/// Clones share the contents, so a node can restart with them.
#[derive(Clone)]
pub struct Log {
    disk: Arc<Mutex<Disk>>,
    style: Style,
}

#[derive(Default)]
struct Disk {
    entries: BTreeMap<u64, Entry<Types>>,
    purged: Option<LogId<u64>>,
    committed: Option<LogId<u64>>,
    vote: Option<Vote<u64>>,
}

impl Log {
    pub fn new(style: Style) -> Log {
        Log { disk: Arc::default(), style }
    }
}

impl RaftLogReader<Types> for Log {
    async fn try_get_log_entries<R: RangeBounds<u64> + Send>(&mut self, range: R) -> Stored<Vec<Entry<Types>>> {
        Ok(self.disk.lock().unwrap().entries.range(range).map(|(_, entry)| entry.clone()).collect())
    }

    async fn limited_get_log_entries(&mut self, start: u64, end: u64) -> Stored<Vec<Entry<Types>>> {
        let end = if self.style.reads_one_entry { start + 1 } else { end };
        self.try_get_log_entries(start..end).await
    }
}

impl RaftLogStorage<Types> for Log {
    type LogReader = Log;

    async fn get_log_state(&mut self) -> Stored<LogState<Types>> {
        let disk = self.disk.lock().unwrap();
        let last = disk.entries.values().next_back().map(|entry| entry.log_id);
        Ok(LogState { last_purged_log_id: disk.purged, last_log_id: last.or(disk.purged) })
    }

    async fn get_log_reader(&mut self) -> Log {
        self.clone()
    }

    async fn save_vote(&mut self, vote: &Vote<u64>) -> Stored<()> {
        self.disk.lock().unwrap().vote = Some(*vote);
        Ok(())
    }

    async fn read_vote(&mut self) -> Stored<Option<Vote<u64>>> {
        Ok(self.disk.lock().unwrap().vote)
    }

    async fn save_committed(&mut self, committed: Option<LogId<u64>>) -> Stored<()> {
        self.disk.lock().unwrap().committed = committed.filter(|_| self.style.saves_committed);
        Ok(())
    }

    async fn read_committed(&mut self) -> Stored<Option<LogId<u64>>> {
        Ok(self.disk.lock().unwrap().committed)
    }

    async fn append<I: IntoIterator<Item = Entry<Types>> + Send>(
        &mut self, new: I, callback: LogFlushed<Types>,
    ) -> Stored<()> {
        let entries = &mut self.disk.lock().unwrap().entries;
        entries.extend(new.into_iter().map(|entry| (entry.log_id.index, entry)));

        // The mistakes begin once some writes have committed, as those of the example do.
        let flush_time = self.style.flush_time;
        match self.style.bug.filter(|_| entries.contains_key(&5)) {
            Some(Bug::CallbackDropped) => drop(callback),
            Some(Bug::CallbackKept) => std::mem::forget(callback),
            _ if flush_time.is_zero() => callback.log_io_completed(Ok(())),
            _ => drop(tokio::spawn(async move {
                sleep(flush_time).await;
                callback.log_io_completed(Ok(()));
            })),
        }
        Ok(())
    }

    async fn truncate(&mut self, from: LogId<u64>) -> Stored<()> {
        self.disk.lock().unwrap().entries.retain(|index, _| *index < from.index);
        Ok(())
    }

    async fn purge(&mut self, through: LogId<u64>) -> Stored<()> {
        let mut disk = self.disk.lock().unwrap();
        disk.entries.retain(|index, _| *index > through.index);
        disk.purged = Some(through);
        Ok(())
    }
}

#[derive(Clone)]
pub struct SlowMachine {
    pub machine: Machine,
    pub style: Style,
}

impl RaftStateMachine<Types> for SlowMachine {
    type SnapshotBuilder = SlowMachine;

    async fn applied_state(&mut self) -> Stored<(Option<LogId<u64>>, StoredMembership<u64, BasicNode>)> {
        self.machine.applied_state().await
    }

    async fn apply<I: IntoIterator<Item = Entry<Types>, IntoIter: Send> + Send>(
        &mut self, entries: I,
    ) -> Stored<Vec<u64>> {
        if self.machine.get(COUNTER).await == 2 {
            sleep(self.style.apply_time).await;
        }
        self.machine.apply(entries).await
    }

    async fn get_snapshot_builder(&mut self) -> SlowMachine {
        self.clone()
    }

    async fn begin_receiving_snapshot(&mut self) -> Stored<Data> {
        self.machine.begin_receiving_snapshot().await
    }

    async fn install_snapshot(&mut self, meta: &SnapshotMeta<u64, BasicNode>, data: Data) -> Stored<()> {
        sleep(self.style.install_time).await;
        self.machine.install_snapshot(meta, data).await
    }

    async fn get_current_snapshot(&mut self) -> Stored<Option<Snapshot<Types>>> {
        self.machine.get_current_snapshot().await
    }
}

impl RaftSnapshotBuilder<Types> for SlowMachine {
    async fn build_snapshot(&mut self) -> Stored<Snapshot<Types>> {
        sleep(self.style.build_time).await;
        self.machine.build_snapshot().await
    }
}
