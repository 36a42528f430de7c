# Fabric has one Raft group for each channel.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start the orderers of MISSING again, with their ledger, log, snapshots and TLS identity
  not_when: "an older backup would be started in place of the newest volume: the others then write other blocks"
  keep: the volume of every orderer
  source: https://hyperledger-fabric.readthedocs.io/en/latest/raft_configuration.html
  steps:
    - run: osnadmin channel list -o ORDERER:9443 --ca-file CA --client-cert CERT --client-key KEY
      does: "for each orderer: shows its channels. Each channel has a leader of its own"
    - does: "start the missing orderers with their volumes: a majority of the consenters of each channel is enough"

- causes: [log-lost, log-corrupt]
  cluster: can-remove-voter
  title: "If the other orderers have a leader on this channel: remove the orderer from the channel and join it again"
  destroys: its copy of the channel
  not_when: "another orderer is down: each change needs the majority"
  keep: the volumes of the others
  versions: "2.3 on"
  source: https://hyperledger-fabric.readthedocs.io/en/latest/raft_configuration.html
  steps:
    - does: take it out of the channel's consenter set by a configuration update
    - run: osnadmin channel remove -o ORDERER:9443 --ca-file CA --client-cert CERT --client-key KEY --channelID CHANNEL
      does: on the damaged orderer
      destroys: its copy of the channel
    - run: osnadmin channel join -o ORDERER:9443 --ca-file CA --client-cert CERT --client-key KEY --channelID CHANNEL --config-block BLOCK_FILE
      does: with the newest configuration block; then add it to the consenter set again
