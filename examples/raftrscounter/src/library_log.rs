//! Passes raft-rs's own log from `slog` to `tracing`, so that both are in one stream.

use std::fmt::{Arguments, Write};

use slog::{Drain, KV, Key, Level, Logger, OwnedKVList, Record, Serializer};

pub fn logger() -> Logger {
    Logger::root(ToTracing.filter_level(Level::Info).ignore_res(), slog::o!())
}

struct ToTracing;

impl Drain for ToTracing {
    type Ok = ();
    type Err = slog::Error;

    fn log(&self, record: &Record, context: &OwnedKVList) -> slog::Result {
        let mut line = Line(record.msg().to_string());
        record.kv().serialize(record, &mut line)?;
        context.serialize(record, &mut line)?;
        match record.level() {
            Level::Critical | Level::Error => tracing::error!(target: "raft::raft", "{}", line.0),
            Level::Warning => tracing::warn!(target: "raft::raft", "{}", line.0),
            _ => tracing::info!(target: "raft::raft", "{}", line.0),
        }
        Ok(())
    }
}

struct Line(String);

impl Serializer for Line {
    fn emit_arguments(&mut self, key: Key, value: &Arguments) -> slog::Result {
        Ok(write!(self.0, ", {key}: {value}")?)
    }
}
