package redact

import (
	"encoding/csv"
	"errors"
	"io"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
)

// Table rewrites the CSV that write writes, cell by cell. The first row has the names of the
// columns: those that end in source hold names of files.
func (r *Redactor) Table(w io.Writer, write func(io.Writer) error) error {
	r.buildIndex()
	in, out := io.Pipe()
	go func() {
		defer abort.ExitOnPanic()
		out.CloseWithError(write(out))
	}()
	defer in.Close() // ends write if w fails

	from, to := csv.NewReader(in), csv.NewWriter(w)
	from.FieldsPerRecord, to.UseCRLF = -1, true
	var columns []string
	seen := map[string]string{} // most cells repeat others; times and numbers do not
	for {
		row, err := from.Read()
		if errors.Is(err, io.EOF) {
			to.Flush()
			return to.Error()
		}
		if err != nil {
			return err
		}

		if columns == nil {
			columns = row
		} else {
			for i, cell := range row {
				switch column := columns[min(i, len(columns)-1)]; {
				case column == "start" || column == "end": // a time
				case len(cell) < 10 && strings.Trim(cell, "0123456789.") == "" && r.exact[cell] == "": // a small number
				case strings.HasSuffix(column, "source"):
					row[i] = remember(seen, "/"+cell, func() string { return r.Path(cell) })
				default:
					row[i] = remember(seen, cell, func() string { return r.Text(cell) })
				}
			}
		}

		if err := to.Write(row); err != nil {
			return err
		}
	}
}

func remember(seen map[string]string, key string, find func() string) string {
	v, ok := seen[key]
	if !ok {
		v = find()
		seen[key] = v
	}
	return v
}
