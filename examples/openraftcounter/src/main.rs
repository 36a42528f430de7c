use std::net::SocketAddr;
use std::process::ExitCode;

use openraftcounter::{Bug, Machine, Result, serve};
use tokio::net::TcpListener;
use tracing::Instrument;
use tracing_subscriber::{filter::Targets, prelude::*};

const USAGE: &str = "usage: openraftcounter -id N -peers ADDRESS,ADDRESS,... [-bug NAME]";

const BUGS: &[(&str, Bug)] = &[
    ("callback-dropped", Bug::CallbackDropped),
    ("callback-kept", Bug::CallbackKept),
    ("reply-missing", Bug::ReplyMissing),
    ("apply-fails", Bug::ApplyFails),
    ("apply-blocks", Bug::ApplyBlocks),
    ("metrics-borrowed", Bug::MetricsBorrowed),
    ("own-cluster", Bug::OwnCluster),
];

// metrics-borrowed blocks a worker, so there must be others, even on one core.
#[tokio::main(worker_threads = 4)]
async fn main() -> ExitCode {
    run().await.inspect_err(|err| eprintln!("openraftcounter: {err}")).map_or(ExitCode::FAILURE, |()| ExitCode::SUCCESS)
}

async fn run() -> Result<()> {
    let (mut id, mut peers, mut bug) = (0_usize, Vec::<SocketAddr>::new(), None);
    let mut args = std::env::args().skip(1);
    while let Some(flag) = args.next() {
        let value = args.next().ok_or(USAGE)?;
        match flag.as_str() {
            "-id" => id = value.parse().map_err(|err| format!("-id {value}: {err}"))?,
            "-peers" => {
                for peer in value.split(',') {
                    peers.push(peer.parse().map_err(|err| format!("-peers {peer}: {err}"))?);
                }
            }
            "-bug" => bug = Some(find_bug(&value)?),
            _ => return Err(USAGE.into()),
        }
    }
    let address = peers.get(id.wrapping_sub(1)).ok_or(format!("-id must be a position in -peers, from 1\n{USAGE}"))?;
    let listener = TcpListener::bind(address).await.map_err(|err| format!("listen on {address}: {err}"))?;

    // raftdiag reads openraft's debug log.
    let levels: Targets = std::env::var("RUST_LOG").as_deref().unwrap_or("info,openraft::=debug").parse()?;
    tracing_subscriber::registry().with(tracing_subscriber::fmt::layer()).with(levels).init();

    #[cfg(unix)]
    let mut terminate = tokio::signal::unix::signal(tokio::signal::unix::SignalKind::terminate())?;
    #[cfg(windows)]
    let mut terminate = tokio::signal::windows::ctrl_close()?;
    let stop = async {
        tokio::select! {
            _ = terminate.recv() => {}
            _ = tokio::signal::ctrl_c() => {}
        }
    };
    serve(id as u64, listener, &peers, Machine::new(bug), bug, stop).instrument(tracing::info_span!("node", id)).await
}

fn find_bug(name: &str) -> Result<Bug> {
    let names: Vec<_> = BUGS.iter().map(|bug| bug.0).collect();
    Ok(BUGS.iter().find(|bug| bug.0 == name).ok_or(format!("{name} is not one of {}", names.join(", ")))?.1)
}
