package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
)

// rabbitmq is a RabbitMQ cluster; clients publish to a quorum queue with a member on each node.
type rabbitmq struct{ server }

const rabbitQueue = "/api/queues/%2F/orders"

func (s *rabbitmq) Prepare(c *Cluster) error {
	s.header.Store("Authorization", "Basic Z3Vlc3Q6Z3Vlc3Q=") // guest, which a new node accepts from loopback
	config := "management.tcp.port = 2379\ncluster_formation.peer_discovery_backend = classic_config\nlog.console.use_colors = off\ndisk_free_limit.absolute = 1MB\n"
	hosts := "{lookup, [file]}.\n{host, {127,0,0,1}, [\"localhost\"]}.\n"
	for i, n := range c.Nodes {
		config += fmt.Sprintf("cluster_formation.classic_config.nodes.%d = rabbit@%s\n", i+1, n.Name)
		hosts += fmt.Sprintf("{host, {%s}, [%q]}.\n", strings.ReplaceAll(n.host(), ".", ","), n.Name)
	}
	for name, text := range map[string]string{"rabbitmq.conf": config, "inetrc": hosts, "plugins": "[rabbitmq_management].\n", ".erlang.cookie": "recording"} {
		if err := os.WriteFile(c.Dir+"/"+name, []byte(text), 0o600); err != nil {
			return err
		}
	}
	for _, n := range c.Nodes {
		n.Env = []string{"HOME=" + c.Dir, "ERL_INETRC=" + c.Dir + "/inetrc", "RABBITMQ_NODENAME=rabbit@" + n.Name, "RABBITMQ_DIST_PORT=2380", "RABBITMQ_LOGS=-",
			"RABBITMQ_CONFIG_FILE=" + c.Dir + "/rabbitmq.conf", "RABBITMQ_ENABLED_PLUGINS_FILE=" + c.Dir + "/plugins", "RABBITMQ_MNESIA_BASE=" + n.Dir, "RABBITMQ_LOG_BASE=" + n.Dir,
			"RUNNING_UNDER_SYSTEMD=true"} // makes the script exec the server, so that signals reach it
	}
	return nil
}

func (s *rabbitmq) Command(*Cluster, int) (string, []string) { return s.binary, nil }

func (s *rabbitmq) Write(ctx context.Context, c *Cluster, i int, _ string, value []byte) error {
	var answer struct{ Routed bool }
	err := s.call(ctx, c, i, "POST", "/api/exchanges/%2F/amq.default/publish",
		object{"routing_key": "orders", "properties": object{}, "payload": string(value), "payload_encoding": "string"}, &answer)
	if err == nil && !answer.Routed {
		return errors.New("not routed")
	}
	return err
}

// Leader returns the queue's leader. It declares the queue once all nodes respond.
func (s *rabbitmq) Leader(ctx context.Context, c *Cluster) int {
	if !s.formed.Load() {
		for i := range c.Nodes {
			if s.call(ctx, c, i, "GET", "/api/whoami", nil, nil) != nil {
				return -1
			}
		}
		queue := object{"durable": true, "arguments": object{"x-queue-type": "quorum", "x-quorum-initial-group-size": len(c.Nodes)}}
		if s.call(ctx, c, 0, "PUT", rabbitQueue, queue, nil) != nil {
			return -1
		}
	}
	for i := range c.Nodes {
		var queue struct {
			Leader  string
			Members []string
		}
		if s.call(ctx, c, i, "GET", rabbitQueue, nil, &queue) != nil {
			continue
		}
		var peers []peer
		for _, n := range c.Nodes {
			peers = append(peers, peer{Address: n.Peer, Leader: queue.Leader == "rabbit@"+n.Name, Voter: slices.Contains(queue.Members, "rabbit@"+n.Name)})
		}
		return s.leaderOf(c, peers)
	}
	return -1
}

func (s *rabbitmq) Member(_ context.Context, c *Cluster, i int) Member {
	return Member{Name: "rabbit@" + c.Nodes[i].Name, Address: c.Nodes[i].Peer}
}
