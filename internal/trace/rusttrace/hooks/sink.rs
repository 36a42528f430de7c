//! What the hooks of both libraries share, and the file for openraft's log.

use std::cell::Cell;
use std::fs::{File, OpenOptions};
use std::io::Write;
use std::path::PathBuf;
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use std::{env, process, thread};

/// Each line is one unbuffered write, so the file survives a crash.
pub struct Sink {
    /// None after the last line.
    file: Option<File>,
    path: PathBuf,
    /// Bytes left below the size cap.
    room: usize,
    stamper: Stamper,
}

impl Sink {
    /// Returns None unless the process runs under `raftdiag run --trace`.
    pub fn open(extension: &str) -> Option<Sink> {
        let dir = PathBuf::from(env::var_os("RAFTDIAG_TRACE_DIR").filter(|dir| !dir.is_empty())?);
        let mib: usize = env::var("RAFTDIAG_TRACE_MIB").ok()?.parse().ok()?;
        let name = format!("{}-{}.{}", now().as_nanos(), process::id(), extension);
        let path = dir.join(name);
        let file = OpenOptions::new().create_new(true).append(true).open(&path);
        Some(Sink { file: Some(file.ok()?), path, room: mib.saturating_mul(1 << 20), stamper: Stamper::default() })
    }

    /// Appends the current time in RFC 3339 format.
    pub fn stamp(&mut self, line: &mut String) {
        self.stamper.stamp(now(), line);
    }

    /// Writes a line. After a failed write the file ends, so that it never has a gap, and an
    /// empty file beside it says so: that needs no room on a full disk.
    pub fn write(&mut self, line: &str) {
        if let Some(file) = &mut self.file {
            self.room = self.room.saturating_sub(line.len());
            if file.write_all(line.as_bytes()).is_err() {
                let _ = File::create(format!("{}.failed", self.path.display()));
                self.close();
            }
        }
    }

    /// Reports whether the caller must now write that the trace is cut, and close it.
    pub fn is_full(&self) -> bool {
        self.room == 0 && self.file.is_some()
    }

    pub fn close(&mut self) {
        self.file = None;
    }
}

/// Formats the date only once a second.
#[derive(Default)]
pub struct Stamper {
    second: Option<u64>,
    text: String,
}

impl Stamper {
    /// Appends a Unix time in RFC 3339 format.
    pub fn stamp(&mut self, time: Duration, line: &mut String) {
        if self.second != Some(time.as_secs()) {
            self.second = Some(time.as_secs());
            self.text = civil_time(time.as_secs());
        }
        line.push_str(&self.text);
        push_number(line, time.subsec_nanos().into(), 9);
        line.push('Z');
    }
}

pub fn now() -> Duration {
    let time = SystemTime::now().duration_since(UNIX_EPOCH);
    time.unwrap_or_default()
}

/// Formats Unix seconds as `2026-01-02T03:04:05.`.
fn civil_time(seconds: u64) -> String {
    let (mut year, mut month, mut day) = (1970, 1, seconds / 86400 + 1);
    loop {
        let length = match (month, year % 4, year % 100, year % 400) {
            (2, 0, 1.., _) | (2, _, _, 0) => 29,
            (2, ..) => 28,
            (4 | 6 | 9 | 11, ..) => 30,
            _ => 31,
        };
        if day <= length {
            break;
        }
        (year, month, day) = (year + month / 12, month % 12 + 1, day - length);
    }
    let (hour, minute, second) = (seconds / 3600 % 24, seconds / 60 % 60, seconds % 60);
    format!("{year}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}.")
}

/// Appends at least `width` digits. A trace consists mostly of numbers, and `write!` is slow.
pub fn push_number(line: &mut String, number: u64, width: u8) {
    if number >= 10 || width > 1 {
        push_number(line, number / 10, width.saturating_sub(1));
    }
    line.push(char::from(b'0' + (number % 10) as u8));
}

/// What identifies the test that the current thread works for.
pub struct Origin {
    pub program: String,
    pub thread: String,
    /// Empty unless the test runner names it.
    pub test: String,
}

impl Origin {
    /// libtest names a test's own thread after the test, but not the threads that it starts.
    /// It does capture their output, so a printed line ties `instance` to a failed test.
    pub fn announce(instance: u64) -> Origin {
        thread_local!(static IS_ANNOUNCED: Cell<bool> = const { Cell::new(false) });
        let path = env::current_exe().unwrap_or_default();
        let program = path.file_stem().unwrap_or_default().to_string_lossy();
        // Cargo ends the name of a test binary with a hash. No other program's output may change.
        let is_test = program
            .rsplit_once('-')
            .is_some_and(|(_, hash)| hash.len() == 16 && hash.bytes().all(|b| b.is_ascii_hexdigit()));
        // Older versions of nextest name the test only in the arguments.
        let test = env::var("NEXTEST_TEST_NAME").ok().or_else(|| {
            env::var_os("NEXTEST")?;
            let name = env::args_os().skip_while(|arg| arg != "--exact").nth(1)?;
            name.into_string().ok()
        });
        let thread = thread::current().name().unwrap_or_default().to_string();
        let is_known = test.is_some() || thread.contains("::");
        if is_test && !is_known && !IS_ANNOUNCED.with(|flag| flag.replace(true)) {
            let line = format!("raftdiag: trace {}-{}\n", process::id(), instance);
            eprint!("{line}"); // in one write, because other threads print too
        }
        Origin { program: program.into(), thread, test: test.unwrap_or_default() }
    }
}

/// Calls `record` with the text and the location of each panic, before the program's own hook.
pub fn on_panic(record: fn(&str, &str)) {
    if thread::panicking() {
        return; // take_hook would abort the process
    }
    let previous = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |info| {
        let at = info.location().map(ToString::to_string);
        record(panic_text(info.payload()), &at.unwrap_or_default());
        previous(info);
    }));
}

pub fn panic_text(payload: &(dyn std::any::Any + Send)) -> &str {
    match payload.downcast_ref::<String>() {
        Some(text) => text,
        None => payload.downcast_ref::<&str>().unwrap_or(&"(no message)"),
    }
}
