package remedies

const fabricRaft = "https://hyperledger-fabric.readthedocs.io/en/latest/raft_configuration.html"

// fabric has one Raft group for each channel.
var fabric = []entry{
	{causes: "node-down dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start the orderers of MISSING again, with their ledger, log, snapshots and TLS identity", Keep: "the volume of every orderer", Source: fabricRaft,
		NotWhen: "an older backup would be started in place of the newest volume: the others then write other blocks",
		Steps: []step{
			{Run: "osnadmin channel list -o ORDERER:9443 --ca-file CA --client-cert CERT --client-key KEY", Does: "for each orderer: shows its channels. Each channel has a leader of its own"},
			{Does: "start the missing orderers with their volumes: a majority of the consenters of each channel is enough"},
		}}},
	{causes: "log-lost log-corrupt", size: spare, remedy: remedy{
		Title: "If the other orderers have a leader on this channel: remove the orderer from the channel and join it again", Destroys: "its copy of the channel",
		NotWhen: "another orderer is down: each change needs the majority", Keep: "the volumes of the others", Versions: "2.3 on", Source: fabricRaft,
		Steps: []step{
			{Does: "take it out of the channel's consenter set by a configuration update"},
			{Run: "osnadmin channel remove -o ORDERER:9443 --ca-file CA --client-cert CERT --client-key KEY --channelID CHANNEL", Does: "on the damaged orderer", Destroys: "its copy of the channel"},
			{Run: "osnadmin channel join -o ORDERER:9443 --ca-file CA --client-cert CERT --client-key KEY --channelID CHANNEL --config-block BLOCK_FILE", Does: "with the newest configuration block; then add it to the consenter set again"},
		}}},
}
