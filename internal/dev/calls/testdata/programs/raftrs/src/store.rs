//! What the library reads.

use std::cell::{Cell, RefCell};

use raft::prelude::*;
use raft::storage::MemStorage;
use raft::{Error, GetEntriesContext, Result, StorageError};

pub struct Store {
    pub memory: MemStorage,
    /// The rule that the program breaks.
    pub mistake: &'static str,
    pub is_building_snapshot: bool,
    /// While it is set, entries for peers are read in the background.
    pub is_fetching: bool,
    pub fetches: RefCell<Vec<GetEntriesContext>>,
    /// The last index that the log ever had.
    highest: Cell<u64>,
}

impl Store {
    pub fn new(memory: MemStorage, mistake: &'static str) -> Store {
        Store {
            memory,
            mistake,
            is_building_snapshot: false,
            is_fetching: false,
            fetches: RefCell::default(),
            highest: Cell::default(),
        }
    }
}

impl Storage for Store {
    fn initial_state(&self) -> Result<RaftState> {
        self.memory.initial_state()
    }

    fn entries(
        &self, low: u64, high: u64, max_size: impl Into<Option<u64>>, context: GetEntriesContext,
    ) -> Result<Vec<Entry>> {
        if self.is_fetching && context.can_async() {
            self.fetches.borrow_mut().push(context);
            return Err(Error::Store(StorageError::LogTemporarilyUnavailable));
        }

        let mut entries = self.memory.entries(low, high, max_size, context)?;
        match self.mistake {
            "storage-read" => entries.iter_mut().for_each(Entry::clear_data),
            "library-panic" => return Err(Error::Store(StorageError::Unavailable)),
            _ => {}
        }
        Ok(entries)
    }

    fn term(&self, index: u64) -> Result<u64> {
        self.memory.term(index)
    }

    fn first_index(&self) -> Result<u64> {
        self.memory.first_index()
    }

    fn last_index(&self) -> Result<u64> {
        let last = self.memory.last_index()?;
        self.highest.set(self.highest.get().max(last));

        Ok(if self.mistake == "stale-suffix" { self.highest.get() } else { last })
    }

    fn snapshot(&self, request_index: u64, to: u64) -> Result<Snapshot> {
        if self.is_building_snapshot {
            return Err(Error::Store(StorageError::SnapshotTemporarilyUnavailable));
        }
        if self.mistake == "bad-snapshot" {
            return Ok(Snapshot::default());
        }
        self.memory.snapshot(request_index, to)
    }
}
