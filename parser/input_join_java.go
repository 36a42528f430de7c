package parser

import (
	"bytes"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// By default, java.util.logging writes each record on two lines:
//
//	Apr 22, 2019 3:16:23 PM org.example.raft.Server$Leader sendHeartbeats
//	WARNING: no answer from server 2
//
// They are joined into one line in the layout of other Java loggers.

// isJavaHead reports whether a line may be the first of such a pair.
func isJavaHead(line []byte) bool {
	if len(line) <= 24 || line[3] != ' ' {
		return false
	}
	mayBeMonth := line[0] >= 'A' && line[0] <= 'S' // Apr to Sep, alphabetically
	return mayBeMonth && (line[5] == ',' || line[6] == ',')
}

// javaRecord joins the two lines of a record, or returns nil if they do not form one.
func javaRecord(head, line []byte) []byte {
	colon := bytes.Index(line, []byte(": "))
	if colon < 4 || colon > 7 {
		return nil
	}

	level, ok := model.LevelByName(string(line[:colon]))
	switch string(line[:colon]) {
	case "SEVERE":
		level, ok = model.Error, true
	case "CONFIG":
		level, ok = model.Debug, true
	}

	if !ok {
		return nil
	}

	head = bytes.ReplaceAll(head, []byte("\u202f"), []byte(" ")) // before PM, since Java 20
	stamp, n := time.Time{}, 0
	for _, half := range [...]string{" AM ", " PM "} {
		if i := bytes.Index(head, []byte(half)); i > 0 {
			t, err := time.Parse("Jan 2, 2006 3:04:05 PM", string(head[:i+3]))
			if err != nil {
				return nil
			}
			stamp, n = t, i+4
		}
	}

	class, _, _ := bytes.Cut(head[n:], []byte(" ")) // drop the method name
	if n == 0 || len(class) == 0 {
		return nil
	}

	out := stamp.AppendFormat(nil, "2006-01-02 15:04:05 [main] ")
	out = append(append(append(out, bytes.ToUpper([]byte(level.String()))...), ' '), class...)
	return append(append(out, " - "...), line[colon+2:]...)
}
