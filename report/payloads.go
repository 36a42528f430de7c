package report

import (
	"github.com/raftdiag/raftdiag/internal/input/payload"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/redact"
)

// ShowPayloads makes all outputs quote the lines of r whole. By default they mask the contents of Raft entries,
// and recognised credentials.
func ShowPayloads(r *model.Report) {
	if r != nil {
		r.ShowsPayloads = true
	}
	payload.EachQuote(r, func(q *model.Quote) { q.ShowsPayload = true })
}

// maskInput returns the input of an output that has no report, as o wants it shown.
func maskInput[T any](v T, o Options) T {
	if o.ShowCredentials {
		return v
	}
	return redact.Mask(v)
}
