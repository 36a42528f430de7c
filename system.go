package raftdiag

import (
	"strings"
	"time"
)

// A System is the program that wrote a log, or the distribution that runs it.
// Remedies depend on it: etcd under kubeadm is mended with other commands than
// etcd under k3s.
type System string

// The systems. UnknownSystem is the answer where the log does not tell.
const (
	UnknownSystem       System = ""
	Etcd                System = "etcd"
	Kubeadm             System = "kubeadm"
	K3s                 System = "k3s"
	RKE2                System = "rke2"
	OpenShift           System = "openshift"
	Talos               System = "talos"
	Kubespray           System = "kubespray"
	Swarm               System = "swarm"
	Consul              System = "consul"
	Nomad               System = "nomad"
	Vault               System = "vault"
	NATS                System = "nats"
	OVN                 System = "ovn"
	RabbitMQ            System = "rabbitmq"
	PD                  System = "pd"
	TiKV                System = "tikv"
	CockroachDB         System = "cockroachdb"
	Nacos               System = "nacos"
	Keeper              System = "clickhouse-keeper"
	Kafka               System = "kafka"
	Rqlite              System = "rqlite"
	Redpanda            System = "redpanda"
	RedisRaft           System = "redisraft"
	LXD                 System = "lxd"
	MicroK8s            System = "microk8s"
	CanonicalKubernetes System = "canonical-kubernetes"
	Fabric              System = "fabric"
	EtcdRaft            System = "etcd-raft"
	RaftRs              System = "raft-rs"
	HashicorpRaft       System = "hashicorp-raft"
	Dragonboat          System = "dragonboat"
)

// A SystemInfo describes a system.
type SystemInfo struct {
	System System
	Title  string
	// Runs is the system that this one is a distribution of, or is built on:
	// what holds for that one holds here, unless this one has its own way.
	Runs System
	// ElectionTimeout is the one that the system is shipped with. It is 0 if that is
	// not known, or is that of the system that it runs.
	ElectionTimeout time.Duration
	// IsLibrary is set for a Raft library, as opposed to a product.
	IsLibrary bool
}

// Systems lists the systems in a fixed order.
func Systems() []SystemInfo { return append([]SystemInfo(nil), systemTable...) }

// Info describes the system.
func (s System) Info() SystemInfo {
	for _, i := range systemTable {
		if i.System == s {
			return i
		}
	}
	return SystemInfo{System: s, Title: string(s)}
}

// IsLibrary reports whether the system is a program that somebody built on a Raft
// library: they can change what it logs. Those who run a product cannot.
func (s System) IsLibrary() bool { return s.Info().IsLibrary }

// SystemByName finds a system by its name, in any case.
func SystemByName(name string) (System, bool) {
	for _, i := range systemTable {
		if strings.EqualFold(string(i.System), name) {
			return i.System, true
		}
	}
	return UnknownSystem, false
}

// CommonSystem is the one system that all of a list are, those unknown left out. A
// distribution stands for the system that it runs: logs of etcd and of k3s are
// of k3s. It reports false, and no system, where they contradict one another.
func CommonSystem(all []System) (System, bool) {
	one := UnknownSystem
	for _, s := range all {
		switch {
		case s == one || s == UnknownSystem || one.Info().Runs == s:
		case one == UnknownSystem || s.Info().Runs == one:
			one = s
		default:
			return UnknownSystem, false
		}
	}
	return one, true
}
