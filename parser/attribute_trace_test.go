package parser

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// A failure gets the reason from its stack trace, whatever the size of the reads, and the
// trace's lines give no events.
func TestJavaTraces(t *testing.T) {
	const (
		failure = "2026-03-02 08:00:01,100 ERROR Fail to save raft meta\n"
		frame   = "\tat com.alipay.sofa.jraft.Store.save(Store.java:12) ~[jraft.jar:1.4.0]\n"
		full    = "java.io.IOException: No space left on device\n"
		odd     = "java.lang.IllegalStateException: odd\n"
		docker  = "2026-03-02T08:00:02.000000000Z "
	)
	for _, c := range []struct {
		name, log string
		want      []string
	}{
		{"innermost", failure + "\njava.util.concurrent.TimeoutException\n" + frame + "Caused by: " + full + "\t... 4 more\n",
			[]string{"1 storage_broken disk_full IOException: No space left on device"}},
		{"only the outer one is known", failure + full + frame + "Caused by: " + odd,
			[]string{"1 storage_broken disk_full IOException: No space left on device"}},
		{"stamped by a collector", docker + failure + docker + full + docker + frame + docker + "\t... 4 common frames omitted\n",
			[]string{"1 storage_broken disk_full IOException: No space left on device"}},
		{"of a later line", failure + "2026-03-02 08:00:01,200 INFO cannot export the report\n" + odd,
			[]string{"1 storage_broken  ", "2 other  "}},
		{"of another process", "a-1  | " + failure + "b-1  | " + odd,
			[]string{"1 storage_broken  "}},
		{"below a harmless warning", "2026-03-02 08:00:01,100 WARN No data for snapshot reader /data.\n" + full,
			[]string{"1 storage_broken disk_full IOException: No space left on device"}},
	} {
		for _, size := range []int{1, 100, 1 << 16} {
			var got []string
			res, err := Read(context.Background(), []string{write(t, "n1.log", []byte(c.log))}, Options{block: size, Open: func(string, int) func(*model.Event) {
				return func(e *model.Event) {
					got = append(got, fmt.Sprintf("%d %s %s %s", e.Pos.Line, e.Symptom.Sign, e.Symptom.Trouble, e.Text))
				}
			}})
			if err != nil {
				t.Fatal(err)
			}
			res.Close()
			if !slices.Equal(got, c.want) {
				t.Errorf("%s, reads of %d bytes: got %q, want %q", c.name, size, got, c.want)
			}
		}
	}
}
