package envelope

import (
	"bytes"
	"cmp"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// readLogfmt reads key=value lines that hold a message.
//
//	time="2024-05-06T10:11:12Z" level=info msg="no leader" module=raft
//	INFO[0001] no leader                            module=raft
func readLogfmt(p *Reader, r *Record) bool {
	s := r.Msg
	if s[0] >= 'D' && s[0] <= 'W' {
		if n := bytes.IndexByte(s[:min(len(s), 8)], '['); n >= 4 {
			return readTTY(r, s[:n], s[n+1:])
		}
		return false
	}

	n := keyAt(s)
	if n == 0 || !keyPartOf(string(s[:n])).canComeFirst() {
		return false
	}

	from := len(r.Fields)
	all, ok := keyValues(s, r.IsCut, r.Fields)
	if !ok {
		return false
	}

	var message, logger []byte
	found := false
	for _, f := range all[from:] {
		if keyPartOf(string(f.Key)) == messageText && !found {
			message, found = f.Value, true
		}
	}

	if !found {
		return false
	}

	kept, level, lineTime, taken := all[:from], model.UnknownLevel, model.NoStamp, false
	for _, f := range all[from:] {
		switch part := keyPartOf(string(f.Key)); {
		case part == messageText && !taken:
			taken = true
		case part == timePart && lineTime == model.NoStamp:
			if t, n := p.clock.Read(f.Value); n > 0 {
				lineTime = t
			} else if t, ok := stamp.ParseUnixSeconds(string(f.Value)); ok {
				lineTime = t
			}
		case part == levelPart && level == model.UnknownLevel:
			level, _ = model.LevelByName(string(f.Value))
		case part == loggerPart && logger == nil:
			logger = f.Value
		case part == ignoredPart:
		default:
			kept = append(kept, f)
		}
	}

	r.Msg, r.Fields = message, kept
	if logger != nil {
		r.Logger = logger
	}
	if level != model.UnknownLevel {
		r.Level = level
	}

	r.setTime(lineTime)
	return true
}

// truncatedLevels are the names that logrus cuts to four letters on a terminal.
var truncatedLevels = map[string]string{"TRAC": "trace", "DEBU": "debug", "FATA": "fatal", "PANI": "panic"}

// readTTY reads logrus's form for terminals: a message padded with spaces, then
// fields.
func readTTY(r *Record, name, s []byte) bool {
	level, ok := model.LevelByName(cmp.Or(truncatedLevels[string(name)], string(name)))
	_, w := ascii.ReadUint(s)
	if !ok || w == 0 || ascii.At(s, w) != ']' {
		return false
	}

	s = bytes.TrimLeft(s[w+1:], " ")
	r.Level = level
	from := len(r.Fields)
	for i := bytes.IndexByte(s, '='); i > 0; i = -1 {
		at := bytes.LastIndexByte(s[:i], ' ') + 1
		all, ok := keyValues(s[at:], r.IsCut, r.Fields)
		if !ok {
			break
		}

		kept := all[:from]
		for _, f := range all[from:] {
			if keyPartOf(string(f.Key)) == loggerPart {
				r.Logger = f.Value
				continue
			}
			kept = append(kept, f)
		}
		r.Fields, s = kept, s[:at]
	}

	r.Msg = bytes.TrimRight(s, " ")
	return true
}
