package main

import (
	"io"
	"strings"

	"github.com/modelcontextprotocol/go-sdk/mcp"
	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/internal/mcpserver"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/remedies"
)

func newMCP() *cobra.Command {
	var (
		files []string
		hide  bool
	)
	cmd := &cobra.Command{
		Use:   "mcp FOLDER...",
		Short: "let an assistant diagnose the logs in some folders (Model Context Protocol)",
		Long: `mcp is a Model Context Protocol server on standard input and output. An assistant
starts it, and gets the tools diagnose, digest, lines, links, progress and explain.

The server only reads, and only below the FOLDERs. A link that leads elsewhere is not
followed. The assistant sees what the tools return; --redact replaces addresses, names,
ids, keys and values in that by pseudonyms, as it does for analyze.`,
		Example: `  raftdiag mcp /var/log/etcd
  raftdiag mcp --redact incident/ bundles/`,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if len(args) == 0 {
				return usagef("no folder (hint: raftdiag mcp logs/ lets an assistant read the files below logs/)")
			}
			o := mcpserver.Options{Folders: args, Version: versionString()}
			if o.Formats, err = formatFiles(files); err != nil {
				return err
			}
			if o.Redactor, err = newRedactor(hide, false, ""); err != nil {
				return err
			}
			o.Explain = func(text, system string) (string, error) { return explainToString(text, system, o.Formats) }
			server, err := mcpserver.New(o)
			if err != nil {
				return coded{exitUsage, err}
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
	cmd.Flags().BoolVar(&hide, "redact", false, "replace addresses, names, ids, keys and values by pseudonyms in all replies; $"+redactKeyVariable+" keeps them the same in all runs")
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
