//! Takes over the segments that earlier processes of a node have recorded, so that all share one
//! size limit.

use crate::raftdiag_ring::{is_near, Segment, BLOCK};
use std::collections::BTreeMap;
use std::fs::{self, DirEntry, File};
use std::io::{self, Read, Seek, SeekFrom};
use std::path::Path;
use std::time::{Duration, UNIX_EPOCH};

/// How long a process must have run for its end to be a new failure, and not part of a crash loop.
const STABLE_RUN: Duration = Duration::from_secs(3600);

/// The segments of an earlier process, by their numbers.
#[derive(Default)]
struct Run {
    segments: BTreeMap<u64, Segment>,
    lasted: Duration,
}

/// Returns the segments whose names start with `stem`, oldest first.
pub fn inherit(dir: &Path, stem: &str) -> io::Result<Vec<Segment>> {
    let mut runs = BTreeMap::<(u64, u64), Run>::new();
    for entry in fs::read_dir(dir)?.flatten() {
        let info = entry.metadata().ok().filter(|info| info.is_file());
        let (Some((started, pid, number)), Some(info)) = (parse_name(&entry, stem), info) else {
            continue;
        };

        let run = runs.entry((started, pid)).or_default();
        let lasted = info.modified()?.duration_since(UNIX_EPOCH + Duration::from_nanos(started));
        run.lasted = run.lasted.max(lasted.unwrap_or_default());
        run.segments.insert(number, Segment { path: entry.path(), number: 0, size: info.len(), has_failure: false });
    }

    let mut runs: Vec<Run> = runs.into_values().collect();
    keep_first_failure(&mut runs);
    Ok(runs.into_iter().flat_map(|run| run.segments.into_values()).collect())
}

fn parse_name(entry: &DirEntry, stem: &str) -> Option<(u64, u64, u64)> {
    let name = entry.file_name().into_string().ok()?;
    let mut numbers = name.strip_prefix(stem)?.strip_suffix(".jsonl")?.splitn(3, '-').map(|n| n.parse().ok());
    Some((numbers.next()??, numbers.next()??, numbers.next()??))
}

/// Keeps the end of the last stable run, or else of the oldest. That one may have been killed on
/// purpose, as for an upgrade, so the first crash after it is kept too.
fn keep_first_failure(runs: &mut [Run]) {
    let first = runs.iter().rposition(|run| run.lasted >= STABLE_RUN).unwrap_or(0);
    let count = runs.len() - first;

    for (i, run) in runs[first..].iter_mut().enumerate() {
        let Some((&last, segment)) = run.segments.iter().next_back() else {
            continue;
        };
        // What cannot be read counts as a crash.
        let (waiting_in, is_stopped) = read_end(segment, last).unwrap_or_default();

        // A program may drop its node on the way to a crash, which only further restarts show.
        let starts_loop = i == 0 && count > 1;
        if is_stopped && !starts_loop {
            continue;
        }

        for (&number, segment) in &mut run.segments {
            segment.has_failure = is_near(number, &[Some(last), waiting_in]);
        }
        if i > 0 {
            return;
        }
    }
}

/// Returns the segment in which the last wait of a run began, and whether it dropped its node
/// without being stuck.
fn read_end(last: &Segment, number: u64) -> io::Result<(Option<u64>, bool)> {
    let read_at = |offset| -> io::Result<String> {
        let (mut file, mut bytes) = (File::open(&last.path)?, Vec::new());
        file.seek(SeekFrom::Start(offset))?;
        file.take(BLOCK).read_to_end(&mut bytes)?;
        Ok(String::from_utf8_lossy(&bytes).into())
    };
    let (start, end) = (read_at(0)?, read_at(last.size.saturating_sub(BLOCK))?);
    let waiting_in = start.split_once(r#""waiting_in":"#).and_then(|(_, rest)| rest.split_once(',')?.0.parse().ok());

    // Under load, some write is in flight at the start of each segment.
    let is_stuck = waiting_in.is_some_and(|began: u64| began < number.saturating_sub(1));
    Ok((waiting_in, !is_stuck && end.contains(r#""op":"drop""#) && !end.contains(r#""panic"#)))
}
