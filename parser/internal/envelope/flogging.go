package envelope

import (
	"bytes"
	"strconv"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// readFlogging strips the header that Fabric's logger prints after the timestamp, and the trailing channel and decimal node
// ID:
//
//	UTC 0a3f INFO [module] func -> text channel=c1 node=1
//	UTC [module] func -> INFO 0a3f text
func readFlogging(_ *Reader, r *Record) bool {
	s := r.Msg
	if r.Time == model.NoStamp || len(s) < 16 {
		return false
	}

	s = bytes.TrimPrefix(s, []byte("UTC "))
	level, n := floggingHead(s)
	s = s[n:]
	if s[0] != '[' {
		return false
	}

	end := bytes.IndexByte(s[:min(len(s), 80)], ']')
	arrow := bytes.Index(s[:min(len(s), 160)], []byte(" -> "))
	if end < 2 || arrow < end {
		return false
	}
	if hasSpace(s[1:end]) || hasSpace(bytes.TrimLeft(s[end+1:arrow], " ")) {
		return false
	}

	module := s[1:end]
	s = s[arrow+4:]
	if level == model.UnknownLevel {
		for i := range floggingLevels {
			if l := &floggingLevels[i]; ascii.HasPrefix(s, l.word) && len(s) > 5 && s[4] == ' ' {
				w := 5
				for w < len(s) && template.Hex.Takes(s[w]) {
					w++
				}
				if w > 5 && w < len(s) && s[w] == ' ' {
					level, s = l.level, s[w+1:]
				}
				break
			}
		}

		if level == model.UnknownLevel {
			return false
		}
	}

	r.Level, r.Logger, r.Msg = level, module, s
	if at := bytes.LastIndex(s, []byte(" channel=")); at >= 0 {
		rest := s[at+len(" channel="):]
		channel, node, _ := bytes.Cut(rest, []byte(" node="))
		if hasSpace(channel) || hasSpace(node) {
			return true
		}
		r.Msg, r.Group = s[:at], channel
		if id, w := ascii.ReadUint(node); w > 0 && w == len(node) {
			r.Self = strconv.AppendUint(nil, id, 16)
		}
	}
	return true
}

// floggingHead reads "0a3f INFO " and returns how long it is.
func floggingHead(s []byte) (model.Level, int) {
	w := 0
	for w < len(s) && w < 16 && template.Hex.Takes(s[w]) {
		w++
	}

	if w < 4 || !ascii.HasLayout(s[w:], " ???? ??") {
		return model.UnknownLevel, 0
	}

	for _, l := range floggingLevels {
		if ascii.HasPrefix(s[w+1:], l.word) {
			return l.level, w + 6
		}
	}
	return model.UnknownLevel, 0
}

var floggingLevels = []struct {
	word  string
	level model.Level
}{{"DEBU", model.Debug}, {"INFO", model.Info}, {"WARN", model.Warn}, {"ERRO", model.Error},
	{"PANI", model.Fatal}, {"FATA", model.Fatal}}
