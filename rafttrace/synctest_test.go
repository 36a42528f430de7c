//go:build go1.26

//go:debug asynctimerchan=0

package rafttrace

import (
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
)

func TestInBubble(t *testing.T) {
	kept := setUp(t, "0")
	t.Setenv("RAFTDIAG_KEEP", "1")
	synctest.Test(t, func(t *testing.T) {
		Test(t)
		Start(Config{ID: 1}).Stop()
	})
	if traces := kept(); len(traces) != 1 || !strings.Contains(traces[0], "2000-01-01") {
		t.Errorf("traces: %q", traces)
	}
}

func TestArtifacts(t *testing.T) {
	dir := t.TempDir()
	out := inChild(t, func() {
		synctest.Test(t, func(t *testing.T) {
			Test(t)
			Start(Config{ID: 1})
			t.Fail()
		})
	}, "-test.artifacts", "-test.outputdir="+dir)
	if !regexp.MustCompile(regexp.QuoteMeta(dir) + `\S+trace\.log`).MatchString(out) {
		t.Errorf("no trace in %s:\n%s", dir, out)
	}
}
