package remedies

const unsafeRecovery = "https://docs.pingcap.com/tidb/stable/online-unsafe-recovery"

// tikv has one Raft group for each region; pd is the group that leads them all.
var tikv = []entry{
	{causes: "quota-exceeded", remedy: remedy{
		Title: "Free disk space on NODE or enlarge its volume: TiKV refuses writes when its disk is nearly full", Keep: "everything in the data directory",
		Steps: []step{
			{Run: "df -h", Does: "on NODE: shows the free space"},
			{Run: "pd-ctl -u http://PD:2379 store", Does: "shows capacity and available space of each store"},
		}}},
	{causes: "node-down dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start TiKV on MISSING again, with the old data directory", Keep: "the data directory of every store", Source: unsafeRecovery,
		Steps: []step{
			{Run: "pd-ctl -u http://PD:2379 member", Does: "shows whether PD has a leader; if not, repair PD first"},
			{Run: "pd-ctl -u http://PD:2379 store", Does: "shows which stores are down, with their ids"},
			{Does: "start them with their data. Within 30 minutes nothing is copied to other stores"},
		}}},
	{causes: "dead-voters quorum-lost", size: several, remedy: remedy{
		Title: "Only if most replicas of a region are lost for good: let PD rebuild the regions from the remaining ones", Destroys: "the last writes; regions without any replica come back empty, and indexes can disagree with their tables",
		NotWhen: "the disk of a lost store can be used in another machine, or PD has no leader", Keep: "the disks of the lost stores", Versions: "6.1 on", Source: unsafeRecovery,
		Steps: []step{
			{Run: "pd-ctl -u http://PD:2379 store", Does: "shows the ids of the lost stores"},
			{Run: "pd-ctl -u http://PD:2379 unsafe remove-failed-stores STORE_ID1,STORE_ID2", Does: "with ALL lost TiKV and TiFlash stores in one call; they can never start again", Destroys: "writes that the remaining replicas lack"},
			{Run: "pd-ctl -u http://PD:2379 unsafe remove-failed-stores show", Does: "shows the progress, until it has finished"},
			{Does: "check each table that was affected in SQL: ADMIN CHECK TABLE"},
		}}},
}

var pd = []entry{
	{causes: "node-down dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start PD on MISSING again, with the old data directory; a majority of the PD members is enough", Keep: "the data directory of every PD member", Source: "https://docs.pingcap.com/tidb/stable/pd-recover",
		Steps: []step{
			{Run: "pd-ctl -u http://PD:2379 member", Does: "shows the members and who leads"},
			{Does: "start the missing members with their data and old addresses; TiKV and TiDB wait for them"},
		}}},
	{causes: "dead-voters quorum-lost", size: several, remedy: remedy{
		Title: "Only if a majority of the PD members is lost for good: rebuild PD by its page", Destroys: "placement rules and settings that were changed last",
		NotWhen: "a majority can still be started", Keep: "the data directory of every remaining PD member, and the logs of PD: they hold the cluster id and the highest id given out", Source: "https://docs.pingcap.com/tidb/stable/pd-recover",
		Steps: []step{
			{Run: "cp -a PD_DATA_DIR PD_DATA_DIR.copy", Does: "on every remaining PD member, after it was stopped"},
			{Does: "follow the page of your version. An alloc-id that is too small gives ids twice and damages data"},
		}}},
}
