use std::time::Duration;

use openraftcounter::{Bug, COUNTER, Machine, serve};
use tokio::net::TcpListener;

async fn reach(machines: &[Machine], count: u64) {
    for machine in machines {
        while machine.get(COUNTER).await < count {
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }
}

/// Runs three nodes until each has counted to 30. Node 3 starts when the others have counted to `head_start`.
async fn replicate(bug: Option<Bug>, head_start: u64, seconds: u64) {
    let bind = || async { TcpListener::bind("127.0.0.1:0").await.unwrap() };
    let (a, b, c) = tokio::join!(bind(), bind(), bind());
    let peers = [&a, &b, &c].map(|listener| listener.local_addr().unwrap());
    let machines = [bug; 3].map(Machine::new);
    let node =
        |id: usize, listener| serve(id as u64, listener, &peers, machines[id - 1].clone(), bug, reach(&machines, 30));
    let late = async {
        reach(&machines[..2], head_start).await;
        node(3, c).await
    };
    let cluster = async { tokio::try_join!(node(1, a), node(2, b), late) };
    tokio::time::timeout(Duration::from_secs(seconds), cluster).await.expect("the counters are stuck").unwrap();
}

#[tokio::test]
async fn counts() {
    replicate(None, 0, 120).await;
}

#[tokio::test]
async fn late_node_catches_up() {
    replicate(None, 25, 120).await; // after the first snapshot
}

#[tokio::test]
#[ignore = "fails, to show a diagnosis"]
async fn callback_dropped() {
    replicate(Some(Bug::CallbackDropped), 0, 15).await;
}
