package remedies

const swarmAdmin = "https://docs.docker.com/engine/swarm/admin_guide/"

// swarm keeps services running without a quorum; only changes wait.
var swarm = []entry{
	{causes: "node-down dead-voters quorum-lost no-quorum no-leader", remedy: remedy{
		Title: "Start Docker on MISSING again, with the old /var/lib/docker/swarm; a majority of the managers is enough", Keep: "/var/lib/docker/swarm of every manager", Source: swarmAdmin,
		Steps: []step{
			{Run: "docker node ls", Does: "on a manager: shows which managers are reachable. Without a quorum it fails; then ask each one with `docker info`"},
			{Run: "journalctl -u docker -n 50", Does: "on each manager that does not answer: shows why"},
			{Run: "systemctl start docker", Does: "on those managers: 2 of 3 are enough. Services go on running meanwhile"},
		}}},
	{causes: "dead-voters quorum-lost", size: several, remedy: remedy{
		Title: "Only if a majority of the managers is lost for good: create a new swarm from one remaining manager", Destroys: "the last changes of services, secrets and configs that only the lost managers had",
		NotWhen: "a lost manager can be started again, or another manager still runs: each side would go on with a state of its own", Keep: "a copy of /var/lib/docker/swarm of every manager, and the unlock key if autolock is on", Source: swarmAdmin,
		Steps: []step{
			{Run: "cp -a /var/lib/docker/swarm ~/swarm.copy", Does: "on every remaining manager. The copy is clean only while Docker is stopped, and that stops the containers of the node"},
			{Run: "docker swarm init --force-new-cluster --advertise-addr IP:2377", Does: "on the manager that shall stay: it keeps services, tasks and workers, and forgets the other managers", Destroys: "the membership of the other managers"},
			{Run: "docker service ls", Does: "shows whether all services are there"},
			{Run: "docker node promote NODE_NAME", Does: "makes workers managers, until there are 3 or 5"},
		}}},
	{causes: "log-lost log-corrupt disk-failed", size: spare, remedy: remedy{
		Title: "If the other managers have a leader: take NODE out of the swarm and join it again", Destroys: "the copy of the state that this manager has",
		NotWhen: "the others have no leader", Keep: "the other managers. Do not copy their raft folder: each belongs to one node id", Source: swarmAdmin,
		Steps: []step{
			{Run: "docker node ls", Does: "on another manager: shows the id of the node, and that there is a leader. If it fails, stop here"},
			{Run: "docker node demote NODE_NAME", Does: "on another manager"},
			{Run: "docker swarm leave", Does: "on NODE: its tasks move to other nodes", Destroys: "its copy of the state"},
			{Run: "docker node rm NODE_NAME", Does: "on another manager, once the node is down"},
			{Run: "docker swarm join-token manager", Does: "on another manager: prints the command that joins NODE again"},
		}}},
	{causes: "log-lost log-corrupt disk-failed", size: single, remedy: remedy{
		Title: "This is the only manager: copy /var/lib/docker/swarm first, then restore a backup of it", Destroys: "changes since the backup",
		NotWhen: "there is no copy yet. Never run `docker swarm leave --force` here: it deletes all services, secrets and configs", Keep: "the copy of /var/lib/docker/swarm", Source: swarmAdmin,
		Steps: []step{
			{Run: "systemctl stop docker", Does: "stops Docker, and the containers of this node"},
			{Run: "mv /var/lib/docker/swarm /var/lib/docker/swarm.bad", Does: "keeps the state as it is"},
			{Run: "cp -a BACKUP /var/lib/docker/swarm", Does: "puts the backup in its place"},
			{Run: "systemctl start docker", Does: "starts Docker; unlock the swarm if autolock is on"},
			{Run: "docker swarm init --force-new-cluster", Does: "so that it does not look for managers of the old swarm", Destroys: "changes since the backup"},
		}}},
	{causes: "tls-failure", remedy: remedy{
		Title: "Look at the node's certificate and clock; a node whose certificate has expired joins again", Destroys: "the running tasks of that node, which move to others",
		NotWhen: "it is the last manager: leaving would delete the swarm", Keep: "at least a majority of the managers", Source: swarmAdmin,
		Steps: []step{
			{Run: "openssl x509 -in /var/lib/docker/swarm/certificates/swarm-node.crt -noout -dates", Does: "on the node: shows until when its certificate is valid; a machine that was off for three months has an old one"},
			{Run: "docker swarm leave --force", Does: "on the node, if the certificate has expired; then join it again", Destroys: "its membership and its running tasks"},
		}}},
}
