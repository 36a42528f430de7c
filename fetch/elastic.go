package fetch

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/tidwall/gjson"
)

// Elastic is an Elasticsearch or OpenSearch server. It is read with a point in
// time and search_after.
// https://www.elastic.co/docs/reference/elasticsearch/rest-apis/paginate-search-results
type Elastic struct {
	Address string // its URL
	Index   string // the names of indices, data streams or aliases, with commas and asterisks
	Query   string // in Lucene's query string syntax; empty: all
	By      string // the field that names the writer; empty: pod, host or a similar field
	Time    string // the field that holds the time; empty: @timestamp

	APIKey             string // encoded, or ID:KEY
	Username, Password string

	CA, Cert, Key string // files in PEM
	SkipVerify    bool

	Page int // documents per response; 0 means 2000
}

// keep is how long the server keeps the point in time between two pages.
const keep = "5m"

// A snapshot is a point in time: a view of the indices that does not change.
type snapshot struct {
	id     string
	open   bool  // opened with OpenSearch's request
	failed int64 // shards that it leaves out
}

// Fetch pages through the range, oldest lines first.
func (e Elastic) Fetch(ctx context.Context, r Range, to Sink) (err error) {
	c, err := newClient(e.Address, transport{CA: e.CA, Cert: e.Cert, Key: e.Key, SkipVerify: e.SkipVerify})
	if err != nil {
		return err
	}
	switch {
	case e.APIKey != "":
		key := e.APIKey
		if strings.Contains(key, ":") {
			c.secret.add(key)
			key = base64.StdEncoding.EncodeToString([]byte(key))
		}
		c.authorize("ApiKey", key)
	case e.Username != "":
		c.basicAuth(e.Username, e.Password)
	}
	if e.Index == "" || strings.ContainsAny(e.Index, "/?#") {
		return errors.New("the index must be a name such as filebeat-* or logs-*-*")
	}
	at, err := e.freeze(ctx, c)
	if err != nil {
		if refused := (*statusError)(nil); errors.As(err, &refused) && refused.status/100 == 4 {
			err = cmp.Or(e.checkIndices(ctx, c), err)
		}
		return fmt.Errorf("open a point in time on %s: %w", e.Index, err)
	}
	defer func() {
		// Otherwise the server would keep the point in time for minutes. A failure to close it does not affect the lines.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 10*time.Second)
		defer cancel()
		e.release(ctx, c, at)
	}()
	if at.failed > 0 {
		return fmt.Errorf("open a point in time on %s: %d shards did not respond, so lines would be missing", e.Index, at.failed)
	}

	size := e.Page
	if size <= 0 {
		size = 2000
	}
	// _shard_doc breaks ties between documents of the same time. OpenSearch supports it since 3.3; before that, _doc keeps
	// the order within a shard. Its values repeat across shards, so without _id a page boundary between two equal values
	// would lose a line.
	ties := []string{"_shard_doc"}
	by := &nodeField{name: e.By}
	var after json.RawMessage
	for {
		page, err := e.page(ctx, c, r, &at, size, ties, after)
		var refused *statusError
		rejectsTiebreaker := errors.As(err, &refused) && refused.status == 400 && strings.Contains(refused.text, ties[0])
		if rejectsTiebreaker && ties[0] == "_shard_doc" && after == nil {
			ties = []string{"_doc", "_id"}
			continue
		}
		if err == nil && after == nil && len(page) == 0 {
			err = e.checkIndices(ctx, c)
		}
		if err != nil {
			return fmt.Errorf("search in %s: %w", e.Index, err)
		}

		for _, hit := range page {
			if err := to.Line(hitLine(hit, by)); err != nil {
				return err
			}
		}

		if len(page) < size {
			return by.check()
		}

		after = json.RawMessage(page[len(page)-1].Get("sort").Raw)
		if len(after) == 0 {
			return errors.New("search: the server returned no sort values, so the next page cannot be requested")
		}
	}
}

func (e Elastic) time() string {
	if e.Time != "" {
		return e.Time
	}
	return "@timestamp"
}

// checkIndices explains an empty result: it returns an error if no index matches, or if none has the time field. It returns
// nil if the server does not provide that information.
func (e Elastic) checkIndices(ctx context.Context, c *client) error {
	body, err := c.do(ctx, "GET", e.Index+"/_field_caps", url.Values{"fields": {e.time()}, "ignore_unavailable": {"true"}}, nil)
	indices := gjson.GetBytes(body, "indices")
	switch {
	case err != nil || !indices.IsArray():
		return nil
	case len(indices.Array()) == 0:
		return errors.New("no open index matches (hint: list the indices with GET /_cat/indices)")
	case len(gjson.GetBytes(body, "fields").Map()) == 0:
		return fmt.Errorf("no index has the field %q (hint: pass the timestamp's field as --time)", e.time())
	}
	return nil
}

func (e Elastic) freeze(ctx context.Context, c *client) (snapshot, error) {
	body, err := c.do(ctx, "POST", e.Index+"/_pit", url.Values{"keep_alive": {keep}}, nil)
	if err == nil {
		if id := gjson.GetBytes(body, "id").String(); id != "" {
			return snapshot{id: id, failed: gjson.GetBytes(body, "_shards.failed").Int()}, nil
		}
		return snapshot{}, errors.New("not an Elasticsearch response: it has no id")
	}

	if !isUnknownRequest(err) {
		return snapshot{}, err
	}

	// By default OpenSearch omits the shards that are down, and later searches do not report them.
	body, errOpen := c.do(ctx, "POST", e.Index+"/_search/point_in_time",
		url.Values{"keep_alive": {keep}, "allow_partial_pit_creation": {"false"}}, nil)
	if errOpen != nil {
		if !isUnknownRequest(errOpen) || strings.Contains(err.Error(), "no handler found") {
			err = errOpen
		}
		return snapshot{}, err
	}

	if id := gjson.GetBytes(body, "pit_id").String(); id != "" {
		return snapshot{id: id, open: true, failed: gjson.GetBytes(body, "_shards.failed").Int()}, nil
	}
	return snapshot{}, errors.New("not an OpenSearch response: it has no pit_id")
}

// isUnknownRequest reports whether the server lacks the endpoint, which differs between Elasticsearch and OpenSearch.
func isUnknownRequest(err error) bool {
	refused := (*statusError)(nil)
	return errors.As(err, &refused) && slices.Contains([]int{400, 404, 405}, refused.status) &&
		!strings.Contains(refused.text, "index_not_found")
}

func (e Elastic) release(ctx context.Context, c *client, at snapshot) {
	if at.open {
		body, _ := json.Marshal(map[string]any{"pit_id": []string{at.id}})
		_, _ = c.do(ctx, "DELETE", "_search/point_in_time", nil, body)
		return
	}
	body, _ := json.Marshal(map[string]any{"id": at.id})
	_, _ = c.do(ctx, "DELETE", "_pit", nil, body)
}

// page returns the documents that follow the sort key after. The fields in ties order documents of the same time.
func (e Elastic) page(ctx context.Context, c *client, r Range, at *snapshot, size int,
	ties []string, after json.RawMessage) ([]gjson.Result, error) {
	type object = map[string]any
	filter := []any{object{"range": object{e.time(): object{"gte": r.Since.UnixMilli(), "lt": r.Until.UnixMilli(), "format": "epoch_millis"}}}}
	if e.Query != "" {
		filter = append(filter, object{"query_string": object{"query": e.Query}})
	}

	order := []any{
		// An empty index has no mapping yet.
		object{e.time(): object{"order": "asc", "numeric_type": "date_nanos", "unmapped_type": "date_nanos"}},
		// Filebeat's timestamps have only milliseconds; the file offset breaks ties.
		object{"log.offset": object{"order": "asc", "unmapped_type": "long"}},
	}

	for _, field := range ties {
		order = append(order, object{field: object{"order": "asc"}})
	}

	search := object{
		"size":             size,
		"query":            object{"bool": object{"filter": filter}},
		"pit":              object{"id": at.id, "keep_alive": keep},
		"sort":             order,
		"track_total_hits": false,
	}

	if after != nil {
		search["search_after"] = after
	}

	body, err := json.Marshal(search)
	if err != nil {
		return nil, err
	}

	// Without the parameter, a failed shard is silently omitted.
	body, err = c.do(ctx, "POST", "_search", url.Values{"allow_partial_search_results": {"false"}}, body)
	if err != nil {
		return nil, err
	}
	if !gjson.ValidBytes(body) || !gjson.GetBytes(body, "hits.hits").IsArray() {
		return nil, errors.New("not an Elasticsearch response: it has no hits")
	}

	answer := gjson.ParseBytes(body)
	if failed := answer.Get("_shards.failed").Int(); failed > 0 || answer.Get("timed_out").Bool() {
		return nil, fmt.Errorf("%d shards did not respond, so lines are missing", max(failed, 1))
	}
	if id := answer.Get("pit_id").String(); id != "" {
		at.id = id
	}
	return answer.Get("hits.hits").Array(), nil
}

func hitLine(hit gjson.Result, by *nodeField) Line {
	source := hit.Get("_source").Raw
	l, _, ok := readDocument(source, by)
	if !ok {
		l = Line{Text: source}
	}
	if l.Writer.Name == "" {
		l.Writer.Name = hit.Get("_index").String()
	}

	if l.Time.IsZero() {
		// The first sort value is the time, as nanoseconds or milliseconds since 1970.
		switch at := hit.Get("sort.0").Int(); {
		case at > 1e16:
			l.Time = time.Unix(0, at)
		case at > 0:
			l.Time = time.UnixMilli(at)
		}
	}
	return l
}
