use std::net::{SocketAddr, UdpSocket};
use std::time::Instant;

use raftrscounter::{serve, Mode, Result};

const USAGE: &str =
    "usage: raftrscounter ID advance|advance-append|async|no-responses|no-store SECONDS ADDRESS...";

fn main() -> Result<()> {
    let args: Vec<String> = std::env::args().collect();
    let [_, id, mode, seconds, peers @ ..] = &args[..] else {
        return Err(USAGE.into());
    };
    let mode = match mode.as_str() {
        "advance" => Mode::Advance,
        "advance-append" => Mode::AdvanceAppend,
        "async" => Mode::Async,
        "no-responses" => Mode::NoResponses,
        "no-store" => Mode::NoStore,
        _ => return Err(USAGE.into()),
    };
    let id: usize = id.parse().map_err(|_| USAGE)?;
    let seconds: u64 = seconds.parse().map_err(|_| USAGE)?;
    let peers = peers
        .iter()
        .map(|p| p.parse().map_err(|err| format!("{p}: {err}").into()))
        .collect::<Result<Vec<SocketAddr>>>()?;
    let address = peers
        .get(id.wrapping_sub(1))
        .ok_or("ID must be between 1 and the number of addresses")?;
    let socket = UdpSocket::bind(address)?;
    tracing_subscriber::fmt().init();
    let _span = tracing::info_span!("raft", node_id = id).entered();
    let start = Instant::now();
    serve(id as u64, &socket, &peers, mode, |_| {
        start.elapsed().as_secs() >= seconds
    })
}
