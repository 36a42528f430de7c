package main

import (
	"io"
	"strings"

	"github.com/modelcontextprotocol/go-sdk/mcp"
	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/command/mcpserver"
	"github.com/raftdiag/raftdiag/parser"
)

func newMCP() *cobra.Command {
	var (
		files    []string
		redacts  bool
		payloads bool
	)

	cmd := &cobra.Command{
		Use:   "mcp FOLDER...",
		Short: "Serve diagnosis tools to an assistant (Model Context Protocol)",
		Long: `mcp is a Model Context Protocol server on standard input and output. It gives the
assistant that starts it the tools diagnose, digest, formats, prompt, check, lines,
links, progress, timeline and explain.

The server is read-only, is confined to the FOLDERs, and does not follow links that
lead outside them. It reads only files that look like logs or status outputs. The
assistant sees whatever the tools return; --redact replaces addresses, names, IDs,
keys and values with pseudonyms, as it does for analyze.`,
		Example: `  raftdiag mcp /var/log/etcd
  raftdiag mcp --redact incident/ bundles/`,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if len(args) == 0 {
				return exit.Usagef("missing folder (hint: raftdiag mcp logs/ lets an assistant read the files under logs/)")
			}

			o := mcpserver.Options{Folders: args, Version: versionString(), ShowPayloads: payloads}
			if o.Formats, err = formatFiles(files); err != nil {
				return err
			}
			if o.Redactor, err = newRedactor(redacts, false, ""); err != nil {
				return err
			}

			o.Explain = func(text, system string) (string, error) { return explainToString(text, system, o.Formats) }
			server, err := mcpserver.New(o)
			if err != nil {
				return exit.Error{Code: exit.Usage, Err: err}
			}
			defer server.Close()

			err = server.Run(cmd.Context(), &mcp.IOTransport{Reader: io.NopCloser(cmd.InOrStdin()), Writer: unclosed{cmd.OutOrStdout()}})
			if cmd.Context().Err() != nil { // clients end a server with a signal
				return nil
			}
			return err
		},
	}

	formatFileFlag(cmd, &files)
	payloadsFlag(cmd, &payloads)
	cmd.Flags().BoolVar(&redacts, "redact",
		false, "replace addresses, names, IDs, keys and values with pseudonyms in all responses; set $"+
			redactKeyVariable+" to keep them stable across runs")
	return cmd
}

type unclosed struct{ io.Writer }

func (unclosed) Close() error { return nil }

// explainToString returns what raftdiag explain prints for a name or a log line.
func explainToString(text, system string, formats *parser.Described) (_ string, err error) {
	p := page{width: 200, advice: remedies.Advisor{Packs: formats.Packs()}}
	if system != "" {
		if p.system, err = systemNamed(system, p.advice.Packs); err != nil {
			return "", err
		}
	}
	err = p.explain([]string{text}, formats, strings.NewReader(""))
	return p.String(), err
}
