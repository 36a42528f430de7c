package status

import (
	"bytes"
	"math"
	"regexp"
	"strconv"
	"strings"
)

// A series is one line of metrics in Prometheus' text format.
type series struct {
	name   string
	labels map[string]string
	value  float64
	line   int
}

var (
	metricLine  = regexp.MustCompile(`^([a-zA-Z_:][\w:]*)(?:\{(.*)\})? ([-+.\w]+)(?: \d+)?$`)
	metricLabel = regexp.MustCompile(`(\w+)="((?:[^"\\]|\\.)*)"`)
)

// isScrapeLine reports whether a line looks like a comment or a series. It is much cheaper than metricLine.
func isScrapeLine(line []byte) bool {
	if bytes.HasPrefix(line, []byte("# HELP ")) || bytes.HasPrefix(line, []byte("# TYPE ")) {
		return true
	}

	end := bytes.IndexAny(line, "{ ")
	if end < 0 || end == len(line)-1 {
		return false
	}
	if isMetricName := line[0] >= 'a' && line[0] <= 'z' && bytes.IndexByte(line[:end], '_') >= 0; !isMetricName {
		return false
	}
	if line[end] == '{' {
		return bytes.Contains(line[end:], []byte("} "))
	}
	return strings.IndexByte("0123456789+-N", line[end+1]) >= 0
}

// findLastScrape returns the offset of the metrics at the end of text, or len(text) if there are none.
func findLastScrape(text []byte) int {
	end := len(text)
	for end > 0 {
		from := bytes.LastIndexByte(text[:end-1], '\n') + 1
		if !isScrapeLine(text[from : end-1]) {
			break
		}
		end = from
	}
	return end
}

// takeScrape consumes one scrape. The next one starts at a repeated series, or at a round-trip series whose peer is out of
// order, since each member lists different peers.
func (p *page) takeScrape() []series {
	var out []series
	seen, lastPeer := map[string]bool{}, ""
	for {
		line, ok := p.peek()
		if strings.HasPrefix(line, "# HELP ") || strings.HasPrefix(line, "# TYPE ") {
			p.next()
			continue
		}

		m := metricLine.FindStringSubmatch(strings.TrimSpace(line))
		if !ok || m == nil || seen[m[1]+m[2]] {
			return out
		}

		value, err := strconv.ParseFloat(m[3], 64)
		if err != nil {
			return out
		}

		s := series{name: m[1], labels: map[string]string{}, value: value, line: p.lines + 1}
		for _, l := range metricLabel.FindAllStringSubmatch(m[2], -1) {
			s.labels[l[1]] = l[2]
		}

		if s.name == etcdRoundTrip+"_sum" || s.name == etcdRoundTrip+"_bucket" {
			if s.labels["To"] < lastPeer {
				return out
			}
			lastPeer = s.labels["To"]
		}

		p.next()
		seen[m[1]+m[2]], out = true, append(out, s)
	}
}

// asCount returns the value as a count, and whether it is one.
func (s *series) asCount() (uint64, bool) {
	return uint64(s.value), s.value >= 0 && s.value < math.MaxInt64
}
