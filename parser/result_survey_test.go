package parser

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// If no line is recognised, the error describes what the log contains.
func TestNothingUnderstood(t *testing.T) {
	for _, c := range []struct {
		name, line string
		missed     int64
		want       string
	}{
		{"unknown", "2024-05-06 10:11:12 INFO zorp: quorum gadget of raft group 7 moves to leader beta", 25, "25 lines not recognised; 25 have Raft terms, most often \""},
		{"hint", "2024-05-06 10:11:12 INFO zorp: quorum gadget of raft group 7 moves to leader beta", 25, "hint.log drafts a mapping"},
		{"lease", "I0506 10:11:12.123456       1 leaderelection.go:278] failed to renew lease kube-system/alpha: timed out waiting for the condition", 0, "this is a log of a Kubernetes controller"},
		{"lost", "F0506 10:11:13.000000 1 server.go:1] leaderelection lost", 0, "this is a log of a Kubernetes controller"},
		{"other", "2024-05-06 10:11:12 INFO shop.Orders - order 12 was paid", 0, "25 lines not recognised"},
	} {
		name := filepath.Join(t.TempDir(), c.name+".log")
		if err := os.WriteFile(name, []byte(strings.Repeat(c.line+"\n", 25)), 0o600); err != nil {
			t.Fatal(err)
		}
		res, err := Read(context.Background(), []string{name}, Options{})
		if err != nil {
			t.Fatal(err)
		}
		in := res.Inputs[0]
		if in.Missed != c.missed || in.Error == nil || !strings.Contains(*in.Error, c.want) {
			text := "none"
			if in.Error != nil {
				text = *in.Error
			}
			t.Errorf("%s: missed %d, error %s; want %d, %s", c.name, in.Missed, text, c.missed, c.want)
		}
		res.Close()
	}
}
