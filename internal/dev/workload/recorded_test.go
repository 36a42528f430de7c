package workload

import (
	"os"
	"testing"
)

func TestProlong(t *testing.T) {
	r := Recording{
		"a.log": {"2024/12/31 23:59:00 starts\n", "2024/12/31 23:59:55.5 fails\n", "\tand why\n"},
		"b.log": {"2024-12-31T23:59:01Z dies\n"},
	}
	files, size, err := r.Prolong(t.TempDir(), 50)
	if err != nil {
		t.Fatal(err)
	}
	want := []string{"2024/12/31 23:59:00 starts\n2024/12/31 23:59:55.5 fails\n\tand why\n2025/01/01 00:00:05.5 fails\n\tand why\n", "2024-12-31T23:59:01Z dies\n"}
	for i, file := range files {
		if got, _ := os.ReadFile(file); string(got) != want[i] {
			t.Errorf("%s: got %q, want %q", file, got, want[i])
		}
	}
	if len(files) != 2 || size != int64(len(want[0])+len(want[1])) {
		t.Errorf("%d bytes in %v", size, files)
	}
	if _, _, err := (Recording{"a.log": {"no stamp\n"}}).Prolong(t.TempDir(), 50); err == nil {
		t.Error("a recording without stamps was prolonged")
	}
}
