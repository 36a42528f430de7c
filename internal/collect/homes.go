package collect

import "github.com/raftdiag/raftdiag"

// A home is where a system usually runs, answers and logs.
type home struct {
	way  Way
	unit string // of systemd, which has its log
	logs string // the lines that copy its logs, where systemd has none

	url, peers     string // where a node serves HTTP to clients, and to its peers
	tls, peerTLS   TLS
	isClientInside bool   // the system's own client exists only in its container
	address        string // for clients that want no URL
	sockets, bin   string // folders
	group, about   string // which Raft group to ask for, and what it is

	namespace, selector string
	container, logged   string // the containers that are asked, and that log
}

// tail copies the newest part of log files.
func tail(to, files string) string {
	return `log "` + to + `/current.log" run sh -c 'cat ` + files + ` | tail -c 50000000'`
}

// name is a part of the names of the containers that run a system.
func (h *home) name(system raftdiag.System) string {
	if h.container != "" {
		return h.container
	}
	return string(system)
}

// byName is the label that charts give their pods.
const byName = "app.kubernetes.io/name="

// podLogs are the files of a static pod's container, which are there without an API
// server too.
func podLogs(pod string) string { return tail("$folder", "/var/log/pods/"+pod+"*/etcd/*.log") }

// rancher is the home of etcd in k3s and RKE2.
func rancher(name, unit, logs string) home {
	dir := "/var/lib/rancher/" + name + "/server/tls/etcd/"
	return home{way: SSH, unit: unit, logs: logs, url: "https://127.0.0.1:2382", peers: "https://127.0.0.1:2380", isClientInside: true,
		tls:       TLS{dir + "server-ca.crt", dir + "client.crt", dir + "client.key"},
		peerTLS:   TLS{dir + "peer-ca.crt", dir + "peer-server-client.crt", dir + "peer-server-client.key"},
		namespace: "kube-system", selector: "component=etcd", container: "etcd", logged: "etcd"}
}

var homes = map[raftdiag.System]home{
	raftdiag.Etcd: {way: SSH, unit: "etcd", url: "http://127.0.0.1:2379", peers: "http://127.0.0.1:2380", namespace: "default", selector: byName + "etcd"},
	raftdiag.Kubeadm: {way: SSH, logs: podLogs("kube-system_etcd-"), url: "https://127.0.0.1:2379", peers: "https://127.0.0.1:2380",
		tls: TLS{"/etc/kubernetes/pki/etcd/ca.crt", "/etc/kubernetes/pki/etcd/server.crt", "/etc/kubernetes/pki/etcd/server.key"}, isClientInside: true,
		peerTLS:   TLS{"/etc/kubernetes/pki/etcd/ca.crt", "/etc/kubernetes/pki/etcd/peer.crt", "/etc/kubernetes/pki/etcd/peer.key"},
		namespace: "kube-system", selector: "component=etcd", container: "etcd", logged: "etcd"},
	raftdiag.K3s:       rancher("k3s", "k3s", ""),
	raftdiag.RKE2:      rancher("rke2", "rke2-server", podLogs("kube-system_etcd-")),
	raftdiag.OpenShift: {way: Kubectl, logs: podLogs("openshift-etcd_etcd-"), url: "https://127.0.0.1:2379", namespace: "openshift-etcd", selector: "app=etcd", container: "etcdctl", logged: "etcd"},

	raftdiag.Consul: {way: SSH, unit: "consul", namespace: "consul", selector: "app=consul,component=server", container: "consul", logged: "consul"},
	raftdiag.Nomad:  {way: SSH, unit: "nomad", namespace: "default", selector: byName + "nomad"},
	raftdiag.Vault:  {way: SSH, unit: "vault", namespace: "vault", selector: byName + "vault,component=server", container: "vault", logged: "vault"},
	raftdiag.NATS: {way: Kubectl, unit: "nats-server", url: "http://127.0.0.1:8222", group: "$G", about: "the account whose groups to ask for",
		namespace: "default", selector: byName + "nats", container: "nats", logged: "nats"},
	raftdiag.OVN: {way: SSH, sockets: "/var/run/ovn", namespace: "kube-system", selector: "app=ovn-central",
		logs: tail("nb/$folder", "/var/log/ovn/ovsdb-server-nb.log") + "\n" + tail("sb/$folder", "/var/log/ovn/ovsdb-server-sb.log")},
	raftdiag.RabbitMQ: {way: SSH, about: "the queues to ask for, with spaces between; empty for the first 20", namespace: "default", selector: "app.kubernetes.io/component=rabbitmq", container: "rabbitmq", logged: "rabbitmq",
		logs: tail("$folder", "/var/log/rabbitmq/rabbit@*.log")},
	raftdiag.Rqlite: {way: SSH, unit: "rqlite", url: "http://127.0.0.1:4001", namespace: "default", selector: byName + "rqlite"},
	raftdiag.Kafka:  {way: SSH, unit: "kafka", address: "127.0.0.1:9093", bin: "/opt/kafka/bin", namespace: "kafka", selector: "strimzi.io/controller-role=true", container: "kafka", logged: "kafka"},
	raftdiag.Keeper: {way: SSH, namespace: "default", selector: "app=clickhouse-keeper",
		logs: tail("$folder", "/var/log/clickhouse-keeper/clickhouse-keeper.log")},
	raftdiag.Swarm: {way: SSH, unit: "docker"},
	raftdiag.CockroachDB: {way: SSH, url: "http://127.0.0.1:8080", about: "the ids of the ranges to ask for; empty for 1 and 2, on which all others depend",
		logs:      `log "$folder/current.log" run sh -c 'tail -c 50000000 /var/lib/cockroach/cockroach-data/logs/cockroach.log || journalctl -q -u "*cockroach*" -o short-iso --no-pager --since "$1"' - "-${minutes}min"`,
		namespace: "default", selector: byName + "cockroachdb",
		container: "db", logged: "db"},
	raftdiag.TiKV: {way: SSH, address: "127.0.0.1:20160", about: "the id of the region to ask for", namespace: "default", selector: "app.kubernetes.io/component=tikv", container: "tikv", logged: "tikv",
		logs: tail("$folder", "/tidb-deploy/tikv-*/log/tikv.log")},
	raftdiag.PD: {way: SSH, url: "http://127.0.0.1:2379", about: "the id of the region to ask for", namespace: "default", selector: "app.kubernetes.io/component=pd", container: "pd", logged: "pd",
		logs: tail("$folder", "/tidb-deploy/pd-*/log/pd.log")},
	raftdiag.RedisRaft: {way: SSH, unit: "redis", namespace: "default", selector: byName + "redis", container: "redis", logged: "redis"},
	raftdiag.Redpanda:  {way: SSH, unit: "redpanda", namespace: "redpanda", selector: byName + "redpanda", container: "redpanda", logged: "redpanda"},
}
