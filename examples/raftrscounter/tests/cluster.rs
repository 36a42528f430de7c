use std::net::UdpSocket;
use std::sync::atomic::{AtomicU64, Ordering::SeqCst};

use raftrscounter::{Bug, Style, serve};

/// Runs three nodes until each has counted to 10.
fn replicate(style: Style, bug: Option<Bug>, max_ticks: u32) {
    // Only the first test of a process installs the subscriber.
    let _ = tracing_subscriber::fmt().with_test_writer().try_init();
    let sockets = [(); 3].map(|_| UdpSocket::bind("127.0.0.1:0").unwrap());
    let peers = &sockets.each_ref().map(|s| s.local_addr().unwrap());
    let counters = &[0; 3].map(AtomicU64::new);
    std::thread::scope(|scope| {
        for (i, socket) in sockets.iter().enumerate() {
            scope.spawn(move || {
                let mut ticks = 0;
                serve(i as u64 + 1, socket, peers, style, bug, |counter| {
                    ticks += 1;
                    assert!(ticks < max_ticks, "the counters are stuck at {counters:?}");
                    counters[i].store(counter, SeqCst);
                    counters.iter().all(|c| c.load(SeqCst) >= 10)
                })
                .unwrap();
            });
        }
    });
}

#[test]
fn advance() {
    replicate(Style::Advance, None, 600);
}

#[test]
fn advance_append() {
    replicate(Style::AdvanceAppend, None, 600);
}

#[test]
fn asynchronous() {
    replicate(Style::Async, None, 600);
}

#[test]
#[ignore = "fails, to show a diagnosis"]
fn no_store() {
    replicate(Style::Advance, Some(Bug::NoStore), 120);
}
