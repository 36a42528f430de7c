package mcpserver

import (
	"testing"

	"github.com/raftdiag/raftdiag/report/screen"
)

func TestProcedure(t *testing.T) {
	c := connect(t, Options{Folders: []string{fixtures + "real/etcd-two-killed"}})
	c.want("diagnose", arguments{"procedure": 1}, `^1\. `, `^2\. `, `^    .*etcd`, "!^Logs:")
}

func TestMissingProcedure(t *testing.T) {
	one := &screen.Screen{Procedures: make([]screen.Procedure, 1)}
	for number, layout := range map[int]*screen.Screen{-1: one, 1: nil, 2: one} {
		if text, err := describeProcedure(layout, number); err == nil {
			t.Errorf("procedure %d: got %q", number, text)
		}
	}
}
