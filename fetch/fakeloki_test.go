package fetch_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"sync/atomic"
	"testing"
	"time"
)

// A fakeLoki implements query_range as Loki documents it: entries at or after start and before end, oldest first, at most
// limit over all streams. It supports only one query.
type fakeLoki struct {
	query   string
	entries []lokiEntry
	most    int // max_entries_limit_per_query

	// check returns a status that refuses the request, or 0.
	check func(*http.Request) int
	// From this request on, one gets a truncated response, one 429 and one 503.
	failFrom int32
	asked    atomic.Int32
}

type lokiEntry struct {
	at     time.Time
	labels map[string]string
	text   string
}

func (f *fakeLoki) start(t *testing.T) string {
	slices.SortStableFunc(f.entries, func(a, b lokiEntry) int { return a.at.Compare(b.at) })
	s := httptest.NewServer(f)
	t.Cleanup(s.Close)
	return s.URL
}

func (f *fakeLoki) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if f.check != nil {
		if status := f.check(r); status != 0 {
			http.Error(w, "refused: "+r.Header.Get("Authorization"), status)
			return
		}
	}
	n := f.asked.Add(1)
	if interrupt(w, n, f.failFrom) {
		return
	}
	q := r.URL.Query()
	from, _ := strconv.ParseInt(q.Get("start"), 10, 64)
	end, _ := strconv.ParseInt(q.Get("end"), 10, 64)
	limit, _ := strconv.Atoi(q.Get("limit"))
	switch {
	case r.URL.Path != "/loki/api/v1/query_range" || q.Get("direction") != "forward":
		http.Error(w, "unexpected request "+r.URL.String(), http.StatusNotFound)
		return
	case q.Get("query") != f.query:
		http.Error(w, "parse error: "+q.Get("query"), http.StatusBadRequest)
		return
	case limit > f.most:
		http.Error(w, fmt.Sprintf("max entries limit per query exceeded, limit > max_entries_limit_per_query (%d > %d)", limit, f.most), http.StatusBadRequest)
		return
	}
	type stream struct {
		Labels map[string]string `json:"stream"`
		Values [][2]string       `json:"values"`
	}
	streams := map[string]*stream{}
	order := []*stream{}
	for _, e := range f.entries {
		if at := e.at.UnixNano(); at < from || at >= end {
			continue
		}
		limit--
		if limit < 0 {
			break
		}
		key := fmt.Sprint(e.labels)
		if streams[key] == nil {
			streams[key] = &stream{Labels: e.labels}
			order = append(order, streams[key])
		}
		streams[key].Values = append(streams[key].Values, [2]string{strconv.FormatInt(e.at.UnixNano(), 10), e.text})
	}
	slices.SortFunc(order, func(a, b *stream) int { return cmp.Compare(fmt.Sprint(a.Labels), fmt.Sprint(b.Labels)) })
	_ = json.NewEncoder(w).Encode(map[string]any{"status": "success", "data": map[string]any{"resultType": "streams", "result": order}})
}

// interrupt fails three consecutive requests with transient errors, starting at number first. If first is 0, none fails.
func interrupt(w http.ResponseWriter, n, first int32) bool {
	if first == 0 {
		return false
	}
	switch n - first {
	case 0:
		w.Header().Set("Content-Length", "1000")
		w.WriteHeader(http.StatusOK)
		_, _ = w.Write([]byte(`{"status":"success"`))
	case 1:
		w.Header().Set("Retry-After", "0")
		http.Error(w, "too many outstanding requests", http.StatusTooManyRequests)
	case 2:
		w.Header().Set("Retry-After", "0")
		http.Error(w, "no", http.StatusServiceUnavailable)
	default:
		return false
	}
	return true
}
