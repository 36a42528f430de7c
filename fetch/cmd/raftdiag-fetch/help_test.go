package main

import (
	"strings"
	"testing"
)

func TestHelpFits80Columns(t *testing.T) {
	root := newRoot()
	for _, cmd := range append(root.Commands(), root) {
		for line := range strings.SplitSeq(cmd.Long+"\n"+cmd.UsageString(), "\n") {
			if len(line) > 80 {
				t.Errorf("%s --help has a line of %d columns: %s", cmd.CommandPath(), len(line), line)
			}
		}
	}
}
