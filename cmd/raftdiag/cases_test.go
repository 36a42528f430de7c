package main_test

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"sort"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	program "github.com/raftdiag/raftdiag/cmd/raftdiag"
	"github.com/raftdiag/raftdiag/internal/dev/agree"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

// A case is a txtar file: a comment that describes the scenario, the logs as the nodes
// printed them, perhaps "args" (what follows "analyze -o json"; by default all
// logs, in their order) and "stdin", and "want", one expectation a line:
//
//	exit 1                       the exit code; "exit 1 | 2" allows either
//	verdict fault                the verdict of the run; null if nothing was read
//	answer down disk-full        the state of the answer and its cause, which may be none; every case
//	                             has this line, or "answer none" if there is no answer
//	row H3 broken 0 of 2 MsgApp  the mark of a row of the answer, and a part of its counts
//	known wrong                  the expected answer is true, and raftdiag does not give it yet
//	groups __meta-0, orders-0    the names of all groups, in any order
//	input node1.log node 1       the node that wrote it; ? if unknown
//	input node1.log garbled 2    how many lines were garbled
//	input node1.log runs 2       how many incarnations it holds
//	input node1.log error TEXT   its error contains TEXT
//	cut no-leader                truncated logs may also confirm this: it is a
//	                             consequence of the failure point of the full logs
//	clocks untied                no line relates the logs' clocks, so shifting one may weaken the diagnosis
//	says TEXT                    the report contains TEXT somewhere, in any case
//	lacks TEXT                   the report does not contain TEXT
//	step TEXT                    the first step of the answer contains TEXT
//	blames 2 3                   the nodes of the answer's cause, or none
//	stderr TEXT                  stderr contains TEXT
//
//	in __meta-0                  selects the group for the following lines; by default the only one
//	group verdict degraded
//	episodes 1                   how many blocked or slowed a write (impact not none);
//	                             "episodes >= 1" and "episodes 0 | 1" too
//	confirmed no-delivery        confirmed over the whole log
//	not confirmed no-quorum      neither over the whole log nor in an episode;
//	                             "not confirmed any" covers every hypothesis
//	violation log-regressed 2    present, and these are its nodes, where given
//	no violation two-leaders     "no violation" alone: there is none
//	note old-term-entries        present
//	whole unknown no-broadcast   over the whole log; "whole ruled out ..." too
//	whole asks TEXT              an ask over the whole log, or what is missing, contains TEXT
//
//	episode 2                    selects one of those episodes; by default the first, or
//	                             the first of all if none affected a write
//	point no-delivery            the failure point; none if none is confirmed
//	gate heard
//	leader 2
//	term 1
//	index 1
//	impact blocked
//	open                         it lasts until the end; "ended": it does not
//	cause one-way-partition      the first cause
//	any cause node-down          some cause; "any cause node-down 3": with these nodes
//	no cause dead-voters
//	ruled out no-quorum
//	unknown no-response
//	suspects no-response         among the suspects
//	follower 3 at received       where this voter's lane stopped
//	follower 3 blocked           its status
//	asks TEXT                    an ask, something missing or the remedy contains TEXT, in any case
//	evidence node1.log: TEXT     something confirmed quotes a line of node1.log that contains TEXT
//
// "|" separates alternatives wherever one word is expected.
type diagnosis struct {
	exit   int
	stderr string
	report *model.Report
	raw    string
}

// analyze runs the command on args in dir.
func analyze(t testing.TB, dir string, stdin []byte, args ...string) diagnosis {
	t.Helper()
	a := program.Run(t, dir, stdin, append([]string{"analyze", "-o", "json"}, args...)...)
	d := diagnosis{exit: a.Code, stderr: string(a.Err), raw: string(a.Out)}
	if len(a.Out) > 0 {
		d.report = &model.Report{}
		if err := json.Unmarshal(a.Out, d.report); err != nil {
			t.Fatalf("report is not JSON: %v\n%s", err, clip(d.raw))
		}
		if err := agree.CheckExit(d.report); err != nil {
			t.Errorf("analyze %v: %v", args, err)
		}
	}
	return d
}

// wholes caches the diagnoses of unmodified cases by name.
var wholes sync.Map

// whole returns the cached diagnosis of the unmodified case.
func (c caseFile) whole(t testing.TB) diagnosis {
	t.Helper()
	once, _ := wholes.LoadOrStore(c.name, sync.OnceValue(func() diagnosis { return analyze(t, c.write(t), c.stdin, c.args...) }))
	return once.(func() diagnosis)()
}

func clip(s string) string {
	if len(s) > 2000 {
		return s[:2000] + "..."
	}
	return s
}

// A caseFile is a parsed case.
type caseFile struct {
	name  string
	story string
	files []txtar.File
	args  []string
	stdin []byte
	want  []string
}

func readCase(t testing.TB, path string) caseFile {
	t.Helper()
	ar, err := txtar.ParseFile(path)
	if err != nil {
		t.Fatal(err)
	}
	c := caseFile{name: strings.TrimSuffix(filepath.Base(path), ".txtar"), story: strings.TrimSpace(string(ar.Comment))}
	explicit := false
	for _, f := range ar.Files {
		switch f.Name {
		case "args":
			c.args, explicit = strings.Fields(string(f.Data)), true
		case "stdin":
			c.stdin = unescape(f.Data)
		case "want":
			for line := range strings.Lines(string(f.Data)) {
				line = strings.TrimSpace(line)
				if line != "" {
					c.want = append(c.want, line)
				}
			}
		default:
			f.Data = unescape(f.Data)
			c.files = append(c.files, f)
		}
	}
	if !explicit {
		for _, f := range c.files {
			c.args = append(c.args, f.Name)
		}
	}
	if !slices.ContainsFunc(c.want, func(line string) bool { return strings.HasPrefix(line, "answer ") }) {
		t.Fatalf(`%s: no expected answer (hint: add "answer STATE CAUSE" or "answer none" to want)`, path)
	}
	return c
}

// unescape expands <ESC>, <NUL>, <CR> and <BAD> (invalid UTF-8), so that cases stay readable text. <CUT> drops the rest of
// the file, including the final newline, to simulate truncation in mid-line.
func unescape(b []byte) []byte {
	b = bytes.ReplaceAll(b, []byte("<ESC>"), []byte{0x1b})
	b = bytes.ReplaceAll(b, []byte("<NUL>"), []byte{0})
	b = bytes.ReplaceAll(b, []byte("<CR>"), []byte{'\r'})
	b = bytes.ReplaceAll(b, []byte("<BAD>"), []byte{0xff, 0xfe})
	if i := bytes.Index(b, []byte("<CUT>")); i >= 0 {
		b = b[:i]
	}
	return b
}

func (c caseFile) write(t testing.TB) string {
	t.Helper()
	dir := t.TempDir()
	for _, f := range c.files {
		path := filepath.Join(dir, filepath.FromSlash(f.Name))
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, f.Data, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestCases(t *testing.T) {
	paths, err := filepath.Glob("testdata/cases/*.txtar")
	if err != nil || len(paths) == 0 {
		t.Fatalf("no cases: %v", err)
	}
	for _, path := range sweep.Every(10, paths) {
		c := readCase(t, path)
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			d := c.whole(t)
			if problems := check(c, d); len(problems) > 0 {
				t.Errorf("%s\n  %s\ngot: %s", c.story, strings.Join(problems, "\n  "), sketch(d))
			}
			checkClaims(t, d.report)
			checkScreen(t, d.report)
			checkPreconditions(t, d.report)
			// The order of the inputs must not matter.
			if len(c.args) > 1 && len(c.stdin) == 0 {
				back := slices.Clone(c.args)
				slices.Reverse(back)
				if b := analyze(t, c.write(t), nil, back...); sketch(b) != sketch(d) {
					t.Errorf("inputs in reverse order differ:\n%s\nbecame\n%s", sketch(d), sketch(b))
				}
			}
		})
	}
}

// TestCasesCut checks promise 6 on every case: removing a log, or its head or tail, confirms nothing new. RAFTDIAG_CUTS=n
// cuts each log at n positions (default 2).
func TestCasesCut(t *testing.T) {
	program.OnlyLong(t)
	places := 2
	if n, err := strconv.Atoi(os.Getenv("RAFTDIAG_CUTS")); err == nil {
		places = n
	}
	paths, err := filepath.Glob("testdata/cases/*.txtar")
	if err != nil || len(paths) == 0 {
		t.Fatalf("no cases: %v", err)
	}
	for _, path := range paths {
		c := readCase(t, path)
		if len(c.stdin) > 0 || slices.Contains(c.args, "--complete") { // it would treat a cut as the real end
			continue
		}
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			whole := c.whole(t)
			try := func(what string, files []txtar.File, args []string) {
				d := analyze(t, caseFile{files: files}.write(t), nil, args...)
				checkPreconditions(t, d.report)
				for name := range confirmedIn(d) {
					if point := name[strings.LastIndexByte(name, ' ')+1:]; !confirms(whole, name) && !slices.Contains(c.want, "cut "+point) {
						t.Errorf("%s creates %s; whole: %s; cut: %s", what, name, keys(confirmedIn(whole)), sketch(d))
					}
				}
			}
			for i, f := range c.files {
				lines := bytes.SplitAfter(f.Data, []byte("\n"))
				for k := 1; k <= places; k++ {
					at := k * len(lines) / (places + 1)
					cut := slices.Clone(c.files)
					cut[i].Data = bytes.Join(lines[:at], nil)
					try(fmt.Sprintf("%s cut after line %d", f.Name, at), cut, c.args)
					cut[i].Data = bytes.Join(lines[at:], nil)
					try(fmt.Sprintf("%s without its first %d lines", f.Name, at), cut, c.args)
				}
				if at := slices.IndexFunc(c.args, func(a string) bool { return a == f.Name || strings.HasSuffix(a, "="+f.Name) }); at >= 0 && len(c.args) > 1 {
					try("without "+f.Name, c.files, slices.Delete(slices.Clone(c.args), at, at+1))
				}
			}
		})
	}
}

var stamped = regexp.MustCompile(`\d{4}-\d\d-\d\dT(\d\d):\d\d:\d\d`)

// TestCasesLaws checks that a diagnosis is invariant under duplicate logs and lines (promise 3), a clock offset (promise 2)
// and compression (promise 5).
func TestCasesLaws(t *testing.T) {
	program.OnlyLong(t)
	paths, err := filepath.Glob("testdata/cases/*.txtar")
	if err != nil || len(paths) == 0 {
		t.Fatalf("no cases: %v", err)
	}
	for _, path := range paths {
		c := readCase(t, path)
		if len(c.stdin) > 0 || len(c.files) == 0 {
			continue
		}
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			whole := c.whole(t)
			same := func(what string, files []txtar.File, args []string, exact bool) {
				d := analyze(t, caseFile{files: files}.write(t), nil, args...)
				was, is := gist(whole), gist(d)
				if exact {
					was, is = sketch(whole), sketch(d)
				}
				if was != is {
					t.Errorf("%s:\n%s\nbecame\n%s", what, sketch(whole), sketch(d))
				}
			}
			// Server logs have no messages to pair. Unless an election relates two clocks, an offset of hours may weaken the
			// diagnosis, but must add nothing.
			weaker := func(what string, files []txtar.File) {
				was := confirmedIn(whole)
				for name := range confirmedIn(analyze(t, caseFile{files: files}.write(t), nil, c.args...)) {
					if point := name[strings.LastIndexByte(name, ' ')+1:]; !was[name] && !slices.Contains(c.want, "cut "+point) {
						t.Errorf("%s creates %s; whole: %s", what, name, sketch(whole))
					}
				}
			}
			k := len(c.files) - 1
			given := slices.Contains(c.args, c.files[k].Name)
			if given {
				twice := append(slices.Clone(c.files), txtar.File{Name: "copy/" + c.files[k].Name, Data: c.files[k].Data})
				same("the last log given twice", twice, append(slices.Clone(c.args), "copy/"+c.files[k].Name), false)
			}
			if !bytes.Contains(c.files[k].Data, []byte{0}) {
				packed := slices.Clone(c.files)
				var b bytes.Buffer
				z := gzip.NewWriter(&b)
				if _, err := z.Write(packed[k].Data); err != nil {
					t.Fatal(err)
				}
				if err := z.Close(); err != nil {
					t.Fatal(err)
				}
				packed[k].Data = b.Bytes()
				same("the last log compressed", packed, c.args, len(c.files[k].Data) > 0)
			}
			lines := bytes.SplitAfter(c.files[k].Data, []byte("\n"))
			all := slices.ContainsFunc(lines, func(l []byte) bool { return len(l) > 1 })
			for _, l := range lines {
				all = all && (len(l) == 0 || stamped.Match(l))
			}
			if all {
				double := slices.Clone(c.files)
				double[k].Data = nil
				for _, l := range lines {
					double[k].Data = append(append(double[k].Data, l...), l...)
				}
				same("each line of the last log twice", double, c.args, false)
			}
			if all && len(c.files) > 1 {
				ahead := slices.Clone(c.files)
				ahead[k].Data = stamped.ReplaceAllFunc(ahead[k].Data, func(m []byte) []byte { // five hours later, capped at 23
					m = slices.Clone(m)
					hour := int(m[11]-'0')*10 + int(m[12]-'0')
					copy(m[11:], fmt.Sprintf("%02d", min(hour+5, 23)))
					return m
				})
				if strings.HasPrefix(c.name, "symptoms-") || slices.Contains(c.want, "clocks untied") {
					weaker("the last log's clock five hours ahead", ahead)
				} else {
					same("the last log's clock five hours ahead", ahead, c.args, false)
				}
			}
		})
	}
}

// gist returns the part of a diagnosis that every law preserves: the verdicts and the confirmed findings.
func gist(d diagnosis) string {
	s := fmt.Sprintf("exit %d %v", d.exit, keys(confirmedIn(d)))
	if d.report != nil {
		for _, g := range d.report.Groups {
			s += fmt.Sprintf(" %s %s", g.Group, g.Verdict)
		}
	}
	return s
}

// confirms reports whether whole confirms name, given as "group point". Without logged messages, a missing log can make a
// finding less specific, so one row may represent similar groups, and no-quorum implies no-leader.
func confirms(whole diagnosis, name string) bool {
	was := confirmedIn(whole)
	if was[name] {
		return true
	}
	at := strings.LastIndexByte(name, ' ')
	group, point := name[:at], name[at+1:]
	return whole.report != nil && slices.ContainsFunc(whole.report.Groups, func(g model.Group) bool {
		return len(g.Ledgers.Pairs) == 0 && (g.Group == group || g.Alike > 1) && (was[g.Group+" "+point] || point == "no-leader" && was[g.Group+" no-quorum"])
	})
}

// confirmedIn collects what a report confirms: "group point" and "group !violation".
func confirmedIn(d diagnosis) map[string]bool {
	m := map[string]bool{}
	if d.report == nil {
		return m
	}
	for _, g := range d.report.Groups {
		for _, h := range g.Hypotheses {
			if h.Verdict == model.Confirmed {
				m[g.Group+" "+h.Name] = true
			}
		}
		for _, e := range g.Episodes {
			if e.FailurePoint != nil {
				m[g.Group+" "+*e.FailurePoint] = true
			}
		}
		for _, v := range g.Violations {
			m[g.Group+" !"+v.Name] = true
		}
	}
	return m
}

func keys(m map[string]bool) []string {
	list := []string{}
	for k := range m {
		list = append(list, k)
	}
	sort.Strings(list)
	return list
}

// sketch summarises the parts of a report that must not depend on the order of inputs.
func sketch(d diagnosis) string {
	var b strings.Builder
	fmt.Fprintf(&b, "exit %d", d.exit)
	if d.report == nil {
		return b.String() + ", no report; stderr: " + firstFrame(d.stderr)
	}
	fmt.Fprintf(&b, ", verdict %s", str(d.report.Verdict))
	groups := slices.Clone(d.report.Groups)
	slices.SortFunc(groups, func(x, y model.Group) int { return strings.Compare(x.Group, y.Group) })
	for _, g := range groups {
		fmt.Fprintf(&b, "\n  group %q %s", g.Group, g.Verdict)
		for _, v := range g.Violations {
			fmt.Fprintf(&b, "\n    violation %s %v", v.Name, v.Nodes)
		}
		for _, n := range g.Notes {
			fmt.Fprintf(&b, "\n    note %s", n.Name)
		}
		for _, e := range g.Episodes {
			fmt.Fprintf(&b, "\n    episode point %s, gate %s, leader %s, term %s, index %s, impact %s, open %t; causes", str(e.FailurePoint), str(e.Gate), str(e.Leader), str(e.Term), str(e.Index), e.Impact, e.EndAt == nil)
			for _, c := range e.Causes {
				fmt.Fprintf(&b, " %s%v", c.Name, c.Nodes)
			}
			b.WriteString("; suspects")
			for _, s := range e.Suspects {
				fmt.Fprintf(&b, " %s", s.Name)
			}
			b.WriteString("; followers")
			for _, f := range e.Followers {
				fmt.Fprintf(&b, " %s:%s/%s", f.Node, f.Gate, f.Status)
			}
		}
	}
	return b.String()
}

// firstFrame returns the first line of stderr and, for a panic, the first frame outside the standard library. It omits
// addresses, which differ between runs.
func firstFrame(stderr string) string {
	first, rest, _ := strings.Cut(stderr, "\n")
	for line := range strings.Lines(rest) {
		if strings.HasPrefix(strings.TrimSpace(line), "/") && !strings.Contains(line, "/go/src/") {
			place, _, _ := strings.Cut(strings.TrimSpace(line), " ")
			return first + " at " + place
		}
	}
	return first
}

func str[T any](p *T) string {
	if p == nil {
		return "none"
	}
	return fmt.Sprint(*p)
}
