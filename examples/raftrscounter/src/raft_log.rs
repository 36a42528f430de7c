use raft::eraftpb::{Entry, Message};
use raft::raw_node::LightReady;
use raft::{RawNode, Ready, StateRole, Storage};
use tracing::{error, info};

/// Logs Raft's state and the contents of a Ready. Call it right after
/// `RawNode::ready`, before any `take_*` call.
pub fn ready<T: Storage>(group: &str, node: &RawNode<T>, ready: &Ready) {
    let raft = &node.raft;
    info!(
        "ready() HAS_READY for {}: raft_state={:?}, term={}, commit={}, leader={}",
        group, raft.state, raft.term, raft.raft_log.committed, raft.leader_id
    );
    let hard_state = match ready.hs() {
        Some(hs) => format!("Some(HardState {{ term: {}, vote: {}, commit: {} }})", hs.term, hs.vote, hs.commit),
        None => "None".to_string(),
    };
    info!(
        "ready() EXTRACTING for {}: immediate_msgs={}, persisted_msgs={}, entries={}, committed={}, soft_state={:?}, hard_state={}",
        group,
        ready.messages().len(),
        ready.persisted_messages().len(),
        ready.entries().len(),
        ready.committed_entries().len(),
        ready.ss(),
        hard_state
    );
    if raft.state == StateRole::Leader {
        // Only a leader keeps its progress tracker up to date.
        info!("Progress tracker for {}:", group);
        let mut peers: Vec<_> = raft.prs().iter().collect();
        peers.sort_by_key(|(id, _)| **id);
        for (id, pr) in peers {
            info!(
                "  Peer {}: matched={}, next_idx={}, state={:?}, paused={}, pending_snapshot={}, recent_active={}",
                id,
                pr.matched,
                pr.next_idx,
                pr.state,
                pr.is_paused(),
                pr.pending_snapshot,
                pr.recent_active
            );
        }
    }
    info!(
        "Raft log for {}: last_index={}, committed={}, applied={}, unstable entries={}",
        group,
        raft.raft_log.last_index(),
        raft.raft_log.committed,
        raft.raft_log.applied,
        raft.raft_log.unstable_entries().len()
    );
    outgoing(group, ready.messages().iter().chain(ready.persisted_messages()));
    committed(group, ready.committed_entries());
}

/// Logs the contents of a LightReady. Call it right after `RawNode::advance`.
pub fn light_ready(group: &str, light: &LightReady) {
    outgoing(group, light.messages().iter());
    committed(group, light.committed_entries());
}

fn outgoing<'a>(group: &str, messages: impl Iterator<Item = &'a Message>) {
    for (i, m) in messages.enumerate() {
        if i == 0 {
            info!("Outgoing messages from {}:", group);
        }
        info!("  Message {}: {}", i, header(m));
    }
}

fn committed(group: &str, entries: &[Entry]) {
    if entries.is_empty() {
        return;
    }
    info!(
        "Committed entries for {}: count={}, first_index={:?}, last_index={:?}",
        group,
        entries.len(),
        entries.first().map(|e| e.index),
        entries.last().map(|e| e.index)
    );
    for (i, e) in entries.iter().enumerate() {
        info!(
            "  Committed entry {}: index={}, term={}, type={:?}, data_len={}",
            i,
            e.index,
            e.term,
            e.get_entry_type(),
            e.data.len()
        );
    }
}

/// Call it for each message, where it is passed to the transport. A message
/// that Raft created and that has no such line was never sent.
pub fn sending(group: &str, m: &Message) {
    info!("Sending Raft message for {}: {}", group, header(m));
}

/// Call it when the send function gets an empty list. On a node that never sends
/// anything, this line shows that hand-overs would have been logged.
pub fn nothing_to_send(group: &str) {
    info!("Sending 0 messages to peers for {}", group);
}

/// Call it after each committed entry has been applied, including empty entries
/// and configuration changes.
pub fn applied(group: &str, index: u64) {
    info!("Applied entry {} to state machine for {}", index, group);
}

/// Call it before step(), also for messages that step() will ignore.
pub fn received(group: &str, m: &Message) {
    info!("Received Raft message for {}: {}", group, header(m));
}

pub fn step_failed(err: &dyn std::error::Error) {
    error!("Step: failed to process message: {}", err);
}

/// Call it before propose().
pub fn proposing(group: &str, size: usize) {
    info!("Proposing entry of {} bytes to {}", size, group);
}

/// Call it after propose() on the leader, with raft_log.last_index().
pub fn proposed(group: &str, index: u64) {
    info!("Proposed entry at index {} to {}, waiting for commit", index, group);
}

/// Call it where the client gets the result of the entry at `index`.
pub fn proposal_done(group: &str, index: u64) {
    info!("Entry {} committed on {}", index, group);
}

/// Call it where the client gets an error instead.
pub fn proposal_failed(group: &str, err: &dyn std::fmt::Display) {
    info!("Proposal failed for a client of {}: {}", group, err);
}

/// Call it where the client stops waiting.
pub fn proposal_timed_out(group: &str) {
    info!("Timed out waiting for entry to commit on {}", group);
}

/// Call it with the transport's own error, which identifies the cause.
pub fn send_failed(peer: u64, err: &dyn std::fmt::Display) {
    error!("Failed to send message to peer {}: {}", peer, err);
}

/// Call it after `RawNode::new`. The line shows a restart, and who the voters are.
pub fn started<T: Storage>(group: &str, node: &RawNode<T>) {
    let raft = &node.raft;
    let conf = raft.prs().conf().to_conf_state();
    info!(
        "Created Raft replica for {}: node_id={}, term={}, commit={}, conf_state=ConfState {{ voters: {:?}, \
         learners: {:?}, voters_outgoing: {:?} }}",
        group, raft.id, raft.term, raft.raft_log.committed, conf.voters, conf.learners, conf.voters_outgoing
    );
}

/// Call it when the loop ends. The line distinguishes a shutdown from a crash.
pub fn stopping(group: &str, id: u64) {
    info!("Shutting down Raft node {} for {}", id, group);
}

fn header(m: &Message) -> String {
    let mut s = format!(
        "type={:?}, from={}, to={}, term={}, log_term={}, index={}, commit={}, entries={}, reject={}",
        m.get_msg_type(),
        m.from,
        m.to,
        m.term,
        m.log_term,
        m.index,
        m.commit,
        m.entries.len(),
        m.reject
    );
    if m.reject {
        s.push_str(&format!(", reject_hint={}", m.reject_hint));
    }
    s
}
