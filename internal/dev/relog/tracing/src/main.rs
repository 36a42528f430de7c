//! Logs the event lines on standard input through `tracing`, as a program on raft-rs would.

use std::{cell::RefCell, env, error::Error, fmt, io, time::Duration};

use serde_json::Value;
use tracing::{Level, debug, debug_span, field, info, info_span, warn};
use tracing_subscriber::fmt::{format::Writer, time::FormatTime};

thread_local! {
    static EVENT_TIME: RefCell<String> = RefCell::default();
}

/// Prints the time of the current event line like the default timer, which has microseconds.
struct EventClock;

impl FormatTime for EventClock {
    fn format_time(&self, w: &mut Writer<'_>) -> fmt::Result {
        EVENT_TIME.with_borrow(|time| {
            let time = time.trim_end_matches('Z');
            let (seconds, fraction) = time.split_once('.').unwrap_or((time, ""));
            write!(w, "{seconds}.{fraction:0<6.6}Z")
        })
    }
}

fn main() -> Result<(), Box<dyn Error>> {
    let subscriber = tracing_subscriber::fmt().with_max_level(Level::DEBUG).with_timer(EventClock);
    match env::args().nth(1).as_deref() {
        Some("json") => subscriber.json().init(),
        Some("console") => subscriber.with_ansi(true).init(),
        _ => return Err("usage: relog json|console".into()),
    }

    for line in io::stdin().lines() {
        let event: Value = serde_json::from_str(&line?)?;
        EVENT_TIME.set(event["time"].as_str().ok_or("an event has no time")?.into());
        info_span!("raft", node_id = number(&event["node"])).in_scope(|| log(&event))?;
    }
    Ok(())
}

/// Also reads IDs, which event lines have as strings.
fn number(value: &Value) -> Option<u64> {
    value.as_u64().or_else(|| value.as_str()?.parse().ok())
}

fn log(event: &Value) -> Result<(), String> {
    let n = |key: &str| number(&event[key]);
    let name = |key: &str| event[key].as_str().map(field::display);

    match event["kind"].as_str() {
        Some("sent") => debug_span!("send", to = n("to")).in_scope(|| log_message(event, "sending raft message")),
        Some("received") => {
            debug_span!("step", from = n("from")).in_scope(|| log_message(event, "received raft message"))
        }
        Some("boot") => {
            let voters: Vec<_> = event["config"]["voters"].as_array().into_iter().flatten().flat_map(number).collect();
            info!(?voters, term = n("term"), "starting raft node");
        }
        Some("role") => info!(role = name("role"), term = n("term"), leader_id = n("lead"), "role changed"),
        Some("state") => info!(
            role = name("role"),
            term = n("term"),
            leader_id = n("lead"),
            committed = n("commit"),
            applied = n("applied"),
            "raft status"
        ),
        Some("progress") => {
            debug!(peer_id = n("peer"), matched = n("match"), next_idx = n("next"), state = name("state"), "progress")
        }
        Some("proposed") => debug!(index = n("index"), term = n("term"), "proposed entry"),
        Some("committed") => debug!(commit_index = n("last"), "commit index advanced"),
        Some("applied") => debug!(index = n("index"), "applied entry"),
        Some("proposal_timeout") => {
            let elapsed = n("duration_ns").map(Duration::from_nanos).map(field::debug);
            warn!(index = n("index"), elapsed, "proposal timed out");
        }
        Some("stop") => info!("shutting down"),
        _ => return Err(format!("unknown kind of event: {event}")),
    }
    Ok(())
}

fn log_message(event: &Value, text: &str) {
    let msg_type = match event["type"].as_str().unwrap_or_default() {
        "MsgApp" => "MsgAppend",
        "MsgAppResp" => "MsgAppendResponse",
        "MsgHeartbeatResp" => "MsgHeartbeatResponse",
        "MsgVote" => "MsgRequestVote",
        "MsgVoteResp" => "MsgRequestVoteResponse",
        "MsgProp" => "MsgPropose",
        same => same,
    };

    // A message of raft-rs has every field, whatever its type.
    let n = |key: &str| number(&event[key]).unwrap_or_default();
    debug!(
        %msg_type,
        term = n("term"),
        log_term = n("log_term"),
        index = n("index"),
        commit = n("commit"),
        entries = n("entries"),
        reject = event["reject"] == true,
        reject_hint = n("hint"),
        "{text}"
    );
}
