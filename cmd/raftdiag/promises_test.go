package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"
	"github.com/santhosh-tekuri/jsonschema/v6"
	"pgregory.net/rapid"

	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

// These tests check the design's promises on the recorded incidents. Each is a law: random mutations of the logs must not
// change, or not worsen, the report. Each law tries a few mutations per fixture unless -rapid.checks is set.

// usesDefaultDraws is set if no rapid flag was given. Each law then tries a few draws, the same on every machine. Tests run
// in parallel, so the flags are set once.
var usesDefaultDraws bool

// maxDraws is the largest number of checks that a law asks for.
const maxDraws = 30

// setDraws sets the flags of the short run.
func setDraws() error {
	flag.Parse()
	seed, checks := flag.Lookup("rapid.seed"), flag.Lookup("rapid.checks")
	if checks.Value.String() != checks.DefValue {
		return nil
	}
	usesDefaultDraws = true
	if seed.Value.String() == seed.DefValue {
		if err := seed.Value.Set("20261125"); err != nil {
			return err
		}
	}
	return checks.Value.Set(strconv.Itoa(maxDraws))
}

// law tries a property checks times, unless -rapid.checks overrides that.
func law(t *testing.T, checks int, property func(t *rapid.T)) {
	t.Helper()
	if !usesDefaultDraws {
		rapid.Check(t, property)
		return
	}
	if checks > maxDraws {
		t.Fatalf("%d draws: more than %d", checks, maxDraws)
	}
	tried, broken := 0, false
	rapid.Check(t, func(t *rapid.T) {
		if tried == checks && !broken { // after a failure, keep going so that rapid can shrink it
			return
		}
		defer func() { broken = broken || t.Failed() }()
		property(t)
		tried++
	})
}

func checkLawOnFixtures(t *testing.T, checks int, property func(t *rapid.T, f fixture)) {
	for _, f := range sweep.Every(12, fixtures(t)) {
		t.Run(f.name, func(t *testing.T) {
			law(t, checks, func(t *rapid.T) { property(t, f) })
		})
	}
}

// A tester is a testing.T or a rapid.T.
type tester interface {
	Helper()
	Fatal(args ...any)
	Fatalf(format string, args ...any)
}

// withFiles writes files to a temporary directory, calls use, and removes them.
func withFiles(t tester, files []logFile, use func(inputs []string)) {
	t.Helper()
	dir, err := os.MkdirTemp("", "raftdiag-promise-")
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(dir)
	var inputs []string
	for _, f := range files {
		path := filepath.Join(dir, f.name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, f.data, 0o644); err != nil {
			t.Fatal(err)
		}
		inputs = append(inputs, path)
	}
	use(inputs)
}

// diagnosed returns the report on files.
func diagnosed(t tester, files []logFile) (r *model.Report) {
	t.Helper()
	withFiles(t, files, func(inputs []string) {
		var err error
		if r, err = analysis.Diagnose(context.Background(), analysis.Query{Inputs: inputs, Jobs: 1}); err != nil {
			t.Fatal(err)
		}
	})
	return r
}

// recorded caches results for the unmodified fixtures, which many laws compare against.
var recorded struct {
	sync.Mutex
	reports map[string]func() (*model.Report, error)
	events  map[string]func() string
}

// whole returns the report on the unmodified fixture. It is shared and must not be changed.
func (f fixture) whole(t tester) *model.Report {
	t.Helper()
	recorded.Lock()
	if recorded.reports == nil {
		recorded.reports = map[string]func() (*model.Report, error){}
	}
	once := recorded.reports[f.name]
	if once == nil {
		once = sync.OnceValues(func() (r *model.Report, err error) {
			withFiles(t, f.files, func(inputs []string) {
				r, err = analysis.Diagnose(context.Background(), analysis.Query{Inputs: inputs, Jobs: 1})
			})
			return r, err
		})
		recorded.reports[f.name] = once
	}
	recorded.Unlock()
	r, err := once()
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// eventText returns the events of the fixture's unmodified log k as text.
func (f fixture) eventText(t tester, k int) string {
	t.Helper()
	recorded.Lock()
	if recorded.events == nil {
		recorded.events = map[string]func() string{}
	}
	name := f.name + "/" + f.files[k].name
	once := recorded.events[name]
	if once == nil {
		once = sync.OnceValue(func() (text string) {
			withFiles(t, f.files[k:k+1], func(inputs []string) {
				m, _ := eventsOf(t, inputs, nil)
				text = eventText(m[f.files[k].name])
			})
			return text
		})
		recorded.events[name] = once
	}
	recorded.Unlock()
	return once()
}

// eventsOf returns the events of each source in line order, and the sources in the parser's order.
func eventsOf(t tester, inputs []string, stdin io.Reader) (events map[string][]model.Event, sources []string) {
	t.Helper()
	events = map[string][]model.Event{}
	orders := map[string]int{}
	r, err := parser.Read(context.Background(), inputs, parser.Options{
		Stdin: stdin, Workers: 1,
		Open: func(source string, order int) func(*model.Event) {
			source = filepath.Base(source)
			sources, orders[source] = append(sources, source), order
			return func(e *model.Event) {
				c := *e
				c.Text, c.Writer, c.Group = strings.Clone(c.Text), strings.Clone(c.Writer), strings.Clone(c.Group)
				if c.Config != nil {
					config := *c.Config
					c.Config = &config
				}
				events[source] = append(events[source], c)
			}
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := r.Close(); err != nil {
		t.Fatal(err)
	}
	slices.SortFunc(sources, func(a, b string) int { return orders[a] - orders[b] })
	return events, sources
}

// eventText formats events without their positions.
func eventText(list []model.Event) string {
	var b strings.Builder
	for _, e := range list {
		e.Pos = model.Position{}
		b.Write(e.AppendJSON(nil))
		b.WriteByte('\n')
	}
	return b.String()
}

func lines(data []byte) []string {
	list := strings.SplitAfter(string(data), "\n")
	if list[len(list)-1] == "" {
		list = list[:len(list)-1]
	}
	return list
}

var indented = regexp.MustCompile(`^\S+Z +[A-Z]+ [\w:]+: {2,}\S`)

// blocks cuts a log at headers: a header and the rows below it are one block.
func blocks(data []byte) (list []string) {
	for _, line := range lines(data) {
		if len(list) > 0 && indented.MatchString(line) {
			list[len(list)-1] += line
		} else {
			list = append(list, line)
		}
	}
	return list
}

// same fails if two report summaries differ.
func same(t tester, what string, was, is string) {
	t.Helper()
	if was != is {
		t.Fatalf("%s changes the report: %s\nbefore:\n%s\nafter:\n%s", what, firstDifference(was, is), was, is)
	}
}

func firstDifference(was, is string) string {
	a, b := strings.Split(was, "\n"), strings.Split(is, "\n")
	for i := range a {
		if i >= len(b) || a[i] != b[i] {
			return fmt.Sprintf("line %d", i+1)
		}
	}
	return "more lines"
}

// checkNothingNew fails if part confirms something that whole does not.
func checkNothingNew(t tester, what string, whole, part *model.Report) {
	t.Helper()
	was := everConfirmed(whole)
	for _, name := range sortedKeys(everConfirmed(part)) {
		if !was[name] {
			t.Fatalf("%s creates %s\nwhole: %s\npart: %s", what, name, gist(whole, findings), gist(part, findings))
		}
	}
}

// everConfirmed returns the confirmed hypotheses, the violations and the breaches of a report, with their groups.
func everConfirmed(r *model.Report) map[string]bool {
	m := map[string]bool{}
	for i := range r.Groups {
		g := &r.Groups[i]
		for name := range confirmedOf(g) {
			m[g.Group+" "+name] = true
		}
		for _, v := range g.Violations {
			m[g.Group+" violation "+v.Name] = true
		}
		for _, d := range g.Breaches() {
			m[g.Group+" breach "+d.Rule] = true
		}
	}
	return m
}

// Promise 1: any order of the inputs gives an identical report.
func TestPromiseOrder(t *testing.T) {
	checkLawOnFixtures(t, 2, func(t *rapid.T, f fixture) {
		withFiles(t, f.files, func(inputs []string) {
			was, is := whole(t, inputs), whole(t, rapid.Permutation(inputs).Draw(t, "order"))
			if was != is {
				t.Fatalf("the order of the inputs changes the report: %s", around(was, is))
			}
		})
	})
}

// whole returns the report on inputs as JSON, normalising the parts that follow the input order.
func whole(t tester, inputs []string) string {
	r, err := analysis.Diagnose(context.Background(), analysis.Query{Inputs: inputs})
	if err != nil {
		t.Fatal(err)
	}
	slices.SortFunc(r.Inputs, func(a, b model.Input) int { return strings.Compare(a.Source, b.Source) })
	slices.Sort(r.Notes)
	var b bytes.Buffer
	if err := report.JSON(&b, r); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// around shows the first difference between two texts.
func around(was, is string) string {
	a, b := strings.Split(was, "\n"), strings.Split(is, "\n")
	for i := range a {
		if i >= len(b) || a[i] != b[i] {
			from := max(0, i-8)
			return fmt.Sprintf("line %d\nbefore:\n%s\nafter:\n%s", i+1, strings.Join(a[from:min(len(a), i+4)], "\n"), strings.Join(b[min(len(b), from):min(len(b), i+4)], "\n"))
		}
	}
	return "more lines"
}

// Promise 1: logs interleaved block by block into one stream, with node prefixes, give the same findings.
func TestPromiseInterleaving(t *testing.T) {
	t.Parallel()
	checkLawOnFixtures(t, 2, func(t *rapid.T, f fixture) {
		var woven bytes.Buffer
		weave(t, f.files, func(k int, block string) {
			for _, line := range lines([]byte(block)) {
				fmt.Fprintf(&woven, "%s | %s", strings.TrimSuffix(f.files[k].name, ".log"), line)
			}
		})
		same(t, "weaving the logs into one stream", gist(f.whole(t), everything), gist(diagnosed(t, []logFile{{"all.log", woven.Bytes()}}), everything))
	})
}

// weave calls put with the blocks of all files in a drawn order that keeps the
// order of each file.
func weave(t *rapid.T, files []logFile, put func(k int, block string)) {
	var rest [][]string
	left := 0
	for _, f := range files {
		b := blocks(f.data)
		rest = append(rest, b)
		left += len(b)
	}
	longest := rapid.SampledFrom([]int{1, 3, 40}).Draw(t, "longest run")
	draw := rapid.SliceOfN(rapid.Uint32(), 16, 16).Draw(t, "order")
	seed := uint64(1)
	for i := 0; left > 0; i++ {
		seed = seed*6364136223846793005 + uint64(draw[i%len(draw)]) + 1
		k := int(seed >> 33 % uint64(len(files)))
		n := min(len(rest[k]), 1+int(seed>>20%uint64(longest)))
		for _, block := range rest[k][:n] {
			put(k, block)
		}
		rest[k], left = rest[k][n:], left-n
	}
}

var timestampPattern = regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d+Z`)

// Promise 2: a strictly monotonic change of one node's clock affects only timestamps and timingCauses.
func TestPromiseClocks(t *testing.T) {
	t.Parallel()
	checkLawOnFixtures(t, 2, func(t *rapid.T, f fixture) {
		k := rapid.IntRange(0, len(f.files)-1).Draw(t, "node")
		ahead := time.Duration(rapid.Int64Range(-int64(100*time.Hour), int64(100*time.Hour)).Draw(t, "ahead"))
		rate := rapid.Float64Range(0.7, 1.5).Draw(t, "rate")
		jitter := rapid.SampledFrom([]int64{0, 1000, int64(30 * time.Millisecond)}).Draw(t, "jitter")
		seed := rapid.Uint64().Draw(t, "seed")
		files := slices.Clone(f.files)
		files[k].data = distortClock(t, files[k].data, ahead, rate, jitter, seed)
		withFiles(t, f.files[k:k+1], func(before []string) {
			withFiles(t, files[k:k+1], func(after []string) {
				was, _ := eventsOf(t, before, nil)
				is, _ := eventsOf(t, after, nil)
				for _, m := range []map[string][]model.Event{was, is} {
					for _, list := range m {
						for i := range list {
							list[i].Time = 0
						}
					}
				}
				if a, b := eventText(was[files[k].name]), eventText(is[files[k].name]); a != b {
					t.Fatalf("a changed clock changes the events: %s", around(a, b))
				}
			})
		})
		same(t, "a changed clock of "+files[k].name, gist(withoutTimingCauses(f.whole(t)), untimed), gist(withoutTimingCauses(diagnosed(t, files)), untimed))
	})
}

// withoutTimingCauses drops the episodes that have no impact and only timingCauses, and any degraded verdict that depends on
// them alone.
func withoutTimingCauses(whole *model.Report) *model.Report {
	r := *whole
	r.Groups = slices.Clone(r.Groups)
	for i := range r.Groups {
		g := &r.Groups[i]
		had := len(g.Episodes)
		g.Episodes = slices.DeleteFunc(slices.Clone(g.Episodes), func(e model.Episode) bool {
			return e.Impact == model.NoImpact && len(e.Causes) > 0 && !slices.ContainsFunc(e.Causes, func(c model.Cause) bool { return !timingCauses[c.Name] })
		})
		if had > 0 && len(g.Episodes) == 0 && g.Verdict == model.Degraded {
			g.Verdict = model.Healthy
		}
	}
	if r.Verdict != nil {
		worst := model.Healthy
		for _, g := range r.Groups {
			if g.Verdict.Worse(worst) {
				worst = g.Verdict
			}
		}
		r.Verdict = &worst
	}
	return &r
}

// distortClock applies an offset, a rate and jitter to a log's timestamps, keeping them strictly increasing.
func distortClock(t tester, data []byte, ahead time.Duration, rate float64, jitter int64, seed uint64) []byte {
	old := map[int64]bool{}
	for _, s := range timestampPattern.FindAll(data, -1) {
		old[parseTimestamp(t, s).UnixNano()] = true
	}
	now := map[int64]int64{}
	last, first := int64(0), int64(0)
	for i, at := range slices.Sorted(maps.Keys(old)) {
		if i == 0 {
			first = at
		}
		seed = seed*6364136223846793005 + 1442695040888963407
		moved := first + int64(ahead) + int64(float64(at-first)*rate)
		if jitter > 0 {
			moved += int64(seed>>1) % jitter
		}
		moved = max(moved/1000*1000, last+1000) // the text voice prints microseconds
		now[at], last = moved, moved
	}
	return timestampPattern.ReplaceAllFunc(data, func(s []byte) []byte {
		return []byte(time.Unix(0, now[parseTimestamp(t, s).UnixNano()]).UTC().Format("2006-01-02T15:04:05.000000000Z"))
	})
}

// Promise 3: duplicate logs and duplicate lines change no verdict.
func TestPromiseRepetition(t *testing.T) {
	t.Parallel()
	checkLawOnFixtures(t, 3, func(t *rapid.T, f fixture) {
		files := slices.Clone(f.files)
		k := rapid.IntRange(0, len(files)-1).Draw(t, "node")
		how := rapid.SampledFrom([]string{"the log beside itself", "the log behind itself", "each line twice", "some lines twice", "a stretch twice", "a part beside the whole"}).Draw(t, "how")
		list := lines(files[k].data)
		if len(list) == 0 {
			return
		}
		from := rapid.IntRange(0, len(list)-1).Draw(t, "from")
		to := rapid.IntRange(from, len(list)).Draw(t, "to")
		switch how {
		case "the log beside itself":
			files = append(files, logFile{"copy/" + files[k].name, files[k].data})
		case "a part beside the whole":
			files = append(files, logFile{"copy/" + files[k].name, []byte(strings.Join(list[from:to], ""))})
		case "the log behind itself":
			files[k].data = slices.Concat(files[k].data, files[k].data)
		case "a stretch twice":
			files[k].data = []byte(strings.Join(slices.Concat(list[:to], list[from:]), ""))
		default:
			every := 1
			if how == "some lines twice" {
				every = rapid.IntRange(2, 50).Draw(t, "every")
			}
			var b strings.Builder
			for i, line := range list {
				b.WriteString(line)
				if i%every == 0 {
					b.WriteString(line)
				}
			}
			files[k].data = []byte(b.String())
		}
		same(t, how+", of "+files[k].name, gist(f.whole(t), verdicts), gist(diagnosed(t, files), verdicts))
	})
}

// Promise 4: the findings of several groups in the same logs are those of each
// group's lines alone. Two incidents, one renamed, are woven into the logs of
// the same three nodes.
func TestPromisePartition(t *testing.T) {
	OnlyLong(t)
	t.Parallel()
	all := fixtures(t)
	for _, text := range []bool{false, true} {
		var of []fixture
		for _, f := range all {
			if f.text() == text && len(f.expect.Groups) == 1 && len(f.files) == 3 {
				of = append(of, f)
			}
		}
		name := "events"
		if text {
			name = "text"
		}
		t.Run(name, func(t *testing.T) {
			law(t, 12, func(t *rapid.T) {
				a, b := rapid.SampledFrom(of).Draw(t, "one"), rapid.SampledFrom(of).Draw(t, "other")
				files := slices.Clone(a.files)
				for k := range files {
					files[k].data = merged(t, files[k].data, renamed(moved(t, b.files[k].data, start(t, a).Sub(start(t, b)))))
				}
				partition(t, fmt.Sprintf("%s beside %s", a.name, b.name), files, []string{"orders-0", "audit-7"})
			})
		})
	}
	for _, f := range all {
		if len(f.expect.Groups) > 1 {
			t.Run(f.name, func(t *testing.T) { partition(t, f.name, f.files, slices.Sorted(maps.Keys(f.expect.Groups))) })
		}
	}
}

// renamed renames the group of a recorded log to audit-7.
func renamed(data []byte) []byte {
	data = bytes.ReplaceAll(data, []byte("orders-0"), []byte("audit-7"))
	return bytes.ReplaceAll(data, []byte("topic=orders partition=0"), []byte("topic=audit partition=7"))
}

func parseTimestamp(t tester, text []byte) time.Time {
	at, err := time.Parse(time.RFC3339Nano, string(text))
	if err != nil {
		t.Fatal(err)
	}
	return at
}

// start returns the earliest timestamp in a fixture's logs.
func start(t tester, f fixture) (first time.Time) {
	for _, file := range f.files {
		if at := timestampPattern.Find(file.data); at != nil && (first.IsZero() || parseTimestamp(t, at).Before(first)) {
			first = parseTimestamp(t, at)
		}
	}
	return first
}

// moved shifts every timestamp.
func moved(t tester, data []byte, by time.Duration) []byte {
	return timestampPattern.ReplaceAllFunc(data, func(s []byte) []byte {
		return []byte(parseTimestamp(t, s).Add(by).Format("2006-01-02T15:04:05.000000000Z"))
	})
}

// merged puts two logs together by time, block by block.
func merged(t tester, a, b []byte) []byte {
	var out bytes.Buffer
	x, y := blocks(a), blocks(b)
	at := func(list []string) time.Time {
		for _, block := range list {
			if s := timestampPattern.FindString(block); s != "" {
				return parseTimestamp(t, []byte(s))
			}
		}
		return time.Time{}
	}
	for len(x) > 0 && len(y) > 0 {
		if at(y).Before(at(x)) {
			x, y = y, x
		}
		out.WriteString(x[0])
		x = x[1:]
	}
	out.WriteString(strings.Join(slices.Concat(x, y), ""))
	return out.Bytes()
}

func partition(t tester, what string, files []logFile, groups []string) {
	whole := diagnosed(t, files)
	for _, name := range groups {
		alone := slices.Clone(files)
		for k := range alone {
			alone[k].data = without(alone[k].data, slices.DeleteFunc(slices.Clone(groups), func(g string) bool { return g == name }))
		}
		was, is := groupIn(diagnosed(t, alone), name), groupIn(whole, name)
		if was == nil || is == nil {
			t.Fatalf("%s: the group %s is missing", what, name)
		}
		same(t, what+": "+name+" beside another group", groupGist(was, everything), groupGist(is, everything))
	}
}

// without blanks the lines that name one of the groups, and the rows below them.
func without(data []byte, groups []string) []byte {
	var b strings.Builder
	for _, block := range blocks(data) {
		gone := slices.ContainsFunc(groups, func(g string) bool {
			topic, partition, _ := strings.Cut(g, "-")
			head, _, _ := strings.Cut(block, "\n")
			return strings.Contains(head, g) || strings.Contains(head, "topic="+topic+" partition="+partition+" ")
		})
		if gone {
			b.WriteString(strings.Repeat("\n", strings.Count(block, "\n")))
		} else {
			b.WriteString(block)
		}
	}
	return []byte(b.String())
}

func groupIn(r *model.Report, name string) *model.Group {
	for i := range r.Groups {
		if r.Groups[i].Group == name {
			return &r.Groups[i]
		}
	}
	return nil
}

// A chunkedReader returns its data in reads of the given sizes.
type chunkedReader struct {
	data  []byte
	sizes []int
	n     int
}

func (d *chunkedReader) Read(p []byte) (int, error) {
	if len(d.data) == 0 {
		return 0, io.EOF
	}
	n := min(len(p), len(d.data), d.sizes[d.n%len(d.sizes)])
	d.n++
	copy(p, d.data[:n])
	d.data = d.data[n:]
	return n, nil
}

// Promise 5: the same bytes in reads of any size, compressed, or in rotated
// files are the same events, and rotated files give the same findings.
func TestPromiseChunks(t *testing.T) {
	OnlyLong(t)
	t.Parallel()
	checkLawOnFixtures(t, 2, func(t *rapid.T, f fixture) {
		k := rapid.IntRange(0, len(f.files)-1).Draw(t, "node")
		log := f.files[k]
		if len(log.data) == 0 {
			return
		}
		want := f.eventText(t, k)
		try := func(what string, files []logFile, stdin io.Reader) {
			withFiles(t, files, func(inputs []string) {
				if stdin != nil {
					inputs = []string{"-"}
				}
				m, sources := eventsOf(t, inputs, stdin)
				var got strings.Builder
				for _, source := range sources {
					got.WriteString(eventText(m[source]))
				}
				if got.String() != want {
					t.Fatalf("%s changes the events of %s: %s", what, log.name, around(want, got.String()))
				}
			})
		}
		sizes := rapid.SliceOfN(rapid.IntRange(1, 5000), 2, 5).Draw(t, "sizes")
		sizes = append(sizes, 3000) // single-byte reads alone would be slow
		try("reading from a pipe", nil, &chunkedReader{data: log.data, sizes: sizes})
		var packed bytes.Buffer
		z := gzip.NewWriter(&packed)
		_, err := z.Write(log.data)
		if err := errors.Join(err, z.Close()); err != nil {
			t.Fatal(err)
		}
		try("gzip", []logFile{{log.name + ".gz", packed.Bytes()}}, nil)
		try("gzip in a pipe", nil, &chunkedReader{data: packed.Bytes(), sizes: sizes})
		zs, err := zstd.NewWriter(nil)
		if err != nil {
			t.Fatal(err)
		}
		try("zstd", []logFile{{log.name, zs.EncodeAll(log.data, nil)}}, nil)

		list := blocks(log.data)
		cuts := rapid.SliceOfN(rapid.IntRange(0, len(list)), 1, 3).Draw(t, "cuts")
		slices.Sort(cuts)
		cuts = append(cuts, len(list))
		var rotated []logFile
		from := 0
		for i, to := range cuts {
			name := log.name
			if age := len(cuts) - 1 - i; age > 0 {
				name += "." + strconv.Itoa(age)
			}
			if part := strings.Join(list[from:to], ""); part != "" {
				rotated = append(rotated, logFile{name, []byte(part)})
			}
			from = to
		}
		if rapid.Bool().Draw(t, "newest first") {
			slices.Reverse(rotated)
		}
		try("rotation", rotated, nil)
		files := append(slices.Delete(slices.Clone(f.files), k, k+1), rotated...)
		same(t, "rotation of "+log.name, gist(f.whole(t), everything), gist(diagnosed(t, files), everything))
	})
}

// Promise 6: cutting the head or tail off a log, or taking logs away, creates no
// confirmed verdict.
func TestPromiseCutting(t *testing.T) {
	t.Parallel()
	checkLawOnFixtures(t, 4, func(t *rapid.T, f fixture) {
		whole := f.whole(t)
		files := slices.Clone(f.files)
		var what []string
		for k := range files {
			n := len(files[k].data)
			switch rapid.SampledFrom([]string{"whole", "whole", "head", "tail", "both", "none"}).Draw(t, files[k].name) {
			case "head":
				at := rapid.IntRange(0, n).Draw(t, "at")
				files[k].data = files[k].data[at:]
				what = append(what, fmt.Sprintf("%s without its first %d bytes", files[k].name, at))
			case "tail":
				at := rapid.IntRange(0, n).Draw(t, "at")
				files[k].data = files[k].data[:at]
				what = append(what, fmt.Sprintf("%s cut after %d bytes", files[k].name, at))
			case "both":
				from := rapid.IntRange(0, n).Draw(t, "from")
				to := rapid.IntRange(from, n).Draw(t, "to")
				files[k].data = files[k].data[from:to]
				what = append(what, fmt.Sprintf("%s from byte %d to %d", files[k].name, from, to))
			case "none":
				files[k].name = ""
				what = append(what, "without "+f.files[k].name)
			}
		}
		files = slices.DeleteFunc(files, func(f logFile) bool { return f.name == "" })
		if len(files) == 0 {
			return
		}
		checkNothingNew(t, strings.Join(what, ", "), whole, diagnosed(t, files))
	})
}

// Regression cases for cuts that once produced a false verdict.
func TestPromiseCuttingKept(t *testing.T) {
	for _, c := range []struct {
		fixture, file string
		to            int
	}{
		{"answers-not-sent-text", "node2.log", 42352}, // the last line is torn: the hand-over of a message of unknown type
	} {
		for _, f := range fixtures(t) {
			if f.name != c.fixture {
				continue
			}
			files := slices.Clone(f.files)
			k := slices.IndexFunc(files, func(file logFile) bool { return file.name == c.file })
			files[k].data = files[k].data[:c.to]
			checkNothingNew(t, fmt.Sprintf("%s of %s cut after %d bytes", c.file, c.fixture, c.to), f.whole(t), diagnosed(t, files))
		}
	}
}

// failures are logged only when something goes wrong, so their absence is not a gap in the log.
var failures = map[model.Kind]bool{
	model.SendFailed: true, model.StepFailed: true, model.ProposalDropped: true, model.ProposalTimedOut: true,
}

// Promise 6: logs that print no lines of one kind (a kind of event, with its
// type for messages) create no confirmed verdict, whether one node lacks them or
// all.
func TestPromiseSilence(t *testing.T) {
	OnlyLong(t)
	t.Parallel()
	for _, f := range fixtures(t) {
		t.Run(f.name, func(t *testing.T) {
			whole := f.whole(t)
			kinds := map[string]bool{}
			printed := make([]map[int64]map[string]bool, len(f.files)) // line, kinds
			withFiles(t, f.files, func(inputs []string) {
				m, _ := eventsOf(t, inputs, nil)
				for k, file := range f.files {
					printed[k] = map[int64]map[string]bool{}
					for _, e := range m[file.name] {
						if failures[e.Kind] {
							continue
						}
						kind := e.Kind.String()
						if e.Has(model.HasType) {
							kind += " " + e.Type.String()
						}
						if printed[k][e.Pos.Line] == nil {
							printed[k][e.Pos.Line] = map[string]bool{}
						}
						printed[k][e.Pos.Line][kind] = true
						kinds[kind] = true
					}
				}
			})
			silenced := func(t tester, kind string, only int) {
				files := slices.Clone(f.files)
				what := "that no node prints " + kind
				for k := range files {
					if only >= 0 && k != only {
						continue
					}
					var b strings.Builder
					for i, line := range lines(files[k].data) {
						if !printed[k][int64(i+1)][kind] {
							b.WriteString(line)
						}
					}
					files[k].data = []byte(b.String())
					if only >= 0 {
						what = "that " + files[k].name + " prints no " + kind
					}
				}
				checkNothingNew(t, what, whole, diagnosed(t, files))
			}
			for _, kind := range sortedKeys(kinds) {
				t.Run(strings.ReplaceAll(kind, " ", "-"), func(t *testing.T) { silenced(t, kind, -1) })
			}
			t.Run("one-node", func(t *testing.T) {
				law(t, 4, func(t *rapid.T) {
					silenced(t, rapid.SampledFrom(sortedKeys(kinds)).Draw(t, "kind"), rapid.IntRange(0, len(f.files)-1).Draw(t, "node"))
				})
			})
		})
	}
}

func schema(t tester, path string) *jsonschema.Schema {
	t.Helper()
	raw, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	doc, err := jsonschema.UnmarshalJSON(bytes.NewReader(raw))
	if err != nil {
		t.Fatal(err)
	}
	c := jsonschema.NewCompiler()
	c.AssertFormat()
	if err := c.AddResource("schema.json", doc); err != nil {
		t.Fatal(err)
	}
	s, err := c.Compile("schema.json")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func fits(t tester, s *jsonschema.Schema, raw []byte) {
	t.Helper()
	v, err := jsonschema.UnmarshalJSON(bytes.NewReader(raw))
	if err == nil {
		err = s.Validate(v)
	}
	if err != nil {
		t.Fatalf("%v\n%s", err, raw[:min(len(raw), 500)])
	}
}

// Promise 8: events and reports through JSON and back are equal and fit the
// published schemas; the canonical events of all logs, read as a log, give the
// same findings.
func TestPromiseRoundTrip(t *testing.T) {
	OnlyLong(t)
	eventSchema, reportSchema := schema(t, "../../docs/event.schema.json"), schema(t, "../../docs/report.schema.json")
	for _, f := range fixtures(t) {
		t.Run(f.name, func(t *testing.T) {
			withFiles(t, f.files, func(inputs []string) {
				m, _ := eventsOf(t, inputs, nil)
				for name, list := range m {
					for i, e := range list {
						e.Pos = model.Position{Source: name, Line: e.Pos.Line}
						raw := e.AppendJSON(nil)
						var back model.Event
						if err := json.Unmarshal(raw, &back); err != nil {
							t.Fatalf("%v in %s", err, raw)
						}
						// The writer belongs to the source and is not part of an event's JSON.
						back.Writer = e.Writer
						if back.Pos == (model.Position{}) {
							back.Pos = e.Pos
						}
						if !reflect.DeepEqual(e, back) {
							t.Fatalf("%s became %s", raw, back.AppendJSON(nil))
						}
						if i%7 == 0 {
							fits(t, eventSchema, raw)
						}
					}
				}
				r, err := analysis.Diagnose(context.Background(), analysis.Query{Inputs: inputs})
				if err != nil {
					t.Fatal(err)
				}
				var b bytes.Buffer
				if err := report.JSON(&b, r); err != nil {
					t.Fatal(err)
				}
				fits(t, reportSchema, b.Bytes())
				var back model.Report
				if err := json.Unmarshal(b.Bytes(), &back); err != nil {
					t.Fatal(err)
				}
				var again bytes.Buffer
				if err := report.JSON(&again, &back); err != nil {
					t.Fatal(err)
				}
				if again.String() != b.String() {
					t.Fatalf("the report changed on its way through JSON: %s", around(b.String(), again.String()))
				}

				canonical := slices.Clone(f.files)
				for k, input := range inputs {
					var out bytes.Buffer
					if code := run(context.Background(), []string{"events", "-q", input}, nil, &out, io.Discard); code != 0 && len(f.files[k].data) > 0 {
						t.Fatalf("raftdiag events %s: exit code %d", f.files[k].name, code)
					}
					canonical[k].data = out.Bytes()
				}
				same(t, "reading back the canonical events", gist(r, everything), gist(diagnosed(t, canonical), everything))
			})
		})
	}
}

// Promise 10: runs in which no write was lost confirm nothing and are never
// unsafe, from all logs or from some.
func TestPromiseQuiet(t *testing.T) {
	for _, f := range fixtures(t) {
		if !f.isHarmless() {
			continue
		}
		t.Run(f.name, func(t *testing.T) {
			for some := 1; some < 1<<len(f.files); some++ {
				var files []logFile
				for k, file := range f.files {
					if some&(1<<k) != 0 {
						files = append(files, file)
					}
				}
				r := diagnosed(t, files)
				if names := sortedKeys(everConfirmed(r)); len(names) > 0 || r.Verdict == nil || *r.Verdict == model.Unsafe || *r.Verdict == model.Fault {
					t.Errorf("%d of %d logs: confirmed %v\n%s", len(files), len(f.files), names, gist(r, everything))
				}
			}
		})
	}
}
