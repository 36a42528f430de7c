package main

import (
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/stream"
	"github.com/raftdiag/raftdiag/internal/command/digest"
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
		Short: "Summarise any logs on one page, without a diagnosis",
		Long: `digest summarises logs on one page, for a person or a language model. It shows each
node's time range and gaps, and each kind of line with its first example, its count
and its times on every node. It marks periodic lines that stop and counters that
stall. It makes no diagnosis and works on any log. If the page would exceed
--budget, errors and changes take priority.`,
		Example: `  raftdiag digest logs/
  raftdiag digest --redact --since 15m --budget 8000 must-gather.tar.gz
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
			o.Stdin, o.Progress, o.RedactKey = cmd.InOrStdin(), m.progress(), os.Getenv(redactKeyVariable)
			page, err := digest.Page(cmd.Context(), inputs, o)
			m.clear()
			switch {
			case errors.As(err, &digest.OptionError{}):
				return exit.Error{Code: exit.Usage, Err: err}
			case errors.Is(err, digest.ErrNoLines):
				return exit.Error{Code: exit.NoEvent, Err: errors.New(report.Safe(err.Error()))}
			case err != nil:
				return err
			}

			if _, err := io.WriteString(cmd.OutOrStdout(), page); err != nil && !stream.IsClosed(err) {
				return fmt.Errorf("write the digest: %w", err)
			}
			return nil
		},
	}

	formatFileFlag(cmd, &formats)
	flags := cmd.Flags()
	flags.IntVar(&o.Budget, "budget", digest.DefaultBudget, "maximum size of the page in `BYTES`")
	flags.StringVar(&o.Group, "group", "", "only this `GROUP`, and known lines without one")
	flags.BoolVar(&o.Redact, "redact", false, "replace names and secrets, as analyze does")
	flags.StringVar(&o.Since, "since", "", "only lines from `TIME` on (12:00:00, RFC 3339, or 5m before the end of the logs)")
	flags.StringVar(&o.Until, "until", "", "only lines up to `TIME`")
	payloadsFlag(cmd, &o.ShowPayloads)
	flags.BoolVarP(&quiet, "quiet", "q", false, "suppress progress")
	return cmd
}
