package main

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/workload"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/model"
)

// FuzzAnalyze analyzes two arbitrary logs, separated by a line of dashes, and renders every report format.
func FuzzAnalyze(f *testing.F) {
	parting := []byte("\n----\n")
	for name, seed := range map[string]uint64{"no-address": 2, "node-restart": 3} {
		r, err := lab.Stage(f.Context(), name, seed)
		if err != nil {
			f.Fatal(err)
		}
		list := workload.Excerpts(r.Events)
		for i := 1; i < len(list); i += 2 {
			f.Add(bytes.Join(list[i-1:i+1], parting))
		}
	}
	const stop = `{"time":"2026-04-09T22:17:23.042865Z","node":"2","kind":"stop","text":"shutdown"}`
	for _, text := range []string{
		stop + "\r" + stop,
		stop + stop,
		`{"time":"2026-nd":"stop"}` + "\n" + stop + "\n",
		"[\n" + stop + ",\n" + stop + "\n]\n",
	} {
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		a, b, _ := bytes.Cut(text, parting)
		checkLineCountsBy(t, []logFile{{"node1.log", a}, {"node2.log", b}}, linesOfAny)
	})
}

// linesOfAny counts the lines of arbitrary text, splitting at CR if there is no LF. If the report counts records instead,
// any number from two to half the size in bytes is accepted.
func linesOfAny(r *model.Report, in model.Input, data []byte) int64 {
	if slices.ContainsFunc(r.Notes, func(note string) bool { return strings.HasPrefix(note, in.Source+" has all its records on one line") }) {
		return min(max(in.Lines, 2), int64(len(data)/2))
	}
	if !bytes.Contains(data, []byte("\n")) {
		data = bytes.ReplaceAll(data, []byte("\r"), []byte("\n"))
	}
	return int64(len(lines(data)))
}
