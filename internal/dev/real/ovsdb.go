package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
)

// ovsdb is a clustered database of ovsdb-server, as OVN uses it; clients replace a row.
type ovsdb struct{ server }

const (
	ovsdbName   = "OVN_Northbound"
	ovsdbSchema = `{"name": "` + ovsdbName + `", "version": "1.0.0", "tables": {"Load": {"columns": {"key": {"type": "string"}, "value": {"type": "string"}}}}}`
)

func ovsdbFile(n *Node) string { return filepath.Join(n.Dir, "ovnnb_db.db") }

func (s *ovsdb) Prepare(c *Cluster) error {
	schema := filepath.Join(c.Dir, "load.ovsschema")
	if err := os.WriteFile(schema, []byte(ovsdbSchema), 0o600); err != nil {
		return err
	}
	for i, n := range c.Nodes {
		args := []string{"join-cluster", ovsdbFile(n), ovsdbName, "tcp:" + n.Peer, "tcp:" + c.Nodes[0].Peer}
		if i == 0 {
			args = []string{"create-cluster", ovsdbFile(n), schema, "tcp:" + n.Peer}
		}
		if out, err := exec.Command("ovsdb-tool", args...).CombinedOutput(); err != nil {
			return fmt.Errorf("ovsdb-tool %s: %w: %s", args[0], err, out)
		}
	}
	return nil
}

func (s *ovsdb) Command(c *Cluster, i int) (string, []string) {
	n := c.Nodes[i]
	return s.binary, []string{"-vconsole:info", "-vsyslog:off", "--unixctl=" + n.Dir + ".ctl", "--remote=ptcp:2379:127.0.0.1", ovsdbFile(n)}
}

// An ovsdbResult is the result of one operation.
type ovsdbResult struct {
	Error string
	Rows  []struct{ Leader, Connected bool }
}

// transact sends operations on a database to node i.
func (s *ovsdb) transact(ctx context.Context, c *Cluster, i int, params ...any) ([]ovsdbResult, error) {
	ctx, cancel := context.WithTimeout(ctx, writeTimeout)
	defer cancel()
	conn, err := c.dial(ctx, i, c.Nodes[i].Client)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	if err := json.NewEncoder(conn).Encode(object{"id": 1, "method": "transact", "params": params}); err != nil {
		return nil, err
	}
	var answer struct {
		Error  any
		Result []ovsdbResult
	}
	if err := json.NewDecoder(conn).Decode(&answer); err != nil {
		if ctx.Err() != nil {
			err = ctx.Err()
		}
		return nil, err
	}
	if answer.Error != nil {
		return nil, fmt.Errorf("%v", answer.Error)
	}
	for _, r := range answer.Result {
		if r.Error != "" {
			return nil, fmt.Errorf("transaction: %s", r.Error)
		}
	}
	return answer.Result, nil
}

func (s *ovsdb) Write(ctx context.Context, c *Cluster, i int, key string, value []byte) error {
	_, err := s.transact(ctx, c, i, ovsdbName,
		object{"op": "delete", "table": "Load", "where": [][]string{{"key", "==", key}}},
		object{"op": "insert", "table": "Load", "row": object{"key": key, "value": string(value)}})
	return err
}

func (s *ovsdb) Leader(ctx context.Context, c *Cluster) int {
	var peers []peer
	for i, n := range c.Nodes {
		r, err := s.transact(ctx, c, i, "_Server", object{"op": "select", "table": "Database", "where": [][]string{{"name", "==", ovsdbName}}})
		if err == nil && len(r) == 1 && len(r[0].Rows) == 1 {
			peers = append(peers, peer{Address: n.Peer, Leader: r[0].Rows[0].Leader, Voter: r[0].Rows[0].Connected})
		}
	}
	return s.leaderOf(c, peers)
}

// Member uses the first four digits of the server ID, as the logs do.
func (s *ovsdb) Member(ctx context.Context, c *Cluster, i int) Member {
	id, _ := exec.CommandContext(ctx, "ovsdb-tool", "db-sid", ovsdbFile(c.Nodes[i])).Output() // on error the ID stays empty
	return Member{Name: c.Nodes[i].Name, ID: string(id[:min(4, len(id))]), Address: c.Nodes[i].Peer}
}
