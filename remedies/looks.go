package remedies

import (
	"cmp"

	"github.com/raftdiag/raftdiag"
)

// A reach is how the members of an etcd answer in one distribution.
type reach struct {
	url      string // at which the member serves HTTP on its own machine
	endpoint string // the same for etcdctl, in the script of collect
	tls      string // the flags that curl and etcdctl both know; empty without TLS
	heed     string // how to call it
	peer     string // the arguments by which curl reaches the port for peers
	peerHeed string
}

// etcdLooks is the table of etcd and of the distributions that run it.
func etcdLooks(r reach) []look {
	space := ""
	if r.tls != "" {
		space = " "
	}
	curl := "curl -sSm3" + space + r.tls + " "
	return []look{
		{run: "for i in 1 2 3 4 5; do date -u +%FT%TZ; " + curl + r.url + "/debug/vars " + r.url + "/metrics | grep -E 'raft.status|^etcd_server_(id|is_l|has_l|prop)'; sleep 1; done",
			shows: "role, term, committed and applied index of the member; on the leader, how far each other one is", on: "every member, while a write hangs", takes: "5 s",
			decides: "no-leader no-quorum no-commit-advance apply-stalled state-machine-blocked slow-apply leader-unmatched progress-broken election-storm split-vote",
			heed:    "a member that was restarted while the quorum is lost answers nothing until there is a leader. " + r.heed,
			probe:   "get \"$url/debug/vars\" 's/^.raft.status.: //p'"},
		{run: twice("etcdctl --endpoints=URL1,URL2,URL3" + space + r.tls + " endpoint status -w json"),
			shows: "who answers, who leads, and how far each has applied", on: "one machine that reaches all members", takes: "6 s, and 5 s for each member that does not answer",
			decides: "no-leader quorum-lost dead-voters apply-stalled quota-exceeded log-corrupt",
			heed:    "name the members in --endpoints: --cluster asks the leader, and fails without one. A member that was restarted while the quorum is lost runs, but does not answer",
			probe:   "ask etcdctl --endpoints=" + cmp.Or(r.endpoint, `"$url"`) + ` ${cacert:+--cacert "$cacert"} ${cert:+--cert "$cert"} ${key:+--key "$key"} endpoint status -w json`},
		{run: "etcdctl --endpoints=URL1,URL2,URL3" + space + r.tls + " endpoint health",
			shows: "whether a write commits now", on: "one machine that reaches all members", takes: "1 s, and 5 s for each member that does not answer",
			decides: "proposal-dropped quota-exceeded",
			heed:    "until 3.4 it only reads, and shows no more than that there is a leader",
			probe:   "get \"$url/health\""},
		{run: "curl -sSm3 " + r.peer + "/members",
			shows: "the list of members; an answer proves that the process runs, also without a quorum", on: "every member", takes: "1 s",
			decides: "node-down ghost-voters wrong-peer-address not-a-voter", heed: r.peerHeed,
			probe: "get_peer /members"},
		{run: "for i in 1 2; do date -u +%FT%TZ; " + curl + r.url + "/metrics | grep -E '^etcd_(network_peer|server_(prop|heart))'; sleep 10; done",
			shows: "bytes sent to and received from each peer", on: "the leader and the follower in question", takes: "20 s",
			hints: "no-broadcast no-delivery no-response partition one-way-partition", heed: r.heed,
			probe: "get \"$url/metrics\" '/^(etcd_(server|disk|network|mvcc)|process_start)/p'"},
		{run: "for i in 1 2; do date -u +%FT%TZ; " + curl + r.url + "/metrics | grep '^etcd_disk_'; sleep 30; done",
			shows: "how long the disk takes for a sync", on: "every member", takes: "60 s",
			decides: "slow-disk", hints: "overloaded", heed: "a sync that hangs is not counted until it ends"},
	}
}

const withTLS = "With TLS: https://, and --cacert, --cert and --key as your etcdctl has them"

// kubernetes asks for the pods around an etcd or any other system.
var kubernetes = look{run: "kubectl -n NAMESPACE get pods -o wide; kubectl -n NAMESPACE describe pod POD; kubectl -n NAMESPACE logs --previous POD",
	shows: "restarts, with exit code, reason and time", on: "any machine with kubectl", takes: "2 s",
	decides: "node-restart node-down", heed: "without an etcd quorum kubectl does not answer, or shows old states: then crictl ps -a on each machine. describe prints the container's environment: take passwords out before you pass it on"}

// looks are the commands of each system, in the order in which they help.
var looks = map[raftdiag.System][]look{
	raftdiag.UnknownSystem: {
		{run: "ps -o pid,stat,wchan:20,etime,args -C PROGRAM", shows: "the state of the process: T is stopped, D waits for the disk", on: "the node in question, on Linux", takes: "1 s",
			decides: "process-paused", hints: "loop-stalled leader-stalled slow-disk", heed: "the arguments may hold passwords", unread: true},
		kubernetes,
	},
	raftdiag.Etcd: etcdLooks(reach{url: "http://127.0.0.1:2379", heed: withTLS,
		peer: "PEER_URL", peerHeed: "PEER_URL is one of the member's --listen-peer-urls. With TLS: --cacert, --cert and --key as its --peer- flags have them"}),
	raftdiag.Kubeadm: etcdLooks(reach{url: "https://127.0.0.1:2379", heed: "Run it as root",
		peer:     "--cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/peer.crt --key /etc/kubernetes/pki/etcd/peer.key https://NODE_IP:2380",
		peerHeed: "Run it as root. This port listens on the node's own address only, not on 127.0.0.1",
		tls:      "--cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key"}),
	raftdiag.K3s:  etcdLooks(rancherReach("k3s")),
	raftdiag.RKE2: etcdLooks(rancherReach("rke2")),
	raftdiag.OpenShift: {
		{run: twice("oc exec -n openshift-etcd -c etcdctl etcd-NODE -- etcdctl endpoint status -w json"), shows: "who answers, who leads, and how far each has applied", on: "any machine with oc", takes: "8 s",
			decides: "no-leader quorum-lost apply-stalled quota-exceeded", heed: "without a quorum oc may not answer: then run it with crictl exec on a control-plane node", probe: "ask etcdctl endpoint status -w json"},
	},
	raftdiag.Talos: {
		{run: twice("talosctl -n IP1,IP2,IP3 etcd status"), shows: "who answers, who leads, and how far each has applied", on: "your own machine", takes: "8 s",
			decides: "no-leader quorum-lost apply-stalled quota-exceeded", unread: true},
	},
	raftdiag.Consul: hashicorpLooks("consul info", "consul operator raft list-peers -stale=true",
		look{run: "for i in 1 2; do date -u +%FT%TZ; curl -sm3 http://127.0.0.1:8500/v1/agent/metrics; sleep 10; done", shows: "appends and heartbeats to each peer, as counts", on: "the leader", takes: "20 s",
			hints: "no-broadcast no-delivery no-response", unread: true}),
	raftdiag.Nomad: hashicorpLooks("nomad agent-info", "nomad operator raft list-peers -stale=true"),
	raftdiag.Vault: {
		{run: twice("vault status -format=json"), shows: "whether the server is sealed, and its committed and applied index", on: "every server", takes: "6 s",
			decides: "no-leader no-quorum apply-stalled quorum-lost dead-voters", heed: "a sealed server runs and takes no part: it counts as missing", probe: `ask vault status -format=json ${url:+"-address=$url"} ${cacert:+"-ca-cert=$cacert"} ${cert:+"-client-cert=$cert"} ${key:+"-client-key=$key"}`},
		{run: "vault operator raft list-peers", shows: "the servers of the configuration", on: "any server that is not sealed", takes: "1 s",
			decides: "ghost-voters not-a-voter", heed: "it needs a token, and a leader"},
	},
	raftdiag.NATS: {
		{run: twice("curl -sm3 'http://127.0.0.1:8222/raftz?acc=ACCOUNT'"), shows: "last and committed index of each group; on its leader, how far each replica is and when it was heard", on: "every server", takes: "6 s",
			decides: "no-leader no-quorum no-commit-advance apply-stalled quorum-lost dead-voters node-down leader-stalled",
			heed:    "for 2.10.17 and later. Without acc=, it shows the groups of the system account only; acc=$G has those of a server without accounts",
			probe:   "get \"$url/raftz?acc=$group\"\nget \"$url/jsz?raft=true&streams=true&consumers=true&accounts=true\"\nget \"$url/healthz\""},
		{run: "nats server report jetstream", shows: "the peers of the meta group, and when each was heard", on: "any machine, as a user of the system account", takes: "2 to 10 s",
			decides: "no-leader node-down quorum-lost"},
	},
	raftdiag.OVN: {
		{run: twice("ovs-appctl -t /var/run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound"), shows: "role, term, last and committed index; on the leader, how far each server is and when it was heard", on: "every server", takes: "6 s",
			decides: "no-leader no-quorum no-commit-advance apply-stalled no-delivery quorum-lost dead-voters node-down process-paused partition ghost-voters election-storm wrong-peer-address",
			heed:    "the southbound database is a cluster of its own: ovnsb_db.ctl and OVN_Southbound. On some systems the sockets are in /var/run/openvswitch",
			probe:   "ask ovs-appctl -t \"$sockets/ovnnb_db.ctl\" cluster/status OVN_Northbound\nask ovs-appctl -t \"$sockets/ovnsb_db.ctl\" cluster/status OVN_Southbound"},
	},
	raftdiag.RabbitMQ: {
		{run: twice("rabbitmq-queues quorum_status QUEUE --vhost VHOST --formatter=json"), shows: "state, last and committed index of each replica of one queue", on: "any node that runs", takes: "10 to 20 s",
			decides: "no-leader no-quorum quorum-lost dead-voters node-down apply-stalled state-machine-blocked",
			heed:    "the leader keeps its title without a quorum: count the replicas that answer",
			probe: "for queue in ${group:-$(within \"$patience\" run rabbitmqctl -q list_queues name type | awk '$2 == \"quorum\" {print $1}' | head -n 20)}; do\n" +
				"\task rabbitmq-queues quorum_status \"$queue\" --formatter=json\ndone"},
		{run: "rabbitmq-diagnostics cluster_status", shows: "the nodes that run, and alarms that block publishers", on: "any node that runs", takes: "5 s",
			decides: "proposal-dropped overloaded disk-full node-down partition", probe: "ask rabbitmq-diagnostics cluster_status"},
	},
	raftdiag.Rqlite: {
		{run: twice("curl -sm3 'http://127.0.0.1:4001/status?pretty'"), shows: "role, term, last, committed and executed index", on: "every node", takes: "6 s",
			decides: "no-leader no-quorum apply-stalled state-machine-blocked quorum-lost election-storm ghost-voters", probe: "get \"$url/status?pretty\"\nget \"$url/nodes?nonvoters&ver=2\""},
	},
	raftdiag.Kafka: {
		{run: twice("kafka-metadata-quorum.sh --bootstrap-controller CONTROLLER:9093 describe --replication; kafka-metadata-quorum.sh --bootstrap-controller CONTROLLER:9093 describe --status"),
			shows: "how far each controller is, and when it last fetched", on: "any machine that reaches the controllers", takes: "30 s",
			decides: "no-leader no-quorum no-response quorum-lost dead-voters node-down",
			heed:    "before 3.7 it is --bootstrap-server, and needs a broker that answers. A wrong address looks like a cluster without a leader",
			probe:   "ask \"$bin/kafka-metadata-quorum.sh\" --bootstrap-controller \"$address\" describe --replication\nask \"$bin/kafka-metadata-quorum.sh\" --bootstrap-controller \"$address\" describe --status"},
	},
	raftdiag.Keeper: {
		{run: twice("for c in lgif mntr; do echo $c | nc -w 3 127.0.0.1 9181; echo; done"), shows: "last, committed and applied index; on the leader, how many followers keep up", on: "every node", takes: "6 s",
			decides: "no-leader no-quorum apply-stalled quorum-lost state-machine-blocked", heed: "the words must stand in four_letter_word_allow_list; the port is often 2181", probe: "for word in lgif mntr srvr; do\n\task sh -c \"echo $word | nc -w 3 127.0.0.1 9181\"\ndone"},
	},
	raftdiag.Swarm: {
		{run: "docker node ls; docker info", shows: "which managers are reachable, and who leads", on: "every manager", takes: "1 s, 10 s without a leader",
			decides: "no-leader quorum-lost dead-voters node-down", heed: "it shows no index: where an entry stopped, only the log of Docker tells, with debug on",
			probe: "ask docker node ls\nask docker info"},
	},
	raftdiag.CockroachDB: {
		{run: twice("curl -sm9 'http://127.0.0.1:8080/_status/range/RANGE_ID'"), shows: "everything that the replicas of one range know of one another", on: "any node that runs", takes: "6 s",
			decides: "no-leader no-quorum no-commit-advance apply-stalled quorum-lost dead-voters progress-paused snapshot-pending leader-stalled",
			heed:    "a secure cluster wants a login: https:// and --cookie with what `cockroach auth-session login USER --only-cookie` prints. That cookie is a credential: do not pass it on",
			probe:   "for range in ${group:-1 2}; do\n\tget \"$url/_status/range/$range\"\ndone"},
	},
	raftdiag.TiKV: {
		{run: twice("tikv-ctl --host STORE:20160 raft region -r REGION_ID"), shows: "last, committed and applied index of one replica", on: "any machine that reaches the stores; once for each store of the region", takes: "6 s",
			decides: "no-quorum apply-stalled state-machine-blocked joint-half", heed: "it reads what is on disk: only what stands still in both outputs counts",
			probe: "[ -z \"$group\" ] || ask tikv-ctl --host \"$address\" raft region -r \"$group\""},
		pdLook,
	},
	raftdiag.PD: {pdLook},
	raftdiag.RedisRaft: {
		{run: twice("redis-cli -h NODE_HOST INFO raft"), shows: "role, term, last, committed and applied index of the node, and its connections", on: "every node", takes: "6 s",
			decides: "no-leader no-quorum apply-stalled quorum-lost dead-voters election-storm", heed: "last_conn_secs is the age of a connection: large is good", probe: "ask redis-cli INFO raft"},
	},
	raftdiag.Redpanda: {
		{run: "rpk cluster health", shows: "the brokers that are down, and the partitions without a leader", on: "any broker that runs", takes: "2 s", decides: "no-leader quorum-lost node-down dead-voters", unread: true, probe: "ask rpk cluster health"},
	},
	raftdiag.LXD: {
		{run: "sudo lxd cluster list-database; lxc cluster list", shows: "the members that hold the database, and those that are offline", on: "any member that runs", takes: "2 s, longer without a quorum", decides: "no-leader quorum-lost node-down dead-voters", unread: true},
	},
	raftdiag.MicroK8s: {
		{run: "microk8s status", shows: "whether the cluster answers, and which nodes hold its database", on: "any node that runs", takes: "2 s, longer without a quorum", decides: "no-leader quorum-lost node-down dead-voters", unread: true},
	},
	raftdiag.CanonicalKubernetes: {
		{run: "sudo k8s status", shows: "whether the cluster answers, and its members", on: "every node", takes: "2 s", decides: "no-leader quorum-lost node-down dead-voters", unread: true},
	},
	raftdiag.Fabric: {
		{run: "osnadmin channel list -o ORDERER:9443 --ca-file CA --client-cert CERT --client-key KEY --channelID CHANNEL", shows: "whether the orderer takes part in the channel", on: "any machine, once for every orderer", takes: "1 s", decides: "quorum-lost node-down dead-voters not-a-voter", unread: true},
	},
}

// pdLook asks TiKV's Placement Driver for the state of a region and of the stores.
var pdLook = look{run: "pd-ctl -u http://PD:2379 region REGION_ID; pd-ctl -u http://PD:2379 store", shows: "the peers of a region that are down, and the state of each store", on: "any machine that reaches PD", takes: "1 s",
	decides: "no-leader quorum-lost dead-voters node-down", heed: "PD knows what the last leader told it: look at the state of that leader's store first",
	probe: "[ -z \"$group\" ] || ask pd-ctl -u \"$url\" region \"$group\"\nask pd-ctl -u \"$url\" store"}

func rancherReach(name string) reach {
	dir := "/var/lib/rancher/" + name + "/server/tls/etcd/"
	return reach{url: "https://127.0.0.1:2382", endpoint: "https://127.0.0.1:2379", tls: "--cacert " + dir + "server-ca.crt --cert " + dir + "client.crt --key " + dir + "client.key",
		heed: "Run it as root on a server. Releases before September 2023 serve this on port 2379",
		peer: "--cacert " + dir + "peer-ca.crt --cert " + dir + "peer-server-client.crt --key " + dir + "peer-server-client.key https://127.0.0.1:2380", peerHeed: "Run it as root on a server"}
}

// hashicorpLooks are the commands of Consul and Nomad: what one server knows of
// itself, and the list of the voters.
func hashicorpLooks(info, peers string, more ...look) []look {
	return append([]look{
		{run: twice(info), shows: "role, term, last and committed index of the server, and when it heard the leader", on: "every server", takes: "6 s",
			decides: "no-leader no-quorum quorum-lost dead-voters node-down election-storm state-machine-blocked", hints: "apply-stalled no-commit-advance",
			heed: "the output does not name its server: keep one file for each", probe: "ask " + info},
		{run: peers, shows: "the voters", on: "any server", takes: "1 s", decides: "ghost-voters not-a-voter wrong-peer-address", probe: "ask " + peers,
			heed: "the column Commit Index is each server's last index, not its commit"},
	}, more...)
}
