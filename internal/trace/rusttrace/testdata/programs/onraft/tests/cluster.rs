//! The tests whose names start with `fails` fail on purpose.

use onraft::Cluster;

#[test]
fn passes() {
    Cluster::elect().write();
}

#[test]
fn passes_too() {
    passes();
}

#[test]
fn fails_on_own_thread() {
    let mut cluster = Cluster::elect();
    cluster.drops_replies = true;
    cluster.write();
}

#[test]
fn fails_on_other_thread() {
    std::thread::spawn(fails_on_own_thread).join().unwrap();
}

#[test]
fn fails_in_other_process() {
    let mut server = std::process::Command::new(env!("CARGO_BIN_EXE_onraft"));
    let output = server.args(["drop-replies", "1"]).output().unwrap();
    assert!(output.status.success());
}

#[test]
fn fails_without_raft() {
    panic!("no node is involved");
}

static BOTH_RUN: std::sync::Barrier = std::sync::Barrier::new(2);

#[test]
#[ignore = "needs kills_the_binary"]
fn hangs() {
    let _cluster = Cluster::elect();
    BOTH_RUN.wait();
    BOTH_RUN.wait();
}

#[test]
#[ignore = "ends the other tests"]
fn kills_the_binary() {
    BOTH_RUN.wait();
    std::process::exit(101);
}
