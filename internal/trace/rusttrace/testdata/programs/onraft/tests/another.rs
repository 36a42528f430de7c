//! A passing test with the name of one that fails in `cluster.rs`.

#[test]
fn fails_on_own_thread() {
    onraft::Cluster::elect().write();
}
