package paste

import (
	"bytes"
	"sync"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag/internal/command/lookup"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/status"
)

// longestLine is the size above which a line is taken to be a whole export, such as a JSON array of records.
const longestLine = 4096

var loadIndex = sync.OnceValues(func() (*lookup.Index, error) { return lookup.NewIndex(nil) })

// explainSingleLine returns what raftdiag explain prints if the input is one known line, and nil otherwise.
func explainSingleLine(files []File) (*lookup.Result, error) {
	line := bytes.TrimSpace(files[0].Data)
	isSingleLine := len(files) == 1 && len(line) <= longestLine && !bytes.ContainsAny(line, "\r\n")
	if !isSingleLine || !utf8.Valid(line) || status.Opens(line) {
		return nil, nil
	}

	index, err := loadIndex()
	if err != nil {
		return nil, err
	}
	if result := index.Explain(string(line), model.UnknownSystem); len(result.Cards) > 0 {
		return &result, nil
	}
	return nil, nil
}
