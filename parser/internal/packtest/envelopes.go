package packtest

import (
	_ "embed"
	"slices"
	"strconv"
	"strings"
	"testing"
)

var (
	//go:embed testdata/loggers.txt
	loggers string

	//go:embed testdata/collectors.txt
	collectors string
)

// A Sample is a line in an envelope. Want is what opening it gives.
type Sample struct {
	Line, Want   string
	Time, Writer string // only of a collector's line
}

// LoggerSamples returns lines of all loggers. Want has their level, logger, message and fields.
func LoggerSamples(t testing.TB) (samples []Sample) {
	for _, row := range readParagraphs(t, loggers, 2) {
		samples = append(samples, Sample{Line: row[0], Want: row[1]})
	}
	return samples
}

// CollectorSamples returns lines as log collectors emit them. Want is their message.
func CollectorSamples(t testing.TB) (samples []Sample) {
	for _, row := range readParagraphs(t, collectors, 4) {
		samples = append(samples, Sample{Line: row[0], Time: row[1], Writer: row[2], Want: row[3]})
	}
	return samples
}

// readParagraphs returns the strings of a file, size at a time. Each line is a Go string, a comment or empty.
func readParagraphs(t testing.TB, text string, size int) [][]string {
	var all []string
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if line == "" || line[0] == '#' {
			continue
		}

		value, err := strconv.Unquote(line)
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		all = append(all, value)
	}
	return slices.Collect(slices.Chunk(all, size))
}
