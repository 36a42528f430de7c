package remedies

// general is for systems that are not known, and for causes that are mended in
// the same way everywhere. It names no command of any system.
var general = []entry{
	{causes: "node-down", remedy: remedy{
		Title: "Start NODE again, with the old data directory and address",
		Keep:  "the data directory of NODE", NotWhen: "it ended because its disk is full or its log is damaged: repair that first",
		Steps: []step{
			{Does: "on NODE: read the last 50 lines of its log; they say why it ended"},
			{Run: "df -h", Does: "on NODE: shows whether the disk is full"},
			{Does: "start the process; do not empty its data directory, since the cluster has no spare member until it is back"},
		}}},
	{causes: "node-restart", remedy: remedy{
		Title: "Find out why NODE ended, unless the restart was planned",
		Steps: []step{
			{Does: "on NODE: read the lines before its last start; in Kubernetes, kubectl logs --previous has them"},
			{Run: "journalctl -k | grep -i 'killed process'", Does: "on NODE: shows whether the kernel ended it for lack of memory"},
		}}},
	{causes: "dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start MISSING again, with the old data; a majority of the voters is enough",
		Keep:  "the data directory of every voter",
		Steps: []step{
			{Does: "count the voters of the configuration, not the machines: of 3 voters 2 must run, of 5 voters 3"},
			{Does: "start the missing ones with their old data and addresses; the disk of a broken machine can be put into another one that takes its address"},
			{Does: "leave the membership as it is: no change of members can commit while the quorum is lost"},
		}}},
	{causes: "dead-voters quorum-lost", size: several, remedy: remedy{
		Title:    "Only if the data of a majority is lost for good: force a new cluster from the newest remaining copy",
		Destroys: "writes that only the lost voters had",
		NotWhen:  "a majority can still be started with its old data",
		Keep:     "a copy of every remaining data directory, also of those that look old or damaged",
		Steps: []step{
			{Does: "stop the remaining voters and copy their data directories"},
			{Does: "compare the copies: the highest term of the last entry is the newest; if the terms are equal, the highest index"},
			{Does: "look up how your system recovers from a lost quorum, and force that one voter", Destroys: "writes that this copy lacks"},
			{Does: "move the other data directories away and let the others join as new members; an old member must not start again by itself"},
		}}},
	{causes: "packet-loss", remedy: remedy{
		Title: "Find out whether the network or the sending program loses the messages",
		Steps: []step{
			{Run: "ping -c 100 -i 0.2 -s 1472 PEER_HOST", Does: "from the sender: shows whether the network loses large packets"},
			{Does: "if heartbeats arrive and one type of message never does, look at the program: does it pass each logged message to the transport, and is there a size limit?"},
		}}},
	{causes: "partition one-way-partition connection-refused flapping-link no-delivery", remedy: remedy{
		Title: "Repair the network between the nodes, in both directions",
		Steps: []step{
			{Run: "nc -vz PEER_HOST PEER_PORT", Does: "from each node to each other: shows which direction fails. Refused means that nothing listens there, no answer means that packets are dropped"},
			{Does: "look at what lies between: firewall rules, security groups, network policies, routes, the MTU, the address that the peer listens on"},
			{Does: "leave the members running: a restart costs an election and repairs no network"},
		}}},
	{causes: "overloaded", remedy: remedy{
		Title: "Find out whether processor, memory or disk is short on NODE, and take load off it",
		Steps: []step{
			{Run: "vmstat 1 5; iostat -x 1 5", Does: "on NODE: shows waiting processes, swapping, and how long a write waits"},
			{Does: "look for a limit on the container's processor, another program on the machine, and clients with large requests"},
		}}},
	{causes: "slow-disk", remedy: remedy{
		Title: "Take other load off the disk that holds the log",
		Steps: []step{
			{Run: "iostat -x 1 5", Does: "on the slow node: shows how busy the disk is and how long a write waits"},
			{Does: "look for a backup, a defragmentation or another program on the same disk, and for a limit on the processor"},
			{Does: "give the log a disk of its own; do not run a benchmark on the disk while it serves"},
		}}},
	{causes: "election-storm split-vote leader-flapping", remedy: remedy{
		Title: "Compare the election timeout with the round trip and the disk's sync time; it should be ten times both",
		Steps: []step{
			{Run: "ping -c 20 PEER_HOST", Does: "between the voters: shows the round trip"},
			{Run: "iostat -x 1 5", Does: "on each voter: shows how long a write to the disk waits"},
			{Does: "repair the slow disk or link first. Only then raise the timeouts, to the same values on all voters, one restart at a time"},
		}}},
	{causes: "disk-full", remedy: remedy{
		Title: "Make room by deleting files that do not belong to the database, then start the node again",
		Keep:  "everything in the data directory: old log and snapshot files are still needed",
		Steps: []step{
			{Run: "df -h; df -i", Does: "on every node, not only on the one that complains: shows space and free inodes"},
			{Does: "delete old system logs, images and core dumps, or enlarge the volume"},
			{Does: "start the node, if it ended"},
		}}},
	{causes: "disk-failed", size: spare, remedy: remedy{
		Title: "Replace the disk, then add the node again as a new member", Destroys: "the copy of the data on that disk",
		NotWhen: "the other voters have no leader: then this disk may hold the newest data", Keep: "the old disk, until the new member has caught up",
		Steps: []step{
			{Run: "dmesg -T | tail -n 50", Does: "on NODE: shows the errors of the disk and its controller"},
			{Does: "see that the other voters have a leader"},
			{Does: "remove the node from the members, replace the disk, and add it as a new member with an empty data directory"},
		}}},
	{causes: "clock-step", remedy: remedy{
		Title: "Repair the time synchronisation and let the clock catch up slowly",
		Steps: []step{
			{Run: "timedatectl", Does: "on every node: shows whether the clock is synchronised"},
			{Does: "do not set the clock back by hand: leases and certificates depend on it"},
		}}},
	{causes: "tls-failure", remedy: remedy{
		Title: "Compare the certificates of both sides, and renew them from the same authority",
		Keep:  "the old authority in the trust list, until every node has a new certificate",
		Steps: []step{
			{Run: "openssl x509 -in CERT_FILE -noout -dates -subject -issuer -ext subjectAltName", Does: "on both sides: shows validity, authority and host names"},
			{Does: "renew with the authority that all nodes trust. A new authority goes into every trust list first, then the certificates are changed, then the old authority is taken out"},
			{Does: "do not create a new authority on one node, and do not turn the verification off"},
		}}},
	{causes: "duplicate-id", remedy: remedy{
		Title: "Stop the copy, keep the original", Destroys: "the copied data directory, which is moved away",
		NotWhen: "you do not know which of the two is the original", Keep: "the node whose address is in the list of members",
		Steps: []step{
			{Does: "on both hosts: compare data directory, node name and advertised address. Was a disk or a virtual machine cloned?"},
			{Does: "stop the copy now: two processes with one vote can elect two leaders"},
			{Does: "move the copy's data directory away and let it join as a new member with an id of its own"},
		}}},
	{causes: "log-lost log-corrupt disk-failed", size: stuck, remedy: remedy{
		Title: "Copy the data directory of NODE and of every other voter, then bring the others back first", Keep: "every data directory: without a quorum, each may hold the newest data",
		Steps: []step{
			{Run: "cp -a DATA_DIR DATA_DIR.copy", Does: "on every voter, after it was stopped"},
			{Does: "start the undamaged voters with their data. Once they have a leader, NODE can be replaced"},
		}}},
	{causes: "log-lost log-corrupt", size: spare, remedy: remedy{
		Title: "If the other voters have a leader: remove NODE, move its data away, and add it as a new member", Destroys: "the copy of the data that NODE has",
		NotWhen: "the others have no leader, or the cluster has two voters", Keep: "the moved directory, until the new member has caught up",
		Steps: []step{
			{Does: "see that the other voters have a leader. If they have none, stop here and copy every data directory first"},
			{Does: "stop NODE; starting it again and again repairs nothing"},
			{Run: "mv DATA_DIR DATA_DIR.bad", Does: "on NODE: moves its data away; do not delete it yet"},
			{Does: "remove NODE from the members, then add it again, as a new member with an empty data directory"},
		}}},
	{causes: "log-lost log-corrupt disk-failed", size: single, remedy: remedy{
		Title:    "This is the only voter, there are no peers to copy from: copy its data directory, then restore the newest backup or repair the copy",
		Destroys: "writes since the backup, or those that the damaged part held",
		NotWhen:  "the data directory was not copied yet: a further start can damage it more", Keep: "the untouched copy of the data directory",
		Steps: []step{
			{Does: "stop the process"},
			{Run: "cp -a DATA_DIR DATA_DIR.copy", Does: "copies the data before anything else is tried"},
			{Does: "restore the newest backup into an empty data directory; without a backup, look up how your system restores its state file, and try it on a second copy", Destroys: "writes since the backup"},
		}}},
	{causes: "cluster-id-mismatch", remedy: remedy{
		Title: "Find out which member is the odd one: ask every member for its cluster id", Keep: "the data of the members that agree with the majority",
		Steps: []step{
			{Does: "ask each member for its cluster id and compare: the majority is right. The log of one node cannot tell which side is odd"},
			{Does: "if strangers use an old address of a member, stop those processes; no data is wrong then"},
		}}},
	{causes: "cluster-id-mismatch", size: several, remedy: remedy{
		Title: "Stop the odd member, move its data away, and let it join the others", Destroys: "writes that only the odd member has",
		NotWhen: "the members are split evenly, or you have asked only one of them", Keep: "the moved directory, until you know that nothing in it is needed",
		Steps: []step{
			{Run: "mv DATA_DIR DATA_DIR.odd", Does: "on the odd member, after it was stopped"},
			{Does: "add it to the others as a new member"},
		}}},
	{causes: "one-node-groups", remedy: remedy{
		Title: "Keep the node that clients wrote to, and let the others join it", Destroys: "writes that went only to the other nodes",
		NotWhen: "you do not know yet which node the clients used", Keep: "a backup of every node, taken before anything is joined",
		Steps: []step{
			{Does: "compare the number of keys or records on each node"},
			{Does: "take a backup of every node, and copy what only the others have to the one that stays"},
			{Does: "stop the others and move their data directories away"},
			{Does: "let them join the node that stays; only one node may found the cluster"},
		}}},
	{causes: "ghost-voters", remedy: remedy{
		Title:   "Start the missing voters, or remove their ids while a majority runs",
		NotWhen: "the id belongs to a machine that still has its data", Steps: []step{
			{Does: "list the members and find those that have no process"},
			{Does: "start them, if they are meant to exist. Else remove their ids; this needs a majority that counts them"},
		}}},
	{causes: "member-removed", remedy: remedy{
		Title:   "If the removal was meant: stop NODE for good",
		NotWhen: "nobody removed it: then another member was forced to found a new cluster, and this data may be newer. Copy it first",
		Keep:    "its data directory, until the cluster has been checked",
		Steps: []step{
			{Does: "ask another member for the list of members: is this one missing there?"},
			{Does: "stop the process and keep it from starting again; with its old data it will always be refused"},
		}}},
	{causes: "no-address", remedy: remedy{
		Title: "Give the sender an address for each member, one that resolves",
		Steps: []step{
			{Does: "compare the list of members with the addresses that the sender's transport knows"},
			{Does: "if a member has no process, start it, or remove it while a majority runs"},
		}}},
	{causes: "wrong-peer-address", remedy: remedy{
		Title: "Give NODE its old address back, or correct the address in the list of members",
		Steps: []step{
			{Does: "compare the address in the list of members with the one that the node has today"},
			{Does: "if it changed, the old address is the quickest repair. Else change the list, one member at a time, while a majority runs"},
		}}},
	{causes: "quota-exceeded", remedy: remedy{
		Title: "Find out which quota is exceeded, make room below it or raise it",
		Steps: []step{
			{Does: "look up the limit in the system's configuration, and how full it is"},
			{Does: "delete what is not needed through the system's own commands, not on the disk"},
		}}},
}
