use std::net::{SocketAddr, UdpSocket};
use std::process::ExitCode;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};

use raftrscounter::{Bug, Result, Style, serve};
use signal_hook::consts::{SIGINT, SIGTERM};

const USAGE: &str = "usage: raftrscounter -id N -peers ADDRESS,ADDRESS,... [-style NAME] [-bug NAME]";

const STYLES: &[(&str, Style)] =
    &[("advance", Style::Advance), ("advance-append", Style::AdvanceAppend), ("async", Style::Async)];

const BUGS: &[(&str, Bug)] = &[
    ("no-appends", Bug::NoAppends),
    ("no-responses", Bug::NoResponses),
    ("responses-lost", Bug::ResponsesLost),
    ("not-taken", Bug::NotTaken),
    ("no-store", Bug::NoStore),
    ("disk-full", Bug::DiskFull),
];

fn main() -> ExitCode {
    run().inspect_err(|err| eprintln!("raftrscounter: {err}")).map_or(ExitCode::FAILURE, |()| ExitCode::SUCCESS)
}

fn run() -> Result<()> {
    let (mut id, mut peers, mut style, mut bug) = (0_usize, Vec::<SocketAddr>::new(), Style::Advance, None);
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
            "-style" => style = choose(STYLES, &value)?,
            "-bug" => bug = Some(choose(BUGS, &value)?),
            _ => return Err(USAGE.into()),
        }
    }
    let address = peers.get(id.wrapping_sub(1)).ok_or(format!("-id must be a position in -peers, from 1\n{USAGE}"))?;
    let socket = UdpSocket::bind(address).map_err(|err| format!("listen on {address}: {err}"))?;
    let stop = Arc::new(AtomicBool::new(false));
    for signal in [SIGINT, SIGTERM] {
        signal_hook::flag::register(signal, stop.clone())?;
    }
    tracing_subscriber::fmt().init();
    serve(id as u64, &socket, &peers, style, bug, |_| stop.load(Relaxed))
}

fn choose<T: Copy>(choices: &[(&str, T)], name: &str) -> Result<T> {
    let names: Vec<_> = choices.iter().map(|choice| choice.0).collect();
    Ok(choices.iter().find(|choice| choice.0 == name).ok_or(format!("{name} is not one of {}", names.join(", ")))?.1)
}
