package main

import (
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/digest"
	"github.com/raftdiag/raftdiag/report"
)

func newDigest() *cobra.Command {
	var (
		o       digest.Options
		formats []string
		quiet   bool
	)
	cmd := &cobra.Command{
		Use:   "digest [INPUT...]",
		Short: "fold the logs of all nodes into one page, without a judgement",
		Long: `digest folds logs into one page for a person or a language model: each node's span and
silences, and each kind of line with its first example, its count and its times on every
node. Steady lines that stop and counters that stand are marked. It judges nothing and
works on any log. If the kinds do not fit into --budget, errors and what changed come first.`,
		Example: `  raftdiag digest logs/
  raftdiag digest --since 15m --budget 8000 must-gather.tar.gz
  raftdiag digest --group orders-7 node*.log`,
		RunE: func(cmd *cobra.Command, args []string) error {
			inputs, err := inputsOr(cmd, args)
			if err != nil {
				return err
			}
			if err := (window{o.Since, o.Until}).check(); err != nil {
				return err
			}
			if o.Formats, err = formatFiles(formats); err != nil {
				return err
			}
			m := newMeter(cmd.ErrOrStderr(), quiet)
			o.Stdin, o.Progress = cmd.InOrStdin(), m.progress()
			page, err := digest.Page(cmd.Context(), inputs, o)
			m.clear()
			switch {
			case errors.As(err, &digest.OptionError{}):
				return coded{exitUsage, err}
			case errors.Is(err, digest.ErrNoLines):
				return coded{exitNoEvent, errors.New(report.Safe(err.Error()))}
			case err != nil:
				return err
			}
			if _, err := io.WriteString(cmd.OutOrStdout(), page); err != nil && !isClosed(err) {
				return fmt.Errorf("write the digest: %w", err)
			}
			return nil
		},
	}
	formatFileFlag(cmd, &formats)
	flags := cmd.Flags()
	flags.IntVar(&o.Budget, "budget", digest.DefaultBudget, "the most `BYTES` that the page may have")
	flags.StringVar(&o.Group, "group", "", "only the lines of this `GROUP`, and known lines that name none")
	flags.StringVar(&o.Since, "since", "", "only lines from this `TIME` on (12:00:00, RFC 3339, or 5m before the end of the logs)")
	flags.StringVar(&o.Until, "until", "", "only lines up to this `TIME`")
	flags.BoolVarP(&quiet, "quiet", "q", false, "no progress on stderr")
	return cmd
}
