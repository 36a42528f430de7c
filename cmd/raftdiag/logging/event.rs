use std::time::{SystemTime, UNIX_EPOCH};

/// Logs a message; peer is the other node. Pass leaderCommit as commit for a MsgApp, and -1 otherwise or if unknown.
#[allow(clippy::too_many_arguments)]
pub fn raft_message(
    node: u64, kind: &str, typ: &str, peer: u64, term: u64, index: u64, log_term: u64, entries: u64, commit: i64,
    reject: bool, text: &str,
) {
    let arrives = kind == "received" || kind == "step_failed";
    let (from, to) = if arrives { (peer, node) } else { (node, peer) };
    let mut more =
        format!(r#","index":{index},"type":"{typ}","from":"{from}","to":"{to}","entries":{entries},"reject":{reject}"#);
    if matches!(typ, "MsgApp" | "MsgVote" | "MsgPreVote") {
        more += &format!(r#","log_term":{log_term}"#);
    }
    if typ == "MsgApp" && commit >= 0 {
        more += &format!(r#","commit":{commit}"#);
    }
    raft_line(node, kind, term, text, &more);
}

/// Logs a local event.
pub fn raft_fact(node: u64, kind: &str, term: u64, index: u64, text: &str) {
    let mut more = if index > 0 { format!(r#","index":{index}"#) } else { String::new() };
    if kind == "appended" {
        more += &format!(r#","last":{index}"#);
    }
    raft_line(node, kind, term, text, &more);
}

/// Logs boot or hardstate. vote is votedFor, or -1 for none; last is the last log index.
pub fn raft_state(node: u64, kind: &str, term: u64, vote: i64, last: u64) {
    // The format writes 0 for no vote, and omits a vote for node 0.
    let vote = if vote == 0 { String::new() } else { format!(r#","vote":"{}""#, vote.max(0)) };
    raft_line(node, kind, term, "", &format!(r#","last":{last}{vote}"#));
}

fn raft_line(node: u64, kind: &str, term: u64, text: &str, more: &str) {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    let (secs, nanos) = (now.as_secs(), now.subsec_nanos());
    // The civil date of a day since 1970, counted in eras of 400 years from March 1.
    let days = secs / 86400 + 719468;
    let (era, doe) = (days / 146097, days % 146097);
    let yoe = (doe - doe / 1460 + doe / 36524 - doe / 146096) / 365;
    let doy = doe - (365 * yoe + yoe / 4 - yoe / 100);
    let mp = (5 * doy + 2) / 153;
    let (day, month) = (doy - (153 * mp + 2) / 5 + 1, if mp < 10 { mp + 3 } else { mp - 9 });
    let year = yoe + era * 400 + u64::from(month <= 2);
    let (h, m, s) = (secs / 3600 % 24, secs / 60 % 60, secs % 60);
    let text = text.replace(|c: char| c.is_control() || c == '"' || c == '\\', " ");
    println!(
        r#"{{"time":"{year:04}-{month:02}-{day:02}T{h:02}:{m:02}:{s:02}.{nanos:09}Z","node":"{node}","kind":"{kind}","term":{term},"text":"{text}"{more}}}"#
    );
}
