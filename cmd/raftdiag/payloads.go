package main

import (
	"bytes"
	"encoding/json"
	"io"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/redact"
)

// payloadsFlag adds --payloads, which each command that writes a report has.
func payloadsFlag(cmd *cobra.Command, shows *bool) {
	cmd.Flags().BoolVar(shows, "payloads", false, "show credentials and the data of entries")
}

// maskUnless returns the result of a command as all of its formats show it. The writers of a report mask that themselves.
func maskUnless[T any](showsPayloads bool, result T) T {
	if showsPayloads {
		return result
	}
	return redact.Mask(result)
}

// writeJSON writes the result of a command, which the caller has masked.
func writeJSON(w io.Writer, result any) error {
	var b bytes.Buffer
	enc := json.NewEncoder(&b)
	enc.SetIndent("", "  ")
	enc.SetEscapeHTML(false)
	if err := enc.Encode(result); err != nil {
		return err
	}

	_, err := w.Write(report.Harmless(b.Bytes()))
	return err
}
