package main

import (
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/lab"
)

// A virtualRun holds the flags of cluster --virtual.
type virtualRun struct {
	on     bool
	seed   uint64
	damage string
}

// run simulates one run and writes its logs and truth.json.
func (v *virtualRun) run(cmd *cobra.Command, c *cluster.Config, faults []string, out string) error {
	for _, f := range []string{"voice", "dir"} {
		if cmd.Flags().Changed(f) {
			return exit.Usagef("--%s cannot be combined with --virtual: the seed determines it", f)
		}
	}

	switch {
	case out == "":
		return exit.Usagef("--virtual requires --out DIR for the logs and truth.json")
	case len(faults) > 1:
		return exit.Usagef("--virtual accepts only one fault")
	case len(faults) == 0:
		faults = []string{"healthy"}
	}

	fault, err := parseFault(faults[0])
	if err != nil {
		return err
	}

	d, ok := lab.DamageByName(v.damage)
	if !ok {
		return exit.Usagef("unknown damage %q (hint: %s)", v.damage, damageNames())
	}

	info, _ := cluster.Lookup(fault.Name)
	var set []func(*cluster.Config)
	given := func(flag string, f func(*cluster.Config)) {
		if cmd.Flags().Changed(flag) {
			set = append(set, f)
		}
	}

	given("nodes", func(to *cluster.Config) { to.Nodes = c.Nodes })
	given("groups", func(to *cluster.Config) { to.Groups = c.Groups })
	given("for", func(to *cluster.Config) { to.Duration = c.Duration })
	given("pre-vote", func(to *cluster.Config) { to.PreVote = c.PreVote })
	given("check-quorum", func(to *cluster.Config) { to.CheckQuorum = c.CheckQuorum })
	given("async-writes", func(to *cluster.Config) { to.AsyncWrites = c.AsyncWrites })
	given("rate", func(to *cluster.Config) { to.Rate = c.Rate })
	given("timeout", func(to *cluster.Config) { to.Timeout = c.Timeout })
	if !hasPositiveSettings(c) || c.Nodes > 15 || c.Duration < 0 {
		return exit.Usagef("--nodes (at most 15), --groups, --rate, --timeout and --for must be greater than 0")
	}

	plan, err := lab.Draw(info, v.seed, set...)
	if err != nil {
		return exit.Usagef("%w", err)
	}

	if strings.Contains(faults[0], ":") {
		// Explicit parameters override those drawn from the seed.
		plan.Config.Faults = []cluster.Fault{fault}
		if err := plan.Config.Check(); err != nil {
			return exit.Usagef("%w", err)
		}
	}

	// The names of the logs are known only after the run.
	if err := overwrite.CheckNew(filepath.Join(out, truthFile)); err != nil {
		return exit.Usagef("--out: %w", err)
	}

	run, err := plan.Do(cmd.Context())
	if err != nil {
		return err
	}

	files := run.Logs(d)
	var logs []string
	for _, f := range files {
		logs = append(logs, filepath.Join(out, filepath.FromSlash(f.Name)))
	}
	if err := overwrite.CheckNew(logs...); err != nil {
		return exit.Usagef("--out: %w", err)
	}

	if err := store(out, files, run); err != nil {
		return err
	}
	announceLogs(cmd.ErrOrStderr(), "the logs and truth.json", out, logs)
	return nil
}
