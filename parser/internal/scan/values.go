package scan

import (
	"bytes"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// KindFields are the fields that each kind may set.
var KindFields = func() [64]model.Field {
	var f [64]model.Field
	for _, k := range model.Kinds() {
		f[k.Kind] = k.Fields
	}
	return f
}()

// SetNumber stores a decimal number in a field of an event, and reports whether v is one.
func SetNumber[T ~uint64](e *model.Event, bit model.Field, at *T, v []byte) bool {
	n, ok := ascii.ParseUint(v)
	if ok {
		*at = T(n)
		e.Set |= bit
	}
	return ok
}

// SetFlag is SetNumber for true and false.
func SetFlag(e *model.Event, bit model.Field, at *bool, v []byte) bool {
	switch string(v) {
	case "true":
		*at = true
	case "false":
		*at = false
	default:
		return false
	}
	e.Set |= bit
	return true
}

// EntryType reads the name or the number of an entry's type.
func EntryType(v []byte) (model.EntryType, bool) {
	switch string(v) {
	case "0", "EntryNormal", "Normal":
		return model.EntryNormal, true
	case "1", "EntryConfChange", "ConfChange":
		return model.EntryConfChange, true
	case "2", "EntryConfChangeV2", "ConfChangeV2":
		return model.EntryConfChangeV2, true
	}
	return 0, false
}

// MessageType reads the name or the number of a message's type, as etcd raft or raft-rs prints it.
func MessageType(v []byte) (model.MessageType, bool) {
	if n, ok := ascii.ParseUint(v); ok {
		return model.MessageType(n), n < 256
	}

	switch string(v) { // the frequent ones, without a look-up
	case "MsgAppend", "MsgApp":
		return model.MsgApp, true
	case "MsgAppendResponse", "MsgAppResp":
		return model.MsgAppResp, true
	case "MsgHeartbeat":
		return model.MsgHeartbeat, true
	case "MsgHeartbeatResponse", "MsgHeartbeatResp":
		return model.MsgHeartbeatResp, true
	}

	if len(v) == 0 || len(v) > 32 || v[0] != 'M' {
		return 0, false
	}
	return model.MessageTypeByName(string(v))
}

// Role reads Leader or StateLeader, and the like.
func Role(v []byte) (model.Role, bool) {
	if ascii.HasPrefix(v, "State") {
		v = v[5:]
	}

	switch string(v) {
	case "Follower":
		return model.Follower, true
	case "Leader":
		return model.Leader, true
	case "Candidate":
		return model.Candidate, true
	case "PreCandidate":
		return model.PreCandidate, true
	}
	return 0, false
}

// ProgressState reads Probe or StateProbe, and the like.
func ProgressState(v []byte) (model.ProgressState, bool) {
	if ascii.HasPrefix(v, "State") {
		v = v[5:]
	}

	switch string(v) {
	case "Probe":
		return model.Probe, true
	case "Replicate":
		return model.Replicate, true
	case "Snapshot":
		return model.Snapshot, true
	}
	return 0, false
}

// NestedState reads SoftState { leader_id: 2, raft_state: Leader } or
// HardState{Term:1 Vote:2 Commit:0}.
func NestedState(v []byte, e *model.Event) {
	open := bytes.IndexByte(v, '{')
	if open < 0 {
		return
	}

	v = v[open+1:]
	for {
		colon := bytes.IndexByte(v, ':')
		if colon < 0 {
			return
		}

		key := bytes.TrimLeft(v[:colon], " ,")
		v = bytes.TrimLeft(v[colon+1:], " ")
		n := 0
		for n < len(v) && strings.IndexByte(", })", v[n]) < 0 {
			n++
		}

		val := BareValue(v[:n])
		v = v[n:]
		switch string(key) {
		case "term", "Term":
			SetNumber(e, model.HasTerm, &e.Term, val)
		case "vote", "Vote":
			SetNumber(e, model.HasVote, &e.Vote, val)
		case "commit", "Commit":
			SetNumber(e, model.HasCommit, &e.Commit, val)
		case "leader_id", "Lead", "leader":
			SetNumber(e, model.HasLead, &e.Lead, val)
		case "raft_state", "RaftState":
			if r, ok := Role(val); ok {
				e.Role, e.Set = r, e.Set|model.HasRole
			}
		}
	}
}

// Duration reads any of the loggers' spellings: 1.2s, 1m3.5s, 250ms, 1.5 sec,
// 300 milliseconds, PT1.5S, 0.25 (seconds). It reports false for anything else.
func Duration(s []byte) (time.Duration, bool) {
	if d, err := time.ParseDuration(ascii.String(s)); err == nil {
		return d, true
	}

	text := strings.TrimSpace(string(bytes.Trim(s, `"'`)))
	if iso, ok := strings.CutPrefix(text, "PT"); ok { // as Java prints it
		text = strings.ToLower(iso)
	}
	if d, err := time.ParseDuration(text); err == nil {
		return d, true
	}

	i := 0
	for i < len(text) && (ascii.IsDigit(text[i]) || text[i] == '.') {
		i++
	}

	if i == 0 {
		return 0, false
	}

	n, err := time.ParseDuration(text[:i] + "s")
	if err != nil {
		return 0, false
	}

	switch strings.ToLower(strings.TrimSpace(text[i:])) {
	case "", "s", "sec", "secs", "second", "seconds":
		return n, true
	case "ms", "msec", "millis", "millisecond", "milliseconds":
		return n / 1000, true
	case "us", "usec", "µs", "microsecond", "microseconds":
		return n / 1e6, true
	case "ns", "nanosecond", "nanoseconds":
		return n / 1e9, true
	case "m", "min", "minute", "minutes":
		return n * 60, true
	case "h", "hour", "hours":
		return n * 3600, true
	}
	return 0, false
}

// CleanWord normalises a node identifier by stripping quotes, brackets, and the scheme and path of a URL:
// http://10.0.0.1:2380 becomes 10.0.0.1:2380.
func CleanWord(w []byte) []byte {
	w = bytes.Trim(w, "\"'`() ,;")
	if len(w) == 0 || w[0] != '[' || !bytes.Contains(w, []byte("]:")) { // [::1]:2380
		w = bytes.Trim(w, "\"'`[]() ,;")
	}

	if i := bytes.Index(w, []byte("://")); i > 0 && i < 8 {
		w = w[i+3:]
		if j := bytes.IndexByte(w, '/'); j >= 0 {
			w = w[:j]
		}
	}
	return w[:min(len(w), 128)]
}
