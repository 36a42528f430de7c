# yaml-language-server: $schema=../../docs/system.schema.json
name: fabric
title: Hyperledger Fabric
detect: [consensus.etcdraft]
writes: [etcd raft]  # its lines are in ../etcd-raft/lines.yaml
election_timeout: 5s  # ElectionTick, 10 ticks of 500 ms
probes:
  - run: osnadmin channel list -o ORDERER:9443 --ca-file CA --client-cert CERT --client-key KEY --channelID CHANNEL
    shows: whether the orderer participates in the channel
    where: any machine, once for every orderer
    takes: 1 s
    decides: [quorum-lost, node-down, dead-voters, not-a-voter]
    status: osnadmin channel list
