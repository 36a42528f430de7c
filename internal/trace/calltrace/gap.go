package calltrace

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/tidwall/gjson"
)

// MarkGap ends the file of a process that could not write all its calls with a gap. Without one, its nodes would seem to have died.
func MarkGap(path string) error {
	return ReplaceLastLine(path, func(line string) string {
		v := gjson.GetMany(line, "time", "seq", "call.pid")
		return fmt.Sprintf(`{"time":%q,"kind":"call","seq":%d,"call":{"pid":%d,"op":"alive"}}`, v[0].Str, v[1].Uint()+1, v[2].Uint())
	})
}

// ReplaceLastLine replaces the last whole line of a file, and drops the partial line after it. Unlike an append, that works on a
// full disk. A file without a whole line is left alone.
func ReplaceLastLine(path string, replace func(line string) string) error {
	const longest = 1 << 20 // of two lines; the longest calls list the messages of a Ready

	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	size, err := f.Seek(0, io.SeekEnd)
	if err != nil {
		return errors.Join(err, f.Close())
	}
	offset := max(size-longest, 0)
	tail, err := io.ReadAll(io.NewSectionReader(f, offset, longest))
	end := bytes.LastIndexByte(tail, '\n')
	if err != nil || end < 0 {
		return errors.Join(err, f.Close())
	}

	start := bytes.LastIndexByte(tail[:end], '\n') + 1
	n, err := f.WriteAt([]byte(replace(string(tail[start:end]))+"\n"), offset+int64(start))
	return errors.Join(err, f.Truncate(offset+int64(start+n)), f.Close())
}
