//! The JSON form of raft-rs's values in a trace. Payloads appear only as hashes.

use crate::eraftpb::{ConfState, Entry, HardState, Message, Snapshot};
use crate::raftdiag_sink::push_number;
use crate::{Progress, Raft, ReadState, StateRole, Storage};
use std::fmt::{Debug, Write};

pub trait Json {
    fn write(&self, out: &mut String);
}

/// Appends a field.
pub fn put(text: &mut String, key: &str, value: impl Json) {
    text.push_str(",\"");
    text.push_str(key);
    text.push_str("\":");
    value.write(text);
}

/// Writes values of different types as one array.
macro_rules! tuple {
    ($out:ident; $first:expr $(, $rest:expr)*) => {{
        $out.push('[');
        Json::write(&$first, $out);
        $($out.push(','); Json::write(&$rest, $out);)*
        $out.push(']');
    }};
}

impl<T: Json + ?Sized> Json for &T {
    fn write(&self, out: &mut String) {
        (**self).write(out);
    }
}

impl Json for u64 {
    fn write(&self, out: &mut String) {
        push_number(out, *self, 1);
    }
}

impl Json for bool {
    fn write(&self, out: &mut String) {
        out.push_str(if *self { "true" } else { "false" });
    }
}

impl Json for str {
    fn write(&self, out: &mut String) {
        const MAX_CHARS: usize = 1000;
        out.push('"');
        for c in self.chars().take(MAX_CHARS) {
            if c == '"' || c == '\\' {
                out.push('\\');
            }
            out.push(if c < ' ' { ' ' } else { c });
        }
        out.push('"');
    }
}

impl<T: Json> Json for [T] {
    fn write(&self, out: &mut String) {
        out.push('[');
        for (i, item) in self.iter().enumerate() {
            if i > 0 {
                out.push(',');
            }
            item.write(out);
        }
        out.push(']');
    }
}

/// The name of an enum's variant.
struct Name<T>(T);

impl<T: Debug> Json for Name<T> {
    fn write(&self, out: &mut String) {
        let _ = write!(out, "\"{:?}\"", self.0); // a String accepts every write
    }
}

/// The state of a node after a call.
#[derive(Default, Clone, Copy)]
pub struct Status {
    role: StateRole,
    term: u64,
    vote: u64,
    pub lead: u64,
    commit: u64,
    pub applied: u64,
    persisted: u64,
    pub last: u64,
    unstable: u64,
    queued: u64,
}

impl Status {
    /// Reads only memory, never Storage.
    pub fn of<T: Storage>(raft: &Raft<T>) -> Status {
        let log = &raft.raft_log;
        let unstable = log.unstable.entries.len() as u64;
        Status {
            role: raft.state,
            term: raft.term,
            vote: raft.vote,
            lead: raft.leader_id,
            commit: log.committed,
            applied: log.applied,
            persisted: log.persisted,
            last: (log.unstable.offset + unstable).saturating_sub(1),
            unstable,
            queued: raft.msgs.len() as u64,
        }
    }
}

impl Json for Status {
    fn write(&self, out: &mut String) {
        tuple!(out; Name(self.role), self.term, self.vote, self.lead,
            self.commit, self.applied, self.persisted, self.last, self.unstable, self.queued);
    }
}

impl Json for Message {
    fn write(&self, out: &mut String) {
        tuple!(out; Name(self.get_msg_type()), self.from, self.to, self.term, self.log_term,
            self.index, self.commit, self.commit_term, self.reject, self.reject_hint,
            hash(&self.context), self.get_entries(), self.get_snapshot());
    }
}

impl Json for Entry {
    fn write(&self, out: &mut String) {
        tuple!(out; self.index, self.term, self.entry_type as u64,
            hash(&self.data), hash(&self.context));
    }
}

impl Json for Snapshot {
    fn write(&self, out: &mut String) {
        let meta = self.get_metadata();
        match meta.index {
            0 => out.push_str("null"),
            index => tuple!(out; index, meta.term, meta.get_conf_state()),
        }
    }
}

impl Json for ConfState {
    fn write(&self, out: &mut String) {
        let mut sets = [&self.voters, &self.learners, &self.voters_outgoing].map(Vec::clone);
        sets.iter_mut().for_each(|ids| ids.sort_unstable());
        tuple!(out; sets[0][..], sets[1][..], sets[2][..]);
    }
}

impl Json for HardState {
    fn write(&self, out: &mut String) {
        tuple!(out; self.term, self.vote, self.commit);
    }
}

impl Json for ReadState {
    fn write(&self, out: &mut String) {
        self.index.write(out);
    }
}

impl Json for (&u64, &Progress) {
    fn write(&self, out: &mut String) {
        let (id, peer) = self;
        tuple!(out; id, peer.matched, peer.next_idx, Name(peer.state), peer.is_paused());
    }
}

/// Hashes the length and both ends, so that a large payload costs no more. Only empty data is 0.
pub fn hash(bytes: &[u8]) -> u64 {
    const END: usize = 64;
    const FNV_PRIME: u32 = 16_777_619;
    let (head, rest) = bytes.split_at(bytes.len().min(END));
    let tail = &rest[rest.len().saturating_sub(END)..];
    let sum = head
        .iter()
        .chain(tail)
        .fold(bytes.len() as u32, |sum, b| (sum.rotate_left(5) ^ u32::from(*b)).wrapping_mul(FNV_PRIME));
    u64::from(sum).max(u64::from(!bytes.is_empty()))
}
