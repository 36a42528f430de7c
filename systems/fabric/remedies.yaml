# Fabric has one Raft group for each channel.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start the orderers on MISSING with their existing ledger, WAL, snapshots and TLS identity
  not_when: you would start an older backup instead of the newest volume, since the others would then write different blocks. In that case, find the newest volume first
  keep: the volume of every orderer
  source: https://hyperledger-fabric.readthedocs.io/en/latest/raft_configuration.html
  steps:
    - run: osnadmin channel list -o ORDERER:9443 --ca-file CA --client-cert CERT --client-key KEY
      does: "for each orderer: check its channels. Each channel has its own leader"
    - does: start the missing orderers with their existing volumes. Each channel needs a majority of its consenters

- causes: [log-lost, log-corrupt]
  cluster: can-remove-voter
  title: "If the other orderers have a leader on this channel: remove the orderer from the channel and rejoin it"
  destroys: its copy of the channel
  not_when: another orderer is down, since each change needs a majority. In that case, start that orderer first
  keep: the volumes of the others
  versions: 2.3 and later
  source: https://hyperledger-fabric.readthedocs.io/en/latest/raft_configuration.html
  steps:
    - does: check in the other orderers' logs that all of them run and have a leader on this channel. If not, stop here
    - does: fetch the channel's latest configuration block from another orderer into BLOCK_FILE
    - does: remove it from the channel's consenter set with a configuration update
    - run: osnadmin channel remove -o ORDERER:9443 --ca-file CA --client-cert CERT --client-key KEY --channelID CHANNEL
      does: "on the damaged orderer: remove the channel"
      destroys: its copy of the channel
    - run: osnadmin channel join -o ORDERER:9443 --ca-file CA --client-cert CERT --client-key KEY --channelID CHANNEL --config-block BLOCK_FILE
      does: rejoin the channel with the latest configuration block, then add the orderer back to the consenter set
