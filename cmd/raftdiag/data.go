package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/internal/datadir"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

func newData() *cobra.Command {
	return &cobra.Command{
		Use:   "data DIRECTORY...",
		Short: "Inspect data directories of etcd, Consul, Nomad or Vault",
		Long: `data prints the hard state, last entry, members and any corruption of each data
directory: etcd's member/, or the raft.db of Consul, Nomad and Vault. It opens the
files read-only, takes no lock, and prints no keys or values.

analyze reads both these directories and this output, so the data can stay on its
host. Stop the server first for a consistent result.`,
		Example: `  raftdiag data /var/lib/etcd > m1-data.txt
  raftdiag analyze m1-data.txt m2-data.txt logs/`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return usagef("missing directory (hint: raftdiag data /var/lib/etcd)")
			}

			for _, arg := range args {
				dirs, _ := datadir.Find(arg)
				if len(dirs) == 0 {
					if _, err := os.Stat(arg); err != nil {
						return exitError{exitNoEvent, err}
					}
					return exitError{exitNoEvent, errNoDirectory(arg)}
				}

				for _, dir := range dirs {
					d, err := datadir.Read(cmd.Context(), dir)
					if err != nil {
						return exitError{exitNoEvent, err}
					}
					d.Host, _ = os.Hostname()
					if _, err := io.WriteString(cmd.OutOrStdout(), d.String()+"\n"); err != nil && !isClosed(err) {
						return err
					}
				}
			}
			return nil
		},
	}
}

func errNoDirectory(path string) error {
	return fmt.Errorf("%s contains neither etcd's member/ nor a raft.db (hint: check its permissions)", report.Safe(path))
}

// readDirectories converts the data directories among the inputs to the text that raftdiag data prints. It also returns the
// remaining inputs, and a note for each unreadable directory.
func readDirectories(ctx context.Context, inputs []string) (logs []string, held []parser.Held, notes []string) {
	var seen []string
	for _, in := range inputs {
		prefix, path := "", in
		if label, file, ok := strings.Cut(in, "="); ok && !strings.ContainsAny(label, `/\`) {
			if _, err := os.Stat(in); err != nil {
				prefix, path = label+"=", file
			}
		}

		dirs, others := datadir.Find(path)
		if len(dirs) == 0 || in == "-" {
			logs = append(logs, in)
			continue
		}

		for _, other := range others {
			logs = append(logs, prefix+other)
		}

		for _, dir := range dirs {
			if slices.Contains(seen, dir) {
				continue
			}

			seen = append(seen, dir)
			d, err := datadir.Read(ctx, dir)
			if err != nil {
				notes = append(notes, err.Error())
				continue
			}
			if prefix != "" && len(dirs) == 1 {
				d.Label = strings.TrimSuffix(prefix, "=")
			}

			text := d.String()
			held = append(held, parser.Held{Name: dir, Size: int64(len(text)), Open: func() io.ReadSeekCloser {
				return heldText{strings.NewReader(text)}
			}})
		}
	}
	return logs, held, notes
}

type heldText struct{ *strings.Reader }

func (heldText) Close() error { return nil }
