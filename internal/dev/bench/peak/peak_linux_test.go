package peak

import (
	"bytes"
	"os/exec"
	"testing"
)

func TestPeakIsTheCommandsOwn(t *testing.T) {
	const ofParent, ofChild = 256 << 20, 64 << 20
	if n := bytes.Count(bytes.Repeat([]byte{1}, ofParent), []byte{1}); n != ofParent {
		t.Fatal(n)
	}

	got, err := Run(exec.Command("dd", "if=/dev/zero", "of=/dev/null", "bs=64M", "count=1"))
	if err != nil || got < ofChild || got >= ofParent {
		t.Errorf("got %d MiB and the error %v, want about 64 MiB", got>>20, err)
	}
	if got, err := Run(exec.Command("true")); err != nil || got != 0 {
		t.Errorf("got %d bytes and the error %v for a command that is smaller than its parent, want 0", got, err)
	}
}
