//! The transport: one TCP connection for each call, with the request and the response in JSON.

use std::{error::Error, io};

use openraft::error::{Infallible, InstallSnapshotError, RPCError, RaftError, RemoteError, Unreachable};
use openraft::{BasicNode, RaftNetwork, RaftNetworkFactory, network::RPCOption, raft::*};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tracing::Instrument;

use crate::{Raft, Types};

const MAX_MESSAGE_BYTES: u64 = 16 << 20;

type Reply<T, E = Infallible> = Result<T, RPCError<u64, BasicNode, RaftError<u64, E>>>;

#[derive(Serialize, Deserialize)]
enum Request {
    Append(AppendEntriesRequest<Types>),
    Snapshot(InstallSnapshotRequest<Types>),
    Vote(VoteRequest<u64>),
}

pub async fn listen(listener: TcpListener, raft: &Raft) -> io::Result<()> {
    loop {
        let (stream, raft) = (listener.accept().await?.0, raft.clone());
        let task = async move {
            if let Err(err) = respond(stream, raft).await {
                tracing::debug!("discarding a call: {err}"); // usually one that its caller cancelled
            }
        };
        tokio::spawn(task.in_current_span());
    }
}

async fn respond(mut stream: TcpStream, raft: Raft) -> io::Result<()> {
    match read(&mut stream).await? {
        Request::Append(request) => write(&mut stream, raft.append_entries(request).await).await,
        Request::Snapshot(request) => write(&mut stream, raft.install_snapshot(request).await).await,
        Request::Vote(request) => write(&mut stream, raft.vote(request).await).await,
    }
}

async fn read<T: DeserializeOwned>(stream: &mut TcpStream) -> io::Result<T> {
    let mut bytes = Vec::new();
    stream.take(MAX_MESSAGE_BYTES).read_to_end(&mut bytes).await?;
    Ok(serde_json::from_slice(&bytes)?)
}

async fn write(stream: &mut TcpStream, message: impl Serialize) -> io::Result<()> {
    stream.write_all(&serde_json::to_vec(&message)?).await?;
    stream.shutdown().await
}

pub struct Network;

impl RaftNetworkFactory<Types> for Network {
    type Network = Peer;

    async fn new_client(&mut self, id: u64, node: &BasicNode) -> Peer {
        Peer { id, address: node.addr.clone() }
    }
}

pub struct Peer {
    id: u64,
    address: String,
}

impl Peer {
    #[expect(clippy::result_large_err, reason = "RaftNetwork prescribes the error")]
    async fn call<T: DeserializeOwned, E: DeserializeOwned + Serialize + Error>(
        &self, request: Request,
    ) -> Reply<T, E> {
        let exchange = async {
            let mut stream = TcpStream::connect(&self.address).await?;
            write(&mut stream, request).await?;
            read::<Result<T, RaftError<u64, E>>>(&mut stream).await
        };
        match exchange.await.map_err(|err| Unreachable::new(&err))? {
            Err(RaftError::Fatal(err)) => Err(Unreachable::new(&err).into()), // openraft retries other errors at once
            result => Ok(result.map_err(|err| RemoteError::new(self.id, err))?),
        }
    }
}

impl RaftNetwork<Types> for Peer {
    async fn append_entries(
        &mut self, request: AppendEntriesRequest<Types>, _: RPCOption,
    ) -> Reply<AppendEntriesResponse<u64>> {
        self.call(Request::Append(request)).await
    }

    async fn install_snapshot(
        &mut self, request: InstallSnapshotRequest<Types>, _: RPCOption,
    ) -> Reply<InstallSnapshotResponse<u64>, InstallSnapshotError> {
        self.call(Request::Snapshot(request)).await
    }

    async fn vote(&mut self, request: VoteRequest<u64>, _: RPCOption) -> Reply<VoteResponse<u64>> {
        self.call(Request::Vote(request)).await
    }
}
