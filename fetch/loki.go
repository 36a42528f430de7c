package fetch

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Loki is a Grafana Loki server. https://grafana.com/docs/loki/latest/reference/loki-http-api
type Loki struct {
	Address string // its URL, to which /loki/api/v1/query_range is added
	Query   string // a log query in LogQL
	By      string // the label that names the writer; empty: pod, host or a similar label

	Username, Password string
	BearerToken        string
	Tenant             string // for a multi-tenant server
	AuthHeader         string // the header for the password or token; empty: Authorization
	Proxy              string // the URL of an HTTP proxy; empty: that of HTTPS_PROXY or HTTP_PROXY

	CA, Cert, Key string // files in PEM
	SkipVerify    bool

	// Page is the number of lines per request; 0 means 5000, the server's default limit. It is lowered if the server allows
	// fewer.
	Page int
}

// window is the longest time range of one request. Servers limit it to 30 days and
// answer short ones faster.
const window = 24 * time.Hour

type lokiStream struct {
	Labels map[string]string `json:"stream"`
	Values [][]any           `json:"values"` // time in nanoseconds, line, maybe metadata
}

// An entry is one line of a page.
type entry struct {
	at     int64 // nanoseconds
	stream string
	writer Writer
	text   string
}

// Fetch pages through the range, oldest lines first.
func (l Loki) Fetch(ctx context.Context, r Range, to Sink) error {
	c, err := newClient(l.Address, transport{CA: l.CA, Cert: l.Cert, Key: l.Key, SkipVerify: l.SkipVerify, Proxy: l.Proxy})
	if err != nil {
		return err
	}
	switch {
	case l.BearerToken != "" && l.Username != "":
		return errors.New("both a bearer token and a user name are set (hint: set only one)")
	case l.BearerToken != "":
		c.authorize("Bearer", l.BearerToken)
	case l.Username != "" || l.Password != "":
		c.basicAuth(l.Username, l.Password)
	}
	if l.AuthHeader != "" {
		c.moveLogin(l.AuthHeader)
	}
	if l.Tenant != "" {
		c.header.Set("X-Scope-OrgID", l.Tenant)
	}
	size := l.Page // of a usual page
	if size <= 0 {
		size = 5000
	}

	// A page may end between lines with the same timestamp. The next page starts at that timestamp again, and skips the
	// lines that were already delivered.
	from, end := r.Since.UnixNano(), r.Until.UnixNano()
	delivered := map[string]int{} // the delivered lines whose timestamp is from
	limit, most := size, 0        // most is the server's limit, once it is known
	for from < end {
		until := min(end, from+int64(window))
		page, err := l.page(ctx, c, from, until, limit)
		if allowed := allowedLimit(err); allowed > 0 && allowed < limit {
			if total(delivered) >= allowed {
				return tooManyAt(from, allowed)
			}
			size, limit, most = min(size, allowed), allowed, allowed
			continue
		}

		if err != nil {
			return fmt.Errorf("query Loki: %w", err)
		}

		last := from
		left := maps.Clone(delivered)
		for _, e := range page {
			key := e.stream + "\x00" + e.text
			if e.at == from && left[key] > 0 {
				left[key]--
				continue
			}
			if e.at > last {
				last = e.at
				clear(delivered)
			}
			delivered[key]++
			if err := to.Line(Line{Writer: e.writer, Time: time.Unix(0, e.at), Text: strings.TrimRight(e.text, "\r\n")}); err != nil {
				return err
			}
		}

		switch {
		case len(page) < limit: // the rest of the window is empty
			from = until
			clear(delivered)
			limit = size
		case last > from:
			from = last
			limit = size
		case limit == most:
			return tooManyAt(from, limit)
		default: // a whole page with one timestamp
			limit *= 2
		}
	}
	return nil
}

func tooManyAt(at int64, limit int) error {
	return fmt.Errorf("at least %d lines have the timestamp %s, and Loki returns no more per request (hint: "+
		"select fewer streams per query)", limit, time.Unix(0, at).UTC().Format(time.RFC3339Nano))
}

func total(counts map[string]int) int {
	n := 0
	for _, c := range counts {
		n += c
	}
	return n
}

// page returns the first lines of a time range in order of time.
func (l Loki) page(ctx context.Context, c *client, from, until int64, limit int) ([]entry, error) {
	body, err := c.do(ctx, "GET", "loki/api/v1/query_range", url.Values{
		"query": {l.Query}, "direction": {"forward"}, "limit": {strconv.Itoa(limit)},
		"start": {strconv.FormatInt(from, 10)}, "end": {strconv.FormatInt(until, 10)},
	}, nil)

	if err != nil {
		return nil, err
	}

	var answer struct {
		Data struct {
			ResultType string          `json:"resultType"`
			Result     json.RawMessage `json:"result"`
		} `json:"data"`
	}

	if err := json.Unmarshal(body, &answer); err != nil {
		return nil, fmt.Errorf("not a Loki response: %w", err)
	}
	if answer.Data.ResultType != "streams" {
		return nil, fmt.Errorf("the query returns a %s, not log lines (hint: use only a selector and filters, as in '{app=\"etcd\"}')",
			answer.Data.ResultType)
	}

	var streams []lokiStream
	if err := json.Unmarshal(answer.Data.Result, &streams); err != nil {
		return nil, fmt.Errorf("not a Loki response: %w", err)
	}

	var page []entry
	for _, s := range streams {
		name := labelText(s.Labels)
		writer := writerOf(func(field string) string { return s.Labels[strings.ReplaceAll(field, ".", "_")] }, l.By)
		if writer.Name == "" {
			writer.Name = name
		}

		for _, v := range s.Values {
			e := entry{stream: name, writer: writer}
			ok := len(v) >= 2
			if ok {
				at, _ := v[0].(string)
				e.at, err = strconv.ParseInt(at, 10, 64)
				e.text, ok = v[1].(string)
			}
			if !ok || err != nil {
				return nil, errors.New("not a Loki response: an entry has no time or no line")
			}
			page = append(page, e)
		}
	}

	slices.SortStableFunc(page, func(a, b entry) int {
		if a.at != b.at {
			return int(max(-1, min(1, a.at-b.at)))
		}
		return 0
	})
	return page, nil
}

func labelText(labels map[string]string) string {
	var b strings.Builder
	for _, name := range slices.Sorted(maps.Keys(labels)) {
		if b.Len() > 0 {
			b.WriteByte(',')
		}
		b.WriteString(name + "=" + labels[name])
	}
	return b.String()
}

// tooMany is how Loki refuses a limit: "max entries limit per query exceeded,
// limit > max_entries_limit_per_query (10000 > 5000)".
var tooMany = regexp.MustCompile(`max entries limit.*\(\d+ > (\d+)\)`)

// allowedLimit extracts the server's limit from an error, or returns 0.
func allowedLimit(err error) int {
	if s := (*statusError)(nil); errors.As(err, &s) {
		if m := tooMany.FindStringSubmatch(s.text); m != nil {
			n, _ := strconv.Atoi(m[1])
			return n
		}
	}
	return 0
}
