name: fabric
title: Hyperledger Fabric
probes:
  - run: osnadmin channel list -o ORDERER:9443 --ca-file CA --client-cert CERT --client-key KEY --channelID CHANNEL
    shows: whether the orderer takes part in the channel
    where: any machine, once for every orderer
    takes: 1 s
    decides: [quorum-lost, node-down, dead-voters, not-a-voter]
