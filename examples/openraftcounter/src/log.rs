//! The Raft log and the vote, in memory.

use std::collections::BTreeMap;
use std::ops::RangeBounds;
use std::sync::Arc;

use openraft::storage::{LogFlushed, RaftLogStorage};
use openraft::{Entry, LogId, LogState, RaftLogReader, Vote};
use tokio::sync::Mutex;

use crate::{BUG_INDEX, Bug, Stored, Types};

#[derive(Clone, Default)]
pub struct Log {
    entries: Arc<Mutex<BTreeMap<u64, Entry<Types>>>>, // shared with the readers
    purged: Option<LogId<u64>>,
    vote: Option<Vote<u64>>,
    bug: Option<Bug>,
}

impl Log {
    pub fn new(bug: Option<Bug>) -> Log {
        Log { bug, ..Log::default() }
    }
}

impl RaftLogReader<Types> for Log {
    async fn try_get_log_entries<R: RangeBounds<u64> + Send>(&mut self, range: R) -> Stored<Vec<Entry<Types>>> {
        Ok(self.entries.lock().await.range(range).map(|(_, entry)| entry.clone()).collect())
    }
}

impl RaftLogStorage<Types> for Log {
    type LogReader = Log;

    async fn get_log_state(&mut self) -> Stored<LogState<Types>> {
        let last = self.entries.lock().await.values().next_back().map(|entry| entry.log_id);
        Ok(LogState { last_purged_log_id: self.purged, last_log_id: last.or(self.purged) })
    }

    async fn get_log_reader(&mut self) -> Log {
        self.clone()
    }

    async fn save_vote(&mut self, vote: &Vote<u64>) -> Stored<()> {
        self.vote = Some(*vote);
        Ok(())
    }

    async fn read_vote(&mut self) -> Stored<Option<Vote<u64>>> {
        Ok(self.vote)
    }

    async fn append<I: IntoIterator<Item = Entry<Types>> + Send>(
        &mut self, new: I, callback: LogFlushed<Types>,
    ) -> Stored<()> {
        let mut entries = self.entries.lock().await;
        entries.extend(new.into_iter().map(|entry| (entry.log_id.index, entry)));
        match self.bug.filter(|_| entries.contains_key(&BUG_INDEX)) {
            Some(Bug::CallbackDropped) => drop(callback),
            Some(Bug::CallbackKept) => std::mem::forget(callback),
            _ => callback.log_io_completed(Ok(())),
        }
        Ok(())
    }

    async fn truncate(&mut self, from: LogId<u64>) -> Stored<()> {
        self.entries.lock().await.retain(|index, _| *index < from.index);
        Ok(())
    }

    async fn purge(&mut self, through: LogId<u64>) -> Stored<()> {
        self.entries.lock().await.retain(|index, _| *index > through.index);
        self.purged = Some(through);
        Ok(())
    }
}
