package model

import (
	"strings"
	"time"
)

// A System is the program that wrote a log, or the distribution that runs it. Remedies depend on it: repairing etcd takes
// different commands under kubeadm and under k3s.
type System string

// The systems. UnknownSystem means that the log does not identify one.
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
	// Runs is the system that this one distributes or is built on. This one inherits whatever it does not override.
	Runs System
	// ElectionTimeout is the system's default. It is 0 if unknown, or inherited from Runs.
	ElectionTimeout time.Duration
	// IsLibrary is set for a Raft library, as opposed to a product.
	IsLibrary bool
}

// Systems lists the systems in a fixed order.
func Systems() []SystemInfo { return append([]SystemInfo(nil), systemTable...) }

// Info describes the system.
func (s System) Info() SystemInfo {
	for i := range systemTable {
		if systemTable[i].System == s {
			return systemTable[i]
		}
	}
	return SystemInfo{System: s, Title: string(s)}
}

// IsLibrary reports whether the system is the user's own program on a Raft library. Its author can change what it logs,
// unlike the operator of a product.
func (s System) IsLibrary() bool { return s.Info().IsLibrary }

// SystemByName finds a system by its name, ignoring case.
func SystemByName(name string) (System, bool) {
	for _, i := range systemTable {
		if strings.EqualFold(string(i.System), name) {
			return i.System, true
		}
	}
	return UnknownSystem, false
}

// CommonSystem returns the system that the known elements of all agree on. A distribution takes precedence over the system
// that it runs: etcd and k3s yield k3s. On a conflict it returns UnknownSystem and false.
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
