//! One openraft node that commits a write, and then fails to add a voter that it cannot reach.
//! The argument says when the program installs a subscriber: `before` the node, `after` it, or `never`.

use openraft::error::{Infallible, InstallSnapshotError, RPCError, RaftError, Unreachable};
use openraft::network::RPCOption;
use openraft::raft::*;
use openraft::{storage::Adaptor, Config, RaftNetwork, RaftNetworkFactory};
use openraft_memstore::{ClientRequest, MemStore, TypeConfig};
use std::{collections::BTreeSet, io, time::Duration};

struct NoNetwork;

type Reply<T, E = Infallible> = Result<T, RPCError<u64, (), RaftError<u64, E>>>;

fn refused() -> Unreachable {
    Unreachable::new(&io::Error::from(io::ErrorKind::ConnectionRefused))
}

impl RaftNetworkFactory<TypeConfig> for NoNetwork {
    type Network = NoNetwork;

    async fn new_client(&mut self, _: u64, _: &()) -> NoNetwork {
        NoNetwork
    }
}

impl RaftNetwork<TypeConfig> for NoNetwork {
    async fn append_entries(
        &mut self,
        _: AppendEntriesRequest<TypeConfig>,
        _: RPCOption,
    ) -> Reply<AppendEntriesResponse<u64>> {
        Err(refused().into())
    }

    async fn install_snapshot(
        &mut self,
        _: InstallSnapshotRequest<TypeConfig>,
        _: RPCOption,
    ) -> Reply<InstallSnapshotResponse<u64>, InstallSnapshotError> {
        Err(refused().into())
    }

    async fn vote(&mut self, _: VoteRequest<u64>, _: RPCOption) -> Reply<VoteResponse<u64>> {
        Err(refused().into())
    }
}

#[tokio::main]
async fn main() {
    let subscribe = |when: &str| {
        if std::env::args().any(|arg| arg == when) {
            tracing_subscriber::fmt().init();
        }
    };
    subscribe("before");
    let (log, machine) = Adaptor::new(MemStore::new_async().await);
    let raft = Raft::new(1, Config::default().into(), NoNetwork, log, machine)
        .await
        .unwrap();
    subscribe("after");
    raft.initialize(BTreeSet::from([1])).await.unwrap();
    raft.wait(None).current_leader(1, "election").await.unwrap();
    let request = ClientRequest {
        client: "c".into(),
        serial: 1,
        status: "secret payload".into(),
    };
    raft.client_write(request).await.unwrap();
    tracing::info!("the write is committed");
    raft.add_learner(2, (), false).await.unwrap();
    let change = tokio::time::timeout(
        Duration::from_secs(2),
        raft.change_membership([1, 2], false),
    );
    change.await.expect("no quorum").unwrap();
}

#[test]
fn fails_without_quorum() {
    main();
}
