//! Usage: onraft STEP..., where a step is a number of writes or one of the words below.

fn main() {
    let mut cluster = onraft::Cluster::elect();
    for step in std::env::args().skip(1) {
        match step.as_str() {
            "drop-replies" => cluster.drops_replies = true,
            "apply-too-far" => cluster.nodes[0].advance_apply_to(1000),
            "kill" => {
                let script = ["-c", "kill -9 $PPID"];
                std::process::Command::new("sh").args(script).status().unwrap();
            }
            count => (0..count.parse().unwrap()).for_each(|_| cluster.write()),
        }
    }
}
