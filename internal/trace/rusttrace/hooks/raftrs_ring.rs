//! The trace of a process on raft-rs, as a ring of segments. Each line is one unbuffered write,
//! so it survives a kill. The ring of package libtrace has the same rules.

use crate::raftdiag_json::{put, Json};
use crate::raftdiag_restart::inherit;
use crate::raftdiag_sink::{now, Stamper};
use std::fs::{self, File, OpenOptions};
use std::io::{self, Write};
use std::path::PathBuf;
use std::time::{Duration, Instant};
use std::{env, process};

/// The number of segments in a full ring.
pub const SEGMENTS: u64 = 16;
/// The unit in which file systems allocate.
pub const BLOCK: u64 = 4096;
/// A crash loop writes many small files.
const MOST_FILES: usize = 256;
/// Enough bytes for the line that ends a recording.
const LAST_LINE: u64 = 192;
/// Enough bytes for what `write` adds to a line.
const ENVELOPE: u64 = 320;
const DEFAULT_MIB: u64 = 256;

pub struct Segment {
    pub path: PathBuf,
    /// From 1. It is 0 if an earlier process wrote the segment.
    pub number: u64,
    pub size: u64,
    /// It shows the failure of a test, or the first of a crash loop.
    pub has_failure: bool,
}

/// The segments in which the oldest write and the oldest other wait began.
pub type Waits = [Option<u64>; 2];

/// Reports whether a segment is one of the targets or a neighbour of one. A wait may begin in the
/// first or the last line of a segment, and the calls on both sides of that line explain it.
pub fn is_near(segment: u64, targets: &[Option<u64>]) -> bool {
    segment != 0 && targets.iter().flatten().any(|&target| segment.abs_diff(target) <= 1)
}

pub struct Ring {
    dir: PathBuf,
    /// Starts the names of the node's files.
    stem: String,
    /// No `raftdiag run` collects it.
    is_recording: bool,
    limit: u64,
    segment_limit: u64,
    closed: Vec<Segment>,
    /// None after the last line.
    open: Option<(Segment, File)>,

    pid: u64,
    seq: u64,
    started: Duration,
    origin: Instant,
    stamper: Stamper,
    line: String,
}

impl Ring {
    /// Returns None unless the environment asks for a trace, and that can be written.
    pub fn start(first_node: u64) -> Option<Ring> {
        let variable = |name| env::var_os(name).filter(|value| !value.is_empty());
        let session = variable("RAFTDIAG_TRACE_DIR");
        let is_recording = session.is_none();
        let dir = session.or_else(|| variable("RAFTDIAG_RECORD"))?;

        let mut ring = Ring {
            dir: env::current_dir().unwrap_or_default().join(dir), // a server may change its directory
            stem: format!("calls-raft-rs-{first_node}-"),
            is_recording,
            limit: DEFAULT_MIB << 20,
            segment_limit: 0,
            closed: Vec::new(),
            open: None,
            pid: process::id().into(),
            seq: 0,
            started: now(),
            origin: Instant::now(),
            stamper: Stamper::default(),
            line: String::new(),
        };

        if let Some(text) = variable("RAFTDIAG_TRACE_MIB") {
            let Ok(mib @ 1..) = text.to_string_lossy().parse::<u32>() else {
                ring.fail(&format!("RAFTDIAG_TRACE_MIB must be a positive number of MiB, not {text:?}"));
                return None;
            };
            ring.limit = u64::from(mib) << 20;
        }
        if is_recording {
            ring.closed = inherit(&ring.dir, &ring.stem).map_err(|error| ring.fail(&error.to_string())).ok()?;
        }

        ring.rotate(Waits::default(), &[], "");
        ring.open.is_some().then_some(ring)
    }

    /// Returns the number of the open segment.
    pub fn current(&self) -> Option<u64> {
        self.open.as_ref().map(|(segment, _)| segment.number)
    }

    fn size(&self) -> u64 {
        self.open.as_ref().map_or(0, |(segment, _)| segment.size)
    }

    pub fn has_room(&self, text: &str) -> bool {
        self.size() + text.len() as u64 + ENVELOPE <= self.segment_limit
    }

    /// Reports whether the user has emptied the folder of a recording, or removed it.
    pub fn is_removed(&self) -> bool {
        self.is_recording && self.open.as_ref().is_some_and(|(segment, _)| !segment.path.exists())
    }

    /// Starts the next segment, with room for the line `next` after the lines of its checkpoint.
    pub fn rotate(&mut self, waits: Waits, checkpoint: &[(u64, String)], next: &str) {
        // With many nodes a segment grows, so that at most half of it is the checkpoint.
        let size: u64 = checkpoint.iter().map(|(_, text)| text.len() as u64 + ENVELOPE).sum();
        self.segment_limit = (2 * (size + ENVELOPE) + next.len() as u64).max(self.limit / SEGMENTS);
        if self.segment_limit > self.limit {
            return self.cut();
        }

        self.make_room(waits);
        if let Err(error) = self.open_segment(waits) {
            return self.fail(&error.to_string());
        }
        for (node, text) in checkpoint {
            self.write(Some(*node), text);
        }
    }

    /// After an error, the previous segment is still open for the last line.
    fn open_segment(&mut self, waits: Waits) -> io::Result<()> {
        let number = self.current().unwrap_or(0) + 1;
        let started = self.started.as_nanos() as u64;
        let path = self.dir.join(format!("{}{started}-{}-{number:010}.jsonl", self.stem, self.pid));

        let mut options = OpenOptions::new();
        #[cfg(unix)]
        if self.is_recording {
            std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
        }
        let file = options.create_new(true).append(true).open(&path)?;
        let previous = self.open.replace((Segment { path: path.clone(), number, size: 0, has_failure: false }, file));

        if self.is_recording || previous.is_some() {
            let mut header = String::from(r#","call":{"op":"segment""#);
            put(&mut header, "started", started);
            if let Some(oldest) = waits.iter().flatten().min() {
                put(&mut header, "waiting_in", oldest);
            }
            if let Err(error) = self.write_line(None, &header, false) {
                self.open = previous;
                let _ = fs::remove_file(path); // it has no whole line
                return Err(error);
            }
        }
        self.closed.extend(previous.map(|(segment, _)| segment));
        Ok(())
    }

    /// Removes the oldest segments until another fits. Those of a stall or a failure go last.
    fn make_room(&mut self, waits: Waits) {
        let mut size = self.closed.iter().map(|s| s.size).sum::<u64>() + self.size() + self.segment_limit;
        let most_closed = MOST_FILES - 1 - usize::from(self.open.is_some());
        while !self.closed.is_empty() && (size > self.limit || self.closed.len() > most_closed) {
            let spare = self.closed.iter().position(|s| !s.has_failure && !is_near(s.number, &waits));
            let segment = self.closed.remove(spare.unwrap_or(0));
            let _ = fs::remove_file(segment.path); // the user may have removed it
            size -= segment.size;
        }
    }

    /// Keeps what explains a panic, after which other tests may run for long. Most of the ring
    /// remains for the newest segments.
    pub fn keep_failure(&mut self, waits: Waits) {
        if self.closed.iter().filter(|s| s.has_failure).count() as u64 >= SEGMENTS / 4 {
            return;
        }
        let targets = [waits[0].or(waits[1]), self.current()];
        for segment in self.closed.iter_mut().chain(self.open.as_mut().map(|(segment, _)| segment)) {
            segment.has_failure |= is_near(segment.number, &targets);
        }
    }

    /// Writes an event. `text` has the keys after `seq`, and leaves the object `call` open.
    pub fn write(&mut self, node: Option<u64>, text: &str) {
        if let Err(error) = self.write_line(node, text, false) {
            self.fail(&error.to_string());
        }
    }

    fn write_line(&mut self, node: Option<u64>, text: &str, is_last: bool) -> io::Result<()> {
        let Some((segment, file)) = &mut self.open else {
            return Ok(());
        };
        let time = match self.seq {
            0 => self.started,
            _ if self.is_recording => self.started + self.origin.elapsed(), // the host's clock may be set
            _ => now(),
        };

        let line = &mut self.line;
        line.clear();
        line.push_str(r#"{"time":""#);
        self.stamper.stamp(time, line);
        if let Some(id) = node {
            line.push_str(r#"","node":""#);
            id.write(line);
        }
        line.push_str(r#"","kind":"call""#);
        put(line, "seq", self.seq + 1);
        line.push_str(text);
        put(line, "pid", self.pid);
        line.push('}');

        // The last block of a recording always has room for a last line, even on a full disk.
        const END: &str = "}\n";
        let room = (segment.size + (line.len() + END.len()) as u64).wrapping_neg() % BLOCK;
        if self.is_recording && !is_last && room < LAST_LINE {
            line.extend((0..=room).map(|_| ' '));
        }
        line.push_str(END);

        file.write_all(line.as_bytes())?;
        segment.size += line.len() as u64;
        self.seq += 1;
        Ok(())
    }

    /// Ends a trace whose limit is too small for a single segment.
    fn cut(&mut self) {
        match self.write_line(None, r#","call":{"op":"cut""#, true) {
            Ok(()) => self.stop("RAFTDIAG_TRACE_MIB is too small for this process"),
            Err(error) => self.fail(&error.to_string()),
        }
    }

    /// Ends the trace with a gap. Without one, its nodes would seem to have died.
    fn fail(&mut self, reason: &str) {
        match &self.open {
            Some((segment, file)) if self.is_recording => {
                let _ = file.set_len(segment.size); // readers skip half a line
                let mut text = String::from(r#","call":{"op":"cut""#);
                put(&mut text, "error", reason);
                self.seq += 1;
                let _ = self.write_line(None, &text, true); // the warning is all that is left
            }
            // `raftdiag run` adds the gap. An empty file needs no room on a full disk.
            Some((segment, _)) => drop(File::create(format!("{}.failed", segment.path.display()))),
            None => {}
        }
        self.stop(reason);
    }

    fn stop(&mut self, reason: &str) {
        self.open = None;
        if self.is_recording {
            let hint = "hint: correct that, and restart the server to record again";
            let dir = self.dir.display();
            warn(&format!("raftdiag: warning: recording to {dir} has stopped: {reason} ({hint})\n"));
        }
    }
}

/// `eprint!` would panic on a closed pipe. It also takes a lock, which a thread may hold while it
/// waits for the trace.
fn warn(text: &str) {
    #[cfg(unix)]
    if let Ok(copy) = std::os::fd::AsFd::as_fd(&io::stderr()).try_clone_to_owned() {
        return drop(File::from(copy).write_all(text.as_bytes()));
    }
    let _ = io::stderr().write_all(text.as_bytes());
}
