package envelope

import (
	"bytes"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// JournalBytes returns the message of a line of journalctl -o json if that is an array of bytes, or else nil. One colour code is
// enough for that form, in which no search of the line finds a word.
func JournalBytes(line []byte) (message []byte) {
	// Its keys have no lower-case letters.
	if ascii.At(line, 0) != '{' || ascii.IsLower(ascii.At(line, len(`{ "`))) {
		return nil
	}

	_, value, _ := bytes.Cut(line, []byte(`"MESSAGE"`))
	value = bytes.TrimLeft(value, ": ")
	if ascii.At(value, 0) != '[' {
		return nil
	}

	gjson.Parse(ascii.String(value)).ForEach(func(_, b gjson.Result) bool {
		if b.Type == gjson.Number {
			message = append(message, byte(b.Num))
		}
		return b.Type == gjson.Number
	})
	return message
}
