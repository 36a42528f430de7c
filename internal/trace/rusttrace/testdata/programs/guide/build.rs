//! Extracts the Rust blocks of the guide. The first is a module, and the others are statements.

use std::{env, fs, io, path::PathBuf};

const GUIDE: &str = "../../../../../../docs/RAFT-RS.md";

fn main() -> io::Result<()> {
    println!("cargo:rerun-if-changed={GUIDE}");
    let text = fs::read_to_string(GUIDE)?;
    let blocks: Vec<_> = text.split("```").filter_map(|block| block.strip_prefix("rust")).collect();
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets OUT_DIR"));
    fs::write(out.join("raft_log.rs"), blocks[0])?;
    fs::write(out.join("calls.rs"), format!("{{{}}}", blocks[1..].concat()))
}
