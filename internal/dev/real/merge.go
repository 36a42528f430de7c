package main

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
)

// merge interleaves all nodes' logs by timestamp, with docker compose's line prefixes. A line without a timestamp stays
// after its predecessor.
func merge(c *Cluster, to string) error {
	type line struct {
		at   string
		text []byte
	}
	var all []line
	width := 0
	for _, n := range c.Nodes {
		width = max(width, len(n.Name))
	}
	for _, n := range c.Nodes {
		data, err := os.ReadFile(n.Log)
		if errors.Is(err, fs.ErrNotExist) {
			continue // it was never started
		}
		if err != nil {
			return err
		}
		last := ""
		for text := range bytes.Lines(data) {
			if at := timestampOf(text); at != "" {
				last = at
			}
			all = append(all, line{last, fmt.Appendf(nil, "%-*s  | %s\n", width, n.Name, bytes.TrimRight(text, "\n"))})
		}
	}
	slices.SortStableFunc(all, func(a, b line) int { return bytes.Compare([]byte(a.at), []byte(b.at)) })
	var out bytes.Buffer
	for _, l := range all {
		out.Write(l.text)
	}
	return os.WriteFile(to, out.Bytes(), 0o644)
}

// timestampOf returns the timestamp of an etcd JSON or console line as sortable text, or "".
func timestampOf(line []byte) string {
	rest := line
	if _, after, ok := bytes.Cut(line, []byte(`"ts":"`)); ok {
		rest = after
	}
	if len(rest) < 23 || rest[4] != '-' || !strings.ContainsRune("T ", rune(rest[10])) {
		return ""
	}
	return string(rest[:23])
}
