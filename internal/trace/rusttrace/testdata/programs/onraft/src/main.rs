//! Usage: onraft STEP..., where a step is a number of writes or one of the words below.

fn main() {
    let mut cluster = onraft::Cluster::elect();
    let mut abandoned = Vec::new();
    for step in std::env::args().skip(1) {
        match step.as_str() {
            "drop-replies" => cluster.drops_replies = true,
            "apply-too-far" => cluster.nodes[0].advance_apply_to(1000),
            "stall" => {
                cluster.drops_replies = true;
                cluster.nodes[0].propose(vec![], b"secret".to_vec()).unwrap();
            }
            "recover" => cluster.drops_replies = false,
            "no-leader" => {
                cluster.drops_replies = true;
                cluster.nodes[1].campaign().unwrap();
            }
            "no-advance" => {
                abandoned.extend(onraft::Cluster::elect().nodes.pop());
                abandoned[0].ready();
            }
            "lose-proposal" => {
                cluster.nodes[1].propose(vec![], b"lost secret".to_vec()).unwrap();
                cluster.nodes[1].raft.msgs.clear();
                cluster.write();
            }
            "fail-elsewhere" => {
                let test = std::thread::spawn(|| {
                    let mut other = onraft::Cluster::elect();
                    other.write();
                    panic!("another test has failed");
                });
                test.join().unwrap_err();
            }
            "idle" => {
                println!("idle");
                let input = std::thread::spawn(|| std::io::stdin().read_line(&mut String::new()));
                while !input.is_finished() {
                    cluster.tick();
                    std::thread::sleep(std::time::Duration::from_millis(1));
                }
            }
            "kill" => {
                let script = ["-c", "kill -9 $PPID"];
                std::process::Command::new("sh").args(script).status().unwrap();
            }
            count => (0..count.parse().unwrap()).for_each(|_| cluster.write()),
        }
    }
}
