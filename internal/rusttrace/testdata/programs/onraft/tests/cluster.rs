//! The tests whose names start with `fails` fail on purpose.

use onraft::Cluster;

#[test]
fn passes() {
    Cluster::elect().write();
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
