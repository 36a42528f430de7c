//! What a trace remembers of each node, as of its last line: its checkpoint, and what it waits for.

use crate::raftdiag_json::{put, Status};
use crate::raftdiag_ring::{Waits, SEGMENTS};

/// What a line changes.
#[derive(Default)]
pub struct Change {
    /// The part of the line of `new` that stays true.
    pub identity: Option<String>,
    /// As a field.
    pub conf: Option<String>,
    pub status: Option<Status>,
    pub last_term: Option<u64>,
    /// The node's newest proposal is not in its log. It is valid with `status`.
    pub is_proposing: bool,
    /// The number of a new Ready, and its line up to that number.
    pub ready: Option<(u64, String)>,
    pub is_advance: bool,
    pub is_drop: bool,
}

#[derive(Default)]
pub struct Saved {
    id: u64,
    identity: String,
    conf: String,
    status: Status,
    last_term: u64,
    last_ready: u64,
    open_ready: Option<String>,

    /// The segments that ended with unapplied entries, and the last index then. Oldest first.
    appends: Vec<(u64, u64)>,
    /// A proposal that is not in the log is all that a follower may see of a stuck leader.
    proposed_in: Option<u64>,
    leaderless_in: Option<u64>,
    ready_in: Option<u64>,
}

impl Saved {
    pub fn new(id: u64, identity: String) -> Saved {
        Saved { id, identity, ..Saved::default() }
    }

    pub fn apply(&mut self, change: Change, segment: u64) {
        self.last_term = change.last_term.unwrap_or(self.last_term);
        if let Some(conf) = change.conf {
            self.conf = conf;
        }

        if let Some((number, text)) = change.ready {
            self.last_ready = number;
            self.open_ready = Some(text);
            self.ready_in.get_or_insert(segment);
        } else if change.is_advance {
            self.open_ready = None;
            self.ready_in = None;
        }

        let Some(status) = change.status else {
            return;
        };
        // A proposal may be lost, which is no stall while the log grows.
        let proposed_in = self.proposed_in.filter(|_| status.last == self.status.last);
        self.proposed_in = change.is_proposing.then_some(proposed_in.unwrap_or(segment));
        self.leaderless_in = (status.lead == 0).then_some(self.leaderless_in.unwrap_or(segment));

        // Entries that a new leader has replaced wait no longer.
        self.appends.iter_mut().for_each(|(_, last)| *last = status.last.min(*last));
        self.status = status;
    }

    /// Must be called at the end of each segment. An idle node with a leader has no waits.
    pub fn find_waits(&mut self, segment: u64) -> Waits {
        let applied = self.status.applied;
        self.appends.push((segment, self.status.last));
        self.appends.retain(|&(_, last)| last > applied);

        let oldest = self.appends.first().map(|&(number, _)| number);
        self.appends.retain(|&(number, _)| Some(number) == oldest || number + SEGMENTS >= segment);
        [older(oldest, self.proposed_in), older(self.leaderless_in, self.ready_in)]
    }

    /// Adds the node's lines to a checkpoint.
    pub fn repeat(&self, lines: &mut Vec<(u64, String)>) {
        let mut new = self.identity.clone() + &self.conf;
        put(&mut new, "applied", self.status.applied);
        put(&mut new, "last", self.status.last);
        put(&mut new, "last_term", self.last_term);
        put(&mut new, "number", self.last_ready);

        for mut text in Some(new).into_iter().chain(self.open_ready.clone()) {
            put(&mut text, "state", self.status);
            put(&mut text, "checkpoint", true);
            lines.push((self.id, text));
        }
    }
}

pub fn older(a: Option<u64>, b: Option<u64>) -> Option<u64> {
    a.into_iter().chain(b).min()
}
