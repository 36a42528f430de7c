package main_test

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	program "github.com/raftdiag/raftdiag/cmd/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

// listRecordings returns the logs of every stride-th stored recording with messages, by its folder.
func listRecordings(t *testing.T, stride int) map[string][]string {
	recordings := map[string][]string{}
	for _, pattern := range []string{"../../fixtures/*/node1.log*", "../../internal/dev/calls/testdata/traces/*/*/trace.log*"} {
		first, err := filepath.Glob(pattern)
		if err != nil || len(first) == 0 {
			t.Fatalf("%s matches nothing: %v", pattern, err)
		}

		for i := 0; i < len(first); i += stride {
			dir, _ := filepath.Abs(filepath.Dir(first[i]))
			recordings[dir], _ = filepath.Glob(filepath.Join(dir, "*.log*"))
		}
	}
	return recordings
}

// A linkRow is a row of the timeline's table of links, as it is printed.
type linkRow struct {
	messageType     string
	sent, delivered int64
	stall           []int64 // received and sent, each -1 if unknown; nil if the row has none
}

var (
	columnGap   = regexp.MustCompile(`  +`)
	stallCounts = regexp.MustCompile(`^(\S+) of (\S+)$`)
)

// readLinks parses the first table of links.
func readLinks(text string) (rows []linkRow) {
	number := func(s string) int64 {
		n, err := strconv.ParseInt(strings.ReplaceAll(s, ",", ""), 10, 64)
		if err != nil {
			return -1
		}
		return n
	}

	_, table, _ := strings.Cut(text, "\n  LINK ")
	table, _, _ = strings.Cut(table, "\n\n")
	lines := strings.Split(table, "\n")
	titles := columnGap.Split("LINK "+lines[0], -1)

	for _, line := range lines[1:] {
		cells := columnGap.Split(strings.TrimSpace(line), -1)
		if len(cells) < 5 { // the note below the table
			continue
		}

		row := linkRow{messageType: cells[1], sent: number(cells[2]), delivered: number(cells[slices.Index(titles, "DELIVERED")])}
		if m := stallCounts.FindStringSubmatch(cells[len(cells)-1]); m != nil {
			row.stall = []int64{number(m[1]), number(m[2])}
		}
		rows = append(rows, row)
	}
	return rows
}

// hasStallSum reports whether some links of a type have stall counts that add up to the given ones. A row counts only the followers
// that reached its step. A negative figure matches any.
func hasStallSum(rows []linkRow, messageType string, received, sent int64) bool {
	rows = slices.DeleteFunc(slices.Clone(rows), func(r linkRow) bool { return r.messageType != messageType || r.stall == nil })
	for subset := 1; subset < 1<<len(rows); subset++ {
		var sum [2]int64
		for i, r := range rows {
			if subset&(1<<i) != 0 {
				sum[0], sum[1] = sum[0]+r.stall[0], sum[1]+r.stall[1]
			}
		}
		if (received < 0 || received == sum[0]) && (sent < 0 || sent == sum[1]) {
			return true
		}
	}
	return false
}

// compareRow returns whether the timeline has the counts of one of H1 to H3. isCounted is false if the row has none that the
// timeline shows.
func compareRow(h model.HypothesisRow, links []linkRow, names answer.MessageNames) (isEqual, isCounted bool) {
	if h.Count == nil || *h.Count == 0 && h.Total == nil || strings.Contains(h.Counts, names.Snapshot) {
		return false, false
	}

	total := func(messageType string, figure func(linkRow) int64) (sum int64) {
		for _, r := range links {
			if r.messageType == messageType {
				sum += figure(r)
			}
		}
		return sum
	}
	sent, delivered := func(r linkRow) int64 { return r.sent }, func(r linkRow) int64 { return r.delivered }

	// A row names nodes if it counts a stall, and otherwise counts the whole logs.
	isOfStall := strings.Contains(h.Counts, "node") || strings.Contains(h.Counts, "leader")
	messageType := map[string]string{"H1": names.Append, "H2": names.Response}[h.ID]
	switch {
	case messageType != "" && !isOfStall:
		return total(messageType, sent) == *h.Count, true
	case messageType != "" && h.Total != nil: // created, and none sent
		return hasStallSum(links, messageType, -1, *h.Total), true
	case messageType != "":
		return hasStallSum(links, messageType, -1, *h.Count), true
	case h.ID != "H3":
		return false, false
	case !isOfStall:
		return total(names.Append, delivered)+total(names.Response, delivered) == *h.Count, true
	}

	outOf := int64(-1)
	if h.Total != nil {
		outOf = *h.Total
	}
	messageType = names.Append
	if strings.Contains(h.Counts, names.Responses) {
		messageType = names.Response
	}
	return hasStallSum(links, messageType, *h.Count, outOf), true
}

// The timeline opens on the entry of the first screen's rows, and has their counts under the same names.
func TestTimelineAgreesWithRows(t *testing.T) {
	sweep.OnlyFull(t)
	stride := 8
	if program.Long {
		stride = 1
	}

	compared := 0
	for dir, logs := range listRecordings(t, stride) {
		r := analyze(t, dir, nil, logs...).report
		a := r.Answer
		if a == nil || a.Hypotheses == nil {
			continue
		}

		g := &r.Groups[slices.IndexFunc(r.Groups, func(g model.Group) bool { return g.Group == a.Group })]
		text := string(program.Run(t, dir, nil, append([]string{"timeline", "--group", a.Group}, logs...)...).Out)

		if e := answer.FindStall(a, g); e != nil && len(e.Followers) > 0 && e.Index != nil {
			if want := fmt.Sprintf("Entry %d ", *e.Index); !strings.Contains(text, want) {
				t.Errorf("%s: the timeline is not about %s\n%s", dir, want, text)
			}
		}

		for _, h := range a.Hypotheses {
			isEqual, isCounted := compareRow(h, readLinks(text), answer.NameMessages(g))
			if isCounted && !isEqual {
				t.Errorf("%s: the timeline lacks the counts of %s, %q\n%s", dir, h.ID, h.Counts, text)
			}
			if isCounted {
				compared++
			}
		}
	}

	if compared < 20 {
		t.Errorf("only %d rows were compared", compared)
	}
}
