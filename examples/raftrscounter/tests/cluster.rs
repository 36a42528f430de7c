use std::net::UdpSocket;
use std::sync::atomic::{AtomicU64, Ordering::SeqCst};

use raftrscounter::{serve, Mode};

/// Runs three nodes until each has counted to 10.
fn replicate(mode: Mode) {
    // Only the first test of a process installs the subscriber.
    let _ = tracing_subscriber::fmt().with_test_writer().try_init();
    let sockets = [(); 3].map(|_| UdpSocket::bind("127.0.0.1:0").unwrap());
    let peers = &sockets.each_ref().map(|s| s.local_addr().unwrap());
    let counters = &[0; 3].map(AtomicU64::new);
    std::thread::scope(|scope| {
        for (i, socket) in sockets.iter().enumerate() {
            scope.spawn(move || {
                let _span = tracing::info_span!("raft", node_id = i + 1).entered();
                let mut ticks = 0;
                serve(i as u64 + 1, socket, peers, mode, |counter| {
                    ticks += 1;
                    assert!(ticks < 600, "the counters are stuck at {counters:?}");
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
    replicate(Mode::Advance);
}

#[test]
fn advance_append() {
    replicate(Mode::AdvanceAppend);
}

#[test]
fn asynchronous() {
    replicate(Mode::Async);
}
