package main

import "context"

// consul is a cluster of Consul servers; clients write keys.
type consul struct{ server }

func (s *consul) Prepare(c *Cluster) error {
	return configureAll(c, func(n *Node) object {
		return object{
			"server": true, "node_name": n.Name, "data_dir": n.Dir, "bind_addr": n.host(), "bootstrap_expect": len(c.Nodes), "retry_join": c.hosts("%s"),
			"retry_interval": "2s", "ports": object{"server": 2380, "http": 2379}, "disable_update_check": true, "log_json": c.Options.Format == "json",
		}
	})
}

func (s *consul) Command(c *Cluster, i int) (string, []string) {
	return s.binary, []string{"agent", "-config-file", c.Nodes[i].Dir + ".json"}
}

func (s *consul) Write(ctx context.Context, c *Cluster, i int, key string, value []byte) error {
	return s.call(ctx, c, i, "PUT", "/v1/kv/"+key, string(value), nil)
}

func (s *consul) Leader(ctx context.Context, c *Cluster) int { return s.askOperator(ctx, c) }

// askOperator finds the leader of Consul or Nomad, which have the same endpoint for it.
func (s *server) askOperator(ctx context.Context, c *Cluster) int {
	for i := range c.Nodes {
		var config struct{ Servers []peer }
		if s.call(ctx, c, i, "GET", "/v1/operator/raft/configuration", nil, &config) == nil {
			return s.leaderOf(c, config.Servers)
		}
	}
	return -1
}
