//! A transport that calls the peer in the same process.

use std::collections::BTreeMap;
use std::io;
use std::sync::{Arc, Mutex};

use openraft::error::{
    Infallible, InstallSnapshotError, PayloadTooLarge, RPCError, RaftError, RemoteError, Unreachable,
};
use openraft::network::RPCOption;
use openraft::raft::*;
use openraft::{BasicNode, RaftNetwork, RaftNetworkFactory};
use openraftcounter::{Raft, Types};

use crate::cluster::Style;

type Reply<T, E = Infallible> = Result<T, RPCError<u64, BasicNode, RaftError<u64, E>>>;

#[derive(Clone, Default)]
pub struct Network {
    pub running: Arc<Mutex<BTreeMap<u64, Raft>>>,
    pub style: Style,
}

pub struct Peer {
    id: u64,
    network: Network,
}

impl RaftNetworkFactory<Types> for Network {
    type Network = Peer;

    async fn new_client(&mut self, id: u64, _: &BasicNode) -> Peer {
        Peer { id, network: self.clone() }
    }
}

impl Peer {
    fn connect(&self) -> Result<Raft, Unreachable> {
        let raft = self.network.running.lock().unwrap().get(&self.id).cloned();
        raft.ok_or_else(|| Unreachable::new(&io::Error::from(io::ErrorKind::ConnectionRefused)))
    }
}

impl RaftNetwork<Types> for Peer {
    async fn append_entries(
        &mut self, mut request: AppendEntriesRequest<Types>, _: RPCOption,
    ) -> Reply<AppendEntriesResponse<u64>> {
        let raft = self.connect()?;
        let is_batch = request.entries.len() > 1;
        if is_batch && self.network.style.refuses_batches {
            return Err(PayloadTooLarge::new_entries_hint(1).into());
        }

        let is_partial = is_batch && self.network.style.splits_batches;
        if is_partial {
            request.entries.truncate(1);
        }

        let last = request.entries.last().map(|entry| entry.log_id);
        match raft.append_entries(request).await.map_err(|err| RemoteError::new(self.id, err))? {
            AppendEntriesResponse::Success if is_partial => Ok(AppendEntriesResponse::PartialSuccess(last)),
            response => Ok(response),
        }
    }

    async fn install_snapshot(
        &mut self, request: InstallSnapshotRequest<Types>, _: RPCOption,
    ) -> Reply<InstallSnapshotResponse<u64>, InstallSnapshotError> {
        Ok(self.connect()?.install_snapshot(request).await.map_err(|err| RemoteError::new(self.id, err))?)
    }

    async fn vote(&mut self, request: VoteRequest<u64>, _: RPCOption) -> Reply<VoteResponse<u64>> {
        Ok(self.connect()?.vote(request).await.map_err(|err| RemoteError::new(self.id, err))?)
    }
}
