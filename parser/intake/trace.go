package intake

import (
	"github.com/tidwall/gjson"
)

// testKey names the record with which raftdiag ends the trace of a test.
const testKey = "raftdiag_test"

// isTraceRecord reports whether a JSON value is a line of one of raftdiag's traces, which has no message.
func isTraceRecord(unit []byte) bool {
	if unit[0] != '{' || !gjson.ValidBytes(unit) {
		return false
	}

	v := gjson.GetManyBytes(unit, testKey, "kind", "time", "seq", "node", "call")
	test, kind, time, seq, node, call := v[0], v[1], v[2], v[3], v[4], v[5]
	if test.IsObject() {
		return true
	}
	return kind.Type == gjson.String && time.Exists() && seq.Type == gjson.Number && (node.Exists() || call.IsObject())
}

// writeTraceRecord writes a record of a reformatted trace as the line that it was.
func (s *logWriter) writeTraceRecord(unit []byte, pos int64) error {
	s.records++
	record := gjson.GetBytes(unit, "@ugly")
	test := record.Get(testKey)
	if !test.Exists() {
		return s.writeLine([]byte(record.Raw), pos, false)
	}

	// The record is recognised by its first key, and a formatter may have sorted the keys.
	line := `{"` + testKey + `":` + test.Raw
	record.ForEach(func(key, value gjson.Result) bool {
		if key.Str != testKey {
			line += "," + key.Raw + ":" + value.Raw
		}
		return true
	})
	return s.writeLine([]byte(line+"}"), pos, false)
}
