package envelope

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
)

// readOwnTime reads the time of a record that no envelope has opened, because it has no known key for a message:
//
//	{"event": "status", "term": 2, "timestamp": "2024-05-06T10:11:12.5Z"}
//	timestamp='2024-05-06T10:11:12.5Z' event='status' term=2
//
// It would otherwise keep the time at which it was collected.
func (p *Reader) readOwnTime(r *Record) {
	s := r.Msg
	if len(s) == 0 || r.Body != nil {
		return
	}

	if isBraced(s) {
		members, _ := p.membersOf(s)
		for i := range members {
			if m := &members[i]; keyPartOf(m.Key) == timePart {
				r.setTime(p.JSONStamp(WithNumber(&m.Value)))
				return
			}
		}
	} else if r.Time != model.NoStamp && s[0] == 't' {
		if n := keyAt(s); keyPartOf(string(s[:n])) == timePart {
			if t, width := p.clock.Read(bytes.TrimLeft(s[n+1:], `'"`)); width > 0 {
				r.setTime(t)
			}
		}
	}
}
