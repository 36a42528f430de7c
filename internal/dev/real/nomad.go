package main

import "context"

// nomad is a cluster of Nomad servers without clients; the load writes variables.
type nomad struct{ server }

func (s *nomad) Prepare(c *Cluster) error {
	return configureAll(c, func(n *Node) object {
		return object{
			"name": n.Name, "data_dir": n.Dir, "bind_addr": n.host(), "addresses": object{"http": "127.0.0.1"}, "advertise": object{"http": n.host()},
			"ports": object{"rpc": 2380, "http": 2379}, "disable_update_check": true, "log_json": c.Options.Format == "json",
			"consul": object{"auto_advertise": false, "server_auto_join": false, "client_auto_join": false},
			"server": object{"enabled": true, "bootstrap_expect": len(c.Nodes), "num_schedulers": 1,
				"server_join": object{"retry_join": c.hosts("%s:4648"), "retry_interval": "2s"}},
		}
	})
}

func (s *nomad) Command(c *Cluster, i int) (string, []string) {
	return s.binary, []string{"agent", "-config", c.Nodes[i].Dir + ".json"}
}

func (s *nomad) Write(ctx context.Context, c *Cluster, i int, key string, value []byte) error {
	return s.call(ctx, c, i, "PUT", "/v1/var/"+key, object{"Items": object{"v": string(value)}}, nil)
}

func (s *nomad) Leader(ctx context.Context, c *Cluster) int { return s.askOperator(ctx, c) }

// Member appends the region to the name, as the logs do.
func (s *nomad) Member(_ context.Context, c *Cluster, i int) Member {
	return Member{Name: c.Nodes[i].Name + ".global", Address: c.Nodes[i].Peer}
}
