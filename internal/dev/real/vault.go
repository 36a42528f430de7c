package main

import (
	"context"
	"errors"
	"strings"
)

// vault is a Vault cluster with integrated storage; clients write secrets. A node that
// starts again is unsealed at its next write.
type vault struct {
	server
	key string // unseals; set before the load begins
}

func (s *vault) Prepare(c *Cluster) error {
	return configureAll(c, func(n *Node) object {
		format := map[string]string{"": "standard", "json": "json"}[c.Options.Format]
		return object{
			"api_addr": "http://" + n.host() + ":2379", "cluster_addr": "https://" + n.Peer, "disable_mlock": true, "log_format": format,
			"listener": object{"tcp": object{"address": "0.0.0.0:2379", "cluster_address": n.Listen, "tls_disable": true}},
			"storage": object{"raft": object{"path": n.Dir, "node_id": n.Name,
				"retry_join": []object{{"leader_api_addr": "http://" + c.Nodes[0].host() + ":2379"}}}},
		}
	})
}

func (s *vault) Command(c *Cluster, i int) (string, []string) {
	return s.binary, []string{"server", "-config", c.Nodes[i].Dir + ".json"}
}

func (s *vault) Write(ctx context.Context, c *Cluster, i int, key string, value []byte) error {
	err := s.call(ctx, c, i, "PUT", "/v1/cubbyhole/"+key, object{"v": string(value)}, nil)
	if err != nil && strings.Contains(err.Error(), "sealed") {
		return errors.Join(err, s.unseal(ctx, c, i))
	}
	return err
}

func (s *vault) unseal(ctx context.Context, c *Cluster, i int) error {
	return s.call(ctx, c, i, "PUT", "/v1/sys/unseal", object{"key": s.key}, nil)
}

// initialiseVault makes the first node a cluster, and sends its token with later requests.
func (s *server) initialiseVault(ctx context.Context, c *Cluster) (key, token string, err error) {
	var made struct {
		Keys  []string
		Token string `json:"root_token"`
	}
	if err := s.callWithin(ctx, bootTime, c, 0, "PUT", "/v1/sys/init", object{"secret_shares": 1, "secret_threshold": 1}, &made); err != nil {
		return "", "", err
	}
	s.header.Store("X-Vault-Token", made.Token)
	return made.Keys[0], made.Token, nil
}

// Leader initialises and unseals a new cluster first.
func (s *vault) Leader(ctx context.Context, c *Cluster) int {
	if s.key == "" {
		var err error
		if s.key, _, err = s.initialiseVault(ctx, c); err != nil {
			return -1
		}
	}
	for i := range c.Nodes {
		var status struct{ Sealed bool }
		if !s.formed.Load() && s.call(ctx, c, i, "GET", "/v1/sys/seal-status", nil, &status) == nil && status.Sealed {
			s.unseal(ctx, c, i) // it fails until the node has asked to join
		}
	}
	for i := range c.Nodes {
		var answer struct {
			Data struct{ Config struct{ Servers []peer } }
		}
		if s.call(ctx, c, i, "GET", "/v1/sys/storage/raft/configuration", nil, &answer) == nil {
			return s.leaderOf(c, answer.Data.Config.Servers)
		}
	}
	return -1
}
