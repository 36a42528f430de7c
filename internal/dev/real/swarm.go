package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// dockerPrograms are Debian's Docker and what it starts. No image is pulled and no container is run.
var dockerPrograms = map[string]source{
	"dockerd":      debianPackage{"docker.io", "sbin/dockerd"},
	"docker":       debianPackage{"docker.io", "bin/docker"},
	"docker-proxy": debianPackage{"docker.io", "sbin/docker-proxy"},
	"docker-init":  debianPackage{"tini", "bin/tini-static"},
	"containerd":   debianPackage{"containerd", "bin/containerd"},
	"runc":         debianPackage{"runc", "sbin/runc"},
}

// startDocker is a script for new mount and cgroup namespaces. dockerd does not start without a cgroup file system, which
// "ip netns exec" hides. The flags keep it from needing iptables and overlayfs.
const startDocker = `mount -t cgroup2 -o ro none /sys/fs/cgroup &&
exec dockerd --bridge none --iptables=false --storage-driver vfs "$@"
`

// swarm is a Docker Swarm in which every node is a manager; clients create configs.
type swarm struct{ server }

func (s *swarm) Build(ctx context.Context) error {
	return installPrograms(ctx, "Docker", dockerPrograms)
}

func (s *swarm) Prepare(c *Cluster) error {
	cache, err := cacheDir()
	if err != nil {
		return err
	}

	bin := filepath.Join(c.Dir, "bin")
	if err := os.Mkdir(bin, 0o755); err != nil {
		return err
	}
	for name, from := range dockerPrograms {
		if err := os.Symlink(filepath.Join(cache, from.path()), filepath.Join(bin, name)); err != nil {
			return err
		}
	}

	// dockerd and containerd have fixed paths below /etc, /opt and /run, which must not be the machine's.
	const isolate = "hostname $NODE && for dir in /etc /opt /run; do mount -n -t tmpfs none $dir || exit; done &&\n"
	for _, n := range c.Nodes {
		n.Socket = n.Dir + ".sock"
		n.Peer = n.host() + ":2377"
		n.Env = []string{"NODE=" + n.Name, "PATH=" + bin + ":/usr/sbin:/usr/bin:/sbin:/bin"}
	}
	return os.WriteFile(filepath.Join(bin, "start-dockerd"), []byte("#!/bin/sh\n"+isolate+startDocker), 0o755)
}

func (s *swarm) Command(c *Cluster, i int) (string, []string) {
	n := c.Nodes[i]
	return "unshare", []string{"--mount", "--uts", "--cgroup", "start-dockerd", "--data-root", n.Dir, "--host", "unix://" + n.Socket}
}

func (s *swarm) Write(ctx context.Context, c *Cluster, i int, key string, value []byte) error {
	return s.createConfig(ctx, c, i, key, value)
}

// Leader forms the swarm before it first looks for the leader.
func (s *swarm) Leader(ctx context.Context, c *Cluster) int {
	if !s.formed.Load() && s.formSwarm(ctx, c, c.hosts("%s")) != nil {
		return -1
	}

	for i := range c.Nodes {
		if managers, err := s.listManagers(ctx, c, i); err == nil {
			return s.leaderOf(c, managers)
		}
	}
	return -1
}

func (s *swarm) Member(ctx context.Context, c *Cluster, i int) Member {
	var info struct{ Swarm struct{ NodeID string } }
	s.call(ctx, c, i, "GET", "/info", nil, &info) // a node that is down has no ID to report
	return Member{Name: c.Nodes[i].Name, ID: info.Swarm.NodeID, Address: c.Nodes[i].Peer}
}

// createConfig commits one config through node i. Names cannot be used twice, so the key gets a suffix.
func (s *server) createConfig(ctx context.Context, c *Cluster, i int, key string, value []byte) error {
	return s.call(ctx, c, i, "POST", "/configs/create", object{"Name": key + "." + rand.Text()[:8], "Data": value}, nil)
}

// listConfigs returns the keys that createConfig has committed.
func (s *server) listConfigs(ctx context.Context, c *Cluster, i int) (keys []string, err error) {
	var configs []struct{ Spec struct{ Name string } }
	err = s.call(ctx, c, i, "GET", "/configs", nil, &configs)

	for _, config := range configs {
		key, _, _ := strings.Cut(config.Spec.Name, ".")
		keys = append(keys, key)
	}
	return keys, err
}

// listManagers returns the managers as node i lists them, which needs a leader.
func (s *server) listManagers(ctx context.Context, c *Cluster, i int) (managers []peer, err error) {
	var nodes []struct {
		ManagerStatus *struct {
			Addr   string
			Leader bool
		}
	}
	err = s.call(ctx, c, i, "GET", "/nodes", nil, &nodes)

	for _, n := range nodes {
		if status := n.ManagerStatus; status != nil {
			managers = append(managers, peer{Address: status.Addr, Leader: status.Leader, Voter: true})
		}
	}
	return managers, err
}

// formSwarm creates a swarm on the first node, and joins the others as managers. It may be called again after an error.
func (s *server) formSwarm(ctx context.Context, c *Cluster, addresses []string) error {
	const joinTime = 30 * time.Second

	var created struct{ JoinTokens struct{ Manager string } }
	for i, address := range addresses {
		var info struct {
			Swarm struct{ LocalNodeState string }
		}
		if err := s.call(ctx, c, i, "GET", "/info", nil, &info); err != nil {
			return err
		}

		var err error
		request := object{"ListenAddr": "0.0.0.0:2377", "AdvertiseAddr": address}
		switch {
		case info.Swarm.LocalNodeState != "inactive":
		case i == 0:
			err = s.callWithin(ctx, joinTime, c, i, "POST", "/swarm/init", request, nil)
		default:
			request["RemoteAddrs"] = addresses[:1]
			request["JoinToken"] = created.JoinTokens.Manager
			err = s.callWithin(ctx, joinTime, c, i, "POST", "/swarm/join", request, nil)
		}
		if i == 0 {
			err = errors.Join(err, s.call(ctx, c, i, "GET", "/swarm", nil, &created))
		}
		if err != nil {
			return fmt.Errorf("add %s to the swarm: %w", c.Nodes[i].Name, err)
		}
	}
	return nil
}

// swarmScenarios are those of an installed server, with time for Swarm's election timeout of 10 to 20 s.
func swarmScenarios(version string) []*Scenario {
	list := someOf(serverScenarios("swarm", version, "manager%d"), version,
		"healthy-plain", "healthy-rolling-restart", "follower-killed", "follower-killed-healed", "leader-killed", "leader-killed-for-good",
		"two-killed", "two-killed-with-leader", "two-killed-healed", "two-stopped", "two-paused", "three-of-five-killed", "restart-of-all",
		"leader-paused", "leader-partitioned", "follower-partitioned", "all-partitioned", "disk-full")

	for _, s := range list {
		s.Options.Format = ""
		if !s.Healthy {
			s.Hold = 60 * sec
		}
		s.Tail = 50 * sec
	}
	return list
}

// newSwarmProduct returns Docker with Debian's paths. Its drills use the docker command of the same package.
func newSwarmProduct() *product {
	p := &product{title: "Docker 20.10", unit: "docker", programs: dockerPrograms, isRoot: true,
		command: "unshare --mount --cgroup sh /etc/docker/start", ready: "API listen on",
		socket: "/run/docker.sock", dataDir: "/var/lib/docker", notice: 50 * sec}

	p.settings = func(*Site, *machine) map[string]string {
		return map[string]string{"/etc/docker/start": startDocker}
	}
	p.form = func(s *Site) error {
		if err := p.api.formSwarm(s.ctx, s.Cluster, s.founderAddresses("%s")); err != nil {
			return err
		}
		return checkManagers(&Stage{Site: s})
	}
	p.write = func(s *Site, m *machine, key string, size int) error {
		return p.api.createConfig(s.ctx, s.Cluster, m.index, key, make([]byte, size))
	}
	p.keys = func(s *Site, m *machine) ([]string, error) {
		return p.api.listConfigs(s.ctx, s.Cluster, m.index)
	}
	return p
}

// checkManagers returns an error unless the managers are exactly the remaining machines.
func checkManagers(s *Stage) error {
	remaining := s.remaining()
	managers, err := s.product.api.listManagers(s.ctx, s.Cluster, remaining[0].index)
	if err == nil && len(managers) != len(remaining) {
		return fmt.Errorf("the swarm has %d managers, and %d machines remain", len(managers), len(remaining))
	}
	return err
}
