package fetch_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tidwall/gjson"
)

// A fakeElastic follows the documentation of Elasticsearch and OpenSearch: a point in time is opened, searched with
// search_after, and closed. It supports only a time range and one query string.
type fakeElastic struct {
	query     string
	documents []string // _source
	open      bool     // behaves as OpenSearch
	old       bool     // a version before 3.3, without _shard_doc
	down      int      // shards that do not respond
	lenient   bool     // opens a point in time without those shards, regardless of the request
	failFrom  int32
	check     func(*http.Request) int

	asked  atomic.Int32
	opened atomic.Int32 // points in time that are open
}

func (f *fakeElastic) start(t *testing.T) string {
	s := httptest.NewServer(f)
	t.Cleanup(s.Close)
	return s.URL
}

func (f *fakeElastic) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if f.check != nil {
		if status := f.check(r); status != 0 {
			http.Error(w, `{"error":"unable to authenticate `+r.Header.Get("Authorization")+`"}`, status)
			return
		}
	}
	if interrupt(w, f.asked.Add(1), f.failFrom) {
		return
	}
	freeze, release, id := "POST /logs-*/_pit", "DELETE /_pit", "id"
	if f.open {
		freeze, release, id = "POST /logs-*/_search/point_in_time", "DELETE /_search/point_in_time", "pit_id"
	}
	body := readAll(r)
	switch r.Method + " " + r.URL.Path {
	case freeze:
		if r.URL.Query().Get("keep_alive") == "" {
			http.Error(w, `{"error":"keep_alive is required"}`, http.StatusBadRequest)
			return
		}
		if f.down > 0 && !f.lenient && r.URL.Query().Get("allow_partial_pit_creation") == "false" {
			w.Header().Set("Retry-After", "0")
			http.Error(w, `{"error":"Search rejected due to missing shards"}`, http.StatusServiceUnavailable)
			return
		}
		f.opened.Add(1)
		fmt.Fprintf(w, `{%q:"view-0","_shards":{"failed":%d}}`, id, f.down)
	case release:
		if strings.Contains(body.Raw, `"view-`) {
			f.opened.Add(-1)
		}
		fmt.Fprint(w, `{"succeeded":true}`)
	case "POST /_search":
		f.search(w, r, body)
	default:
		http.Error(w, fmt.Sprintf(`{"error":"no handler found for uri [%s] and method [%s]"}`, r.URL, r.Method), http.StatusBadRequest)
	}
}

func readAll(r *http.Request) gjson.Result {
	var raw json.RawMessage
	_ = json.NewDecoder(r.Body).Decode(&raw)
	return gjson.ParseBytes(raw)
}

type hit struct {
	Index  string          `json:"_index"`
	ID     string          `json:"_id"`
	Source json.RawMessage `json:"_source"`
	Sort   []any           `json:"sort"`
}

func (f *fakeElastic) search(w http.ResponseWriter, r *http.Request, body gjson.Result) {
	view := f.asked.Load()
	if !strings.HasPrefix(body.Get("pit.id").Str, "view-") || r.URL.Query().Get("allow_partial_search_results") != "false" {
		http.Error(w, `{"error":"search_context_missing_exception"}`, http.StatusNotFound)
		return
	}
	if q := body.Get("query.bool.filter.1.query_string.query").Str; q != f.query {
		http.Error(w, `{"error":"parse_exception"}`, http.StatusBadRequest)
		return
	}
	var ties []string
	for _, by := range body.Get("sort").Array()[2:] {
		ties = append(ties, by.Get("@keys.0").Str)
	}
	if f.old && slices.Contains(ties, "_shard_doc") {
		http.Error(w, `{"error":"No mapping found for [_shard_doc] in order to sort on"}`, http.StatusBadRequest)
		return
	}
	when := body.Get(`query.bool.filter.0.range.@timestamp`)
	var hits []hit
	for i, text := range f.documents {
		doc := gjson.Parse(text)
		at, _ := time.Parse(time.RFC3339Nano, doc.Get("@timestamp").Str)
		if at.UnixMilli() < when.Get("gte").Int() || at.UnixMilli() >= when.Get("lt").Int() {
			continue
		}
		offset := int64(math.MaxInt64) // what Elasticsearch gives for a missing number
		if v := doc.Get("log.offset"); v.Exists() {
			offset = v.Int()
		}
		// Ids are in no order. Two shards take documents in turn, and each counts its own.
		h := hit{Index: "logs-1", ID: fmt.Sprintf("%05d", i*7919%10007), Source: json.RawMessage(text), Sort: []any{at.UnixNano(), offset}}
		for _, field := range ties {
			h.Sort = append(h.Sort, map[string]any{"_shard_doc": int64(i%2)<<32 | int64(i/2), "_doc": int64(i / 2), "_id": h.ID}[field])
		}
		hits = append(hits, h)
	}
	slices.SortFunc(hits, func(a, b hit) int { return compare(a.Sort, b.Sort) })
	if after := body.Get("search_after"); after.Exists() {
		var from []any
		for _, v := range after.Array() {
			if v.Type == gjson.String {
				from = append(from, v.Str)
			} else {
				from = append(from, v.Int())
			}
		}
		hits = slices.DeleteFunc(hits, func(h hit) bool { return compare(h.Sort, from) <= 0 })
	}
	hits = hits[:min(len(hits), int(body.Get("size").Int()))]
	if hits == nil {
		hits = []hit{}
	}
	_ = json.NewEncoder(w).Encode(map[string]any{"pit_id": fmt.Sprintf("view-%d", view), "timed_out": false, "_shards": map[string]int{"total": 2, "failed": 0}, "hits": map[string]any{"hits": hits}})
}

func compare(a, b []any) int {
	for i := range a {
		c := 0
		if x, ok := a[i].(string); ok {
			y, _ := b[i].(string)
			c = cmp.Compare(x, y)
		} else {
			c = cmp.Compare(a[i].(int64), b[i].(int64))
		}
		if c != 0 {
			return c
		}
	}
	return 0
}
