package intake

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"strings"
	"testing"
)

// For any input, Take terminates within its limits, and the logs that it finds can be read to the end.
func FuzzTake(f *testing.F) {
	t := &testing.T{}
	for _, seed := range [][]byte{
		[]byte(inOrder), []byte("time,pod,message\n2025-03-04T05:06:07Z,n1,\"a \"\"b\"\" c\nd\"\n2025-03-04T05:06:06Z,n1,\"open"), []byte("[" + zap + ",{\"a\":[1,{\"msg\":\"b c d\"}]},\"x"),
		[]byte("\xff\xfea\x00\n\x00"), []byte("\xff\xfe\xff\xfe"), tarOf(t, member{"a/b.log", inOrder}, member{"c", "\x00\x01"}), zipOf(t, member{"a/b.log", inOrder}),
		pack(t, Gzip, tarOf(t, member{"a.log", inOrder})), pack(t, XZ, []byte(inOrder)), pack(t, Zstd, zipOf(t, member{"a.csv", "time,message\n2025-03-04T05:06:07Z,\"a b c\"\n"})),
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		l := Limits{Text: 1 << 22, Memory: 1 << 20, Disk: 1 << 20, Files: 100, Depth: 2, Record: 1 << 16}
		d := New(l)
		defer d.Close()
		found, err := d.Take(context.Background(), bufio.NewReaderSize(bytes.NewReader(data), headSize))
		if err != nil || found == nil {
			return
		}
		for _, log := range found.Logs {
			n := int64(0)
			if err := EachLine(log.Open(), func(line []byte, at int64) error {
				n = at
				Shown(line)
				if pos := log.Place(at); pos < 1 {
					t.Errorf("line %d at %d", at, pos)
				}
				return nil
			}); err != nil {
				t.Errorf("%s: %v", log.Form, err)
			}
			if n != log.lines {
				t.Errorf("%q: %d lines, %d counted", log.Form, n, log.lines)
			}
			if strings.HasPrefix(log.Name, "/") || strings.Contains("/"+log.Name+"/", "/../") {
				t.Errorf("the name leads out: %q", log.Name)
			}
			if err := log.Raw(func(int64, []byte) bool { return true }); err != nil {
				t.Error(err)
			}
			if _, err := io.Copy(io.Discard, log.Open()); err != nil {
				t.Error(err)
			}
		}
	})
}
