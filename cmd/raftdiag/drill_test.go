package main_test

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"sort"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/raftdiag/raftdiag"
	program "github.com/raftdiag/raftdiag/cmd/raftdiag"
	"github.com/raftdiag/raftdiag/internal/drill"
)

// A grade is what became of one drill.
type grade int

const (
	right   grade = iota
	cause         // the right point under a wrong name of its cause
	unknown       // undecided, or a fault that was not seen
	missed        // called healthy
	wrong         // something confirmed that is not so
)

var gradeNames = []string{"right", "cause", "unknown", "missed", "wrong"}

// TestDrills grades the command on logs of staged faults. A wrong confirmed
// verdict fails. RAFTDIAG_DRILLS=first-last sets the seeds (by default 1, in one style), RAFTDIAG_DRILL=name one fault, RAFTDIAG_STYLE=text, odd or
// events one style, RAFTDIAG_KEEP=dir keeps the logs of what went wrong.
func TestDrills(t *testing.T) {
	t.Parallel()
	first, last := seeds(t)
	for _, style := range []drill.Style{drill.Text, drill.Odd, drill.Events} {
		if only := os.Getenv("RAFTDIAG_STYLE"); only == "" || only == style.String() {
			t.Run(style.String(), func(t *testing.T) { drills(t, style, first, last) })
		}
	}
}

func drills(t *testing.T, style drill.Style, first, last uint64) {
	type job struct {
		fault drill.Fault
		seed  uint64
	}
	var mu sync.Mutex
	table := map[string]*[5]int{}
	one := map[string]*[5]int{} // graded without a log, or a part of one
	wanted := func(f drill.Fault) bool {
		only := os.Getenv("RAFTDIAG_DRILL")
		return only == "" || only == f.Name
	}
	for _, f := range drill.Faults() {
		if wanted(f) {
			table[f.Name], one[f.Name] = &[5]int{}, &[5]int{}
		}
	}
	jobs := make(chan job)
	var wait sync.WaitGroup
	for range runtime.NumCPU() {
		wait.Go(func() {
			for j := range jobs {
				files, expected := j.fault.RunAs(style, j.seed)
				j.fault = expected
				d, g, why := grades(t, j.fault, files, files[0].Blind)
				mu.Lock()
				table[j.fault.Name][g]++
				mu.Unlock()
				tell(t, j.fault, j.seed, "", files, d, g, why)
				if len(files) < 2 {
					continue
				}
				k := int(j.seed) % len(files)
				parts := map[string][]drill.File{
					" with " + files[k].Name + " alone":           files[k : k+1],
					" without " + files[k].Name:                   slices.Delete(slices.Clone(files), k, k+1),
					" with the tail of " + files[k].Name + " cut": cut(files, k, 0, 3+int(j.seed)%6),
					" with the head of " + files[k].Name + " cut": cut(files, k, 1+int(j.seed)%6, 10),
				}
				for i, what := range slices.Sorted(maps.Keys(parts)) {
					if os.Getenv("RAFTDIAG_DRILLS") == "" && i%2 != int(j.seed)%2 {
						continue
					}
					some := parts[what]
					d, g, why = grades(t, j.fault, some, true)
					mu.Lock()
					one[j.fault.Name][g]++
					mu.Unlock()
					tell(t, j.fault, j.seed, what, some, d, g, why)
				}
			}
		})
	}
	for i, f := range drill.Faults() {
		if !wanted(f) {
			continue
		}
		for seed := first; seed <= last; seed++ {
			if turn(style, i, seed) {
				jobs <- job{f, seed}
			}
		}
	}
	close(jobs)
	wait.Wait()
	var b strings.Builder
	fmt.Fprintf(&b, "\n%-20s %s   part of the logs: %s", "fault", strings.Join(gradeNames, " "), strings.Join(gradeNames, " "))
	row := func(name string, x, y [5]int) {
		fmt.Fprintf(&b, "\n%-20s %5d %5d %7d %6d %5d                  %5d %5d %7d %6d %5d", name, x[0], x[1], x[2], x[3], x[4], y[0], y[1], y[2], y[3], y[4])
	}
	var sum, sumOne [5]int
	for _, f := range drill.Faults() {
		if table[f.Name] == nil {
			continue
		}
		row(f.Name, *table[f.Name], *one[f.Name])
		for i := range sum {
			if slices.Contains(pendingDrills, f.Name) {
				continue
			}
			sum[i] += table[f.Name][i]
			sumOne[i] += one[f.Name][i]
		}
	}
	row("all", sum, sumOne)
	t.Log(b.String())
	if n := sum[right] + sum[cause] + sum[unknown] + sum[missed] + sum[wrong]; n >= 100 && (sum[right]+sum[cause])*10 < n*9 {
		t.Errorf("the point is right in %d of %d drills: below nine of ten", sum[right]+sum[cause], n)
	}
}

// turn reports whether a drill is one of those that run by default: of a fault
// and a seed one style only.
func turn(style drill.Style, fault int, seed uint64) bool {
	return os.Getenv("RAFTDIAG_DRILLS")+os.Getenv("RAFTDIAG_STYLE") != "" || (uint64(fault)+seed)%3 == uint64(style)
}

func seeds(t *testing.T) (first, last uint64) {
	first, last = 1, 1
	if s := os.Getenv("RAFTDIAG_DRILLS"); s != "" {
		if _, err := fmt.Sscanf(s, "%d-%d", &first, &last); err != nil {
			t.Fatalf("RAFTDIAG_DRILLS: %v (hint: 1-100)", err)
		}
	}
	return first, last
}

// What a line says, for taking all lines of one kind away: the direction and
// type of a message, or the kind of another line.
var lineKinds = []*regexp.Regexp{
	regexp.MustCompile(`\b(Received)\b.* type=(\w+)`),
	regexp.MustCompile(`\b(Message|Msg\[|Persisted)\b?.*\btype=(\w+)`),
	regexp.MustCompile(`kind"?(?:=|: ?)"?(sent|received|handed_over|send_failed)\b.*[" ]type"?(?:=|: ?)"?(\w+)`),
	regexp.MustCompile(`[" ]type"?(?:=|: ?)"?(\w+).*kind"?(?:=|: ?)"?(sent|received|handed_over|send_failed)\b`),
	regexp.MustCompile(`kind"?(?:=|: ?)"?(\w+)`),
	regexp.MustCompile(`(HAS_READY|EXTRACTING|  Peer|Raft log for|Committed|Sending|Failed|Propos)`),
}

func lineKind(line []byte) string {
	for _, re := range lineKinds {
		if m := re.FindSubmatch(line); m != nil {
			return string(bytes.Join(m[1:], []byte(" ")))
		}
	}
	return ""
}

// TestDrillsThinned holds promise 6 where lines are missing in the middle:
// all lines of one kind of one node's log, or some of all lines. That must
// hardly ever confirm what is not so: at most once in a hundred.
func TestDrillsThinned(t *testing.T) {
	program.OnlyLong(t)
	t.Parallel()
	first, last := seeds(t)
	for _, style := range []drill.Style{drill.Text, drill.Odd, drill.Events} {
		if only := os.Getenv("RAFTDIAG_STYLE"); only != "" && only != style.String() {
			continue
		}
		t.Run(style.String(), func(t *testing.T) {
			t.Parallel()
			var b strings.Builder
			var n, bad [2]int
			for i, f := range drill.Faults() {
				if only := os.Getenv("RAFTDIAG_DRILL"); only != "" && only != f.Name || only == "" && slices.Contains(pendingDrills, f.Name) {
					continue
				}
				var fn, fbad [2]int
				for seed := first; seed <= last; seed++ {
					if !turn(style, i, seed) {
						continue
					}
					files, f := f.RunAs(style, seed)
					// What is wrong on the whole logs too is not so because lines are missing.
					alone := sync.OnceValue(func() bool { _, g, _ := grades(t, f, files, true); return g != wrong })
					rng := rand.New(rand.NewPCG(seed, uint64(len(f.Name))))
					k := rng.IntN(len(files))
					kinds := map[string]bool{}
					for _, line := range bytes.Split(files[k].Data, []byte("\n")) {
						if kind := lineKind(line); kind != "" {
							kinds[kind] = true
						}
					}
					list := keys(kinds)
					rng.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
					for i, kind := range list[:min(len(list), 2)] {
						some := slices.Clone(files)
						some[k].Data = thin(files[k].Data, func(line []byte) bool { return lineKind(line) != kind })
						d, g, why := grades(t, f, some, true)
						fn[0]++
						if g == wrong && alone() {
							fbad[0]++
							t.Logf("%s %d without %q of %s: %s\n%s", f.Name, seed, kind, files[k].Name, why, sketch(d))
							keep(t, f, seed, " without kind "+strconv.Itoa(i), some)
						}
					}
					share := 5 + rng.IntN(16)
					some := slices.Clone(files)
					for i := range some {
						some[i].Data = thin(some[i].Data, func([]byte) bool { return rng.IntN(100) >= share })
					}
					d, g, why := grades(t, f, some, true)
					fn[1]++
					if g == wrong && alone() {
						fbad[1]++
						t.Logf("%s %d with %d%% of the lines missing: %s\n%s", f.Name, seed, share, why, sketch(d))
						keep(t, f, seed, " thinned", some)
					}
				}
				for i := range n {
					n[i] += fn[i]
					bad[i] += fbad[i]
				}
				if fbad != [2]int{} {
					fmt.Fprintf(&b, "\n%-28s %4d of %4d  %4d of %4d", f.Name, fbad[0], fn[0], fbad[1], fn[1])
				}
			}
			t.Logf("wrong confirmed:             without a kind  with lines missing%s\n%-28s %4d of %4d  %4d of %4d", b.String(), "all", bad[0], n[0], bad[1], n[1])
			for i, what := range []string{"without a kind of lines", "with lines missing"} {
				if n[i] >= 500 && bad[i]*100 > n[i] && (i == 0 || style != drill.Events) { // one applied line that is missing is taken for a stall
					t.Errorf("%d of %d drills confirm what is not so %s", bad[i], n[i], what)
				}
			}
		})
	}
}

// thin keeps the lines that stay says.
func thin(data []byte, stays func(line []byte) bool) []byte {
	var out []byte
	for _, line := range bytes.SplitAfter(data, []byte("\n")) {
		if stays(line) {
			out = append(out, line...)
		}
	}
	return out
}

// Two groups share their nodes and logs: a fault in one, something harmless in
// the other. Each is diagnosed as if it were alone (promise 4).
func TestDrillPairs(t *testing.T) {
	first, last := seeds(t)
	byName := map[string]drill.Fault{}
	for _, f := range drill.Faults() {
		byName[f.Name] = f
	}
	for seed := first; seed <= last; seed++ {
		for i, name := range []string{"appends-lost", "answers-lost", "mute", "swallowed", "rejected", "stale-answers", "commit-frozen", "apply-blocked", "mixed-3", "mixed-3-heard"} {
			calm := []string{"healthy", "follower-cut-off", "reordered", "lossy", "transfer"}[(int(seed)+i)%5]
			f, g := byName[name], byName[calm]
			files, groups := drill.RunPair(f, g, seed)
			d := analyze(t, stow(t, files), nil, names(files)...)
			if d.report == nil || len(d.report.Groups) != 2 {
				t.Errorf("%s beside %s, seed %d: %s", name, calm, seed, sketch(d))
				continue
			}
			for k, fault := range []drill.Fault{f, g} {
				one := diagnosis{exit: d.exit, report: &raftdiag.Report{}}
				for _, group := range d.report.Groups {
					if group.Group == groups[k] {
						one.report.Verdict, one.report.Groups = &group.Verdict, []raftdiag.Group{group}
					}
				}
				if graded, why := judged(fault, one, false); graded == wrong {
					t.Errorf("%s beside %s, seed %d: %s: %s\n%s", name, calm, seed, fault.Name, why, sketch(d))
				} else if graded != right {
					t.Logf("%s beside %s, seed %d: %s: %s %s", name, calm, seed, fault.Name, gradeNames[graded], why)
				}
			}
		}
	}
}

// pendingDrills are faults and oddities that the product does not read right
// yet: what is wrong there is logged and does not fail the test.
var pendingDrills []string

func tell(t *testing.T, f drill.Fault, seed uint64, what string, files []drill.File, d diagnosis, g grade, why string) {
	if g == wrong && slices.Contains(pendingDrills, f.Name) {
		t.Logf("pending: %s %d%s: %s\n%s", f.Name, seed, what, why, sketch(d))
	} else if g == wrong {
		t.Errorf("%s %d%s: %s\n%s", f.Name, seed, what, why, sketch(d))
	} else if testing.Verbose() && g != right && what == "" {
		t.Logf("%s %d%s: %s: %s\n%s", f.Name, seed, what, gradeNames[g], why, sketch(d))
	}
	if g != right {
		keep(t, f, seed, what, files)
	}
}

// keep writes the logs of a drill where RAFTDIAG_KEEP says.
func keep(t *testing.T, f drill.Fault, seed uint64, what string, files []drill.File) {
	if dir := os.Getenv("RAFTDIAG_KEEP"); dir != "" {
		for _, file := range files {
			path := filepath.Join(dir, f.Name+"-"+strconv.FormatUint(seed, 10)+strings.ReplaceAll(strings.ReplaceAll(what, " ", "_"), "/", "-"), filepath.FromSlash(file.Name))
			if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(path, file.Data, 0o644); err != nil {
				t.Fatal(err)
			}
		}
	}
}

// grades runs the command on files. With part, they are not all logs that there
// are, or nothing says who wrote a line: then a fault may stay undecided.
func grades(t *testing.T, f drill.Fault, files []drill.File, part bool) (diagnosis, grade, string) {
	d := analyze(t, stow(t, files), nil, names(files)...)
	g, why := judged(f, d, part)
	return d, g, why
}

// cut keeps the tenths from a to b of one file's lines.
func cut(files []drill.File, k, a, b int) []drill.File {
	files = slices.Clone(files)
	lines := bytes.SplitAfter(files[k].Data, []byte("\n"))
	files[k].Data = bytes.Join(lines[len(lines)*a/10:len(lines)*b/10], nil)
	return files
}

// stow writes files to a directory of their own.
func stow(t *testing.T, files []drill.File) string {
	dir := t.TempDir()
	for _, file := range files {
		path := filepath.Join(dir, filepath.FromSlash(file.Name))
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, file.Data, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func names(files []drill.File) (list []string) {
	for _, file := range files {
		list = append(list, file.Name)
	}
	return list
}

// judged holds a diagnosis against what is expected of the fault.
func judged(f drill.Fault, d diagnosis, part bool) (grade, string) {
	if d.report == nil || d.report.Verdict == nil {
		return wrong, "no verdict"
	}
	verdict := string(*d.report.Verdict)
	may := slices.Concat(f.Points, f.Also)
	gates := map[string]bool{}
	named, must := false, f.Must == ""
	why := "no confirmed point"
	causesRight := len(f.Causes) == 0
	open := ""
	for _, g := range d.report.Groups {
		for _, e := range costly(&g) {
			if f.Heals && !part && e.EndAt == nil {
				open = "an episode is open that ended"
			}
		}
		for _, v := range g.Violations {
			must = must || v.Name == f.Must
			if !slices.Contains(f.Violations, v.Name) {
				return wrong, "violation " + v.Name
			}
		}
		for name := range confirmedIn(diagnosis{report: &raftdiag.Report{Groups: []raftdiag.Group{g}}}) {
			name = strings.TrimPrefix(name, g.Group+" ")
			if !strings.HasPrefix(name, "!") && !slices.Contains(may, name) {
				return wrong, "confirmed " + name
			}
		}
		for _, e := range g.Episodes {
			if e.FailurePoint == nil || !slices.Contains(f.Points, *e.FailurePoint) {
				continue
			}
			gates[str(e.Gate)] = true
			if !named {
				named = true
				if len(e.Causes) > 0 && slices.Contains(f.Causes, e.Causes[0].Name) {
					causesRight = true
				} else {
					why = fmt.Sprintf("cause %s", causeNames(e.Causes))
				}
			}
		}
		for _, h := range g.Hypotheses { // a fault without a stuck entry
			if !named && h.Verdict == raftdiag.Confirmed && slices.Contains(f.Points, h.Name) && len(g.Episodes) == 0 {
				named, causesRight = true, true
			}
		}
	}
	if f.Gate != "" && named && *d.report.Verdict == raftdiag.Fault && !gates[f.Gate] {
		return wrong, fmt.Sprintf("gate %v instead of %s", keys(gates), f.Gate)
	}
	switch {
	case verdict == "unsafe" && !slices.Contains(f.Verdicts, verdict):
		return wrong, "unsafe"
	case len(f.Points) == 0 && f.Must == "":
		if slices.Contains(f.Verdicts, verdict) || part && verdict == "undecided" {
			return right, ""
		}
		if verdict == "fault" {
			return wrong, "fault"
		}
		return unknown, verdict
	case named && must && causesRight && open != "":
		return cause, open
	case named && must && causesRight:
		return right, ""
	case f.Must != "" && must:
		return right, ""
	case named && must:
		return cause, why
	case verdict == "undecided" && (f.Unknown || part):
		return right, ""
	case verdict == "undecided" || verdict == "fault":
		return unknown, why
	case part || f.Unknown && slices.Contains(f.Verdicts, verdict):
		return right, ""
	}
	return missed, verdict
}

func causeNames(list []raftdiag.Cause) string {
	var names []string
	for _, c := range list {
		names = append(names, c.Name)
	}
	sort.Strings(names)
	return strings.Join(names, " ")
}
