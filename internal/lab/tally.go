package lab

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
)

// A Tally aggregates the marks of many runs.
type Tally struct {
	Marks []*Scorecard `json:"marks"`
	Runs  int          `json:"runs"` // plans that were run
	// By case, NoImpact counts the runs whose fault had no impact, and Faults all runs with a fault.
	NoImpact map[string]int `json:"moot"`
	Faults   map[string]int `json:"faults"`
}

// Add records the marks of one run.
func (t *Tally) Add(r *Run, marks []*Scorecard) {
	if t.NoImpact == nil {
		t.NoImpact, t.Faults = map[string]int{}, map[string]int{}
	}

	t.Runs++
	if !Harmless(r.Case) {
		t.Faults[r.Case.Name]++
		if r.Impact == NoImpact {
			t.NoImpact[r.Case.Name]++
		}
	}
	t.Marks = append(t.Marks, marks...)
}

// Sort orders the marks, so that the output does not depend on scheduling.
func (t *Tally) Sort() {
	slices.SortFunc(t.Marks, func(a, b *Scorecard) int {
		return cmp.Or(cmp.Compare(a.Tool, b.Tool), cmp.Compare(a.Damage, b.Damage), cmp.Compare(a.Case, b.Case), cmp.Compare(a.Seed, b.Seed))
	})
}

// A score counts a set of marks by Grade.
type score struct {
	N       int `json:"n"`
	Right   int `json:"right"`
	Near    int `json:"near"`
	Unknown int `json:"unknown"`
	Missed  int `json:"missed"`
	Wrong   int `json:"wrong"`
	Rank3   int `json:"rank3"`  // the right point confirmed, or among the first three suspects
	Cause3  int `json:"cause3"` // a right cause among the first three
	Alike3  int `json:"alike3"` // like Cause3, but also accepts indistinguishable causes
	Asks    int `json:"asks"`   // unknown diagnoses that ask for more evidence
}

func (s *score) add(m *Scorecard) {
	s.N++
	switch m.Grade {
	case Right:
		s.Right++
	case Near:
		s.Near++
	case Unknown:
		s.Unknown++
		if m.Ask {
			s.Asks++
		}
	case Missed:
		s.Missed++
	case Wrong:
		s.Wrong++
	}

	if m.Rank > 0 || m.Grade == Right || m.Grade == Near {
		s.Rank3++
	}
	if m.CauseOK {
		s.Cause3++
	}
	if m.AlikeOK {
		s.Alike3++
	}
}

// Small summarises the undamaged runs as five counts: runs with an impact, correct failure points and false findings among
// them, healthy runs, and false alarms among those.
func (t *Tally) Small() [5]int {
	s, c := t.scoreByImpact(func(m *Scorecard) bool { return m.isUnder("none") })
	return [5]int{s.N, s.Point(), s.Wrong, c.N, c.Wrong}
}

// Point returns the number of marks with the correct failure point.
func (s *score) Point() int { return s.Right + s.Near }

// score sums the marks that are wanted.
func (t *Tally) score(want func(m *Scorecard) bool) *score {
	s := &score{}
	for _, m := range t.Marks {
		if want(m) {
			s.add(m)
		}
	}
	return s
}

// scoreByImpact scores the wanted marks separately for runs with an impact and healthy runs.
func (t *Tally) scoreByImpact(want func(m *Scorecard) bool) (impacted, healthy *score) {
	impacted = t.score(func(m *Scorecard) bool { return want(m) && hasImpact(m) })
	return impacted, t.score(func(m *Scorecard) bool { return want(m) && m.ExpectHealthy })
}

// isUnder reports whether m grades raftdiag on a development run under the named damage.
func (m *Scorecard) isUnder(damage string) bool {
	return m.Tool == "raftdiag" && m.Damage == damage && isDevelopment(m)
}

// isDevelopment reports whether neither the mark's case nor its seed is held out.
func isDevelopment(m *Scorecard) bool { return !HeldOut(m.Case) && m.Seed < HeldOutSeeds }

// count increments n if ok is set.
func count(n *int, ok bool) {
	if ok {
		*n++
	}
}

func share(n, of int) string {
	if of == 0 {
		return "-"
	}
	return fmt.Sprintf("%.1f %%", 100*float64(n)/float64(of))
}

// A Table is a part of a report.
type Table struct {
	Title string
	Note  string
	Head  []string
	Rows  [][]string
}

func (t *Table) row(cells ...any) {
	row := make([]string, len(cells))
	for i, c := range cells {
		row[i] = fmt.Sprint(c)
	}
	t.Rows = append(t.Rows, row)
}

// keys returns the sorted, distinct values of one attribute of the marks.
func (t *Tally) keys(of func(m *Scorecard) string) []string {
	set := map[string]bool{}
	for _, m := range t.Marks {
		set[of(m)] = true
	}
	return slices.Sorted(maps.Keys(set))
}

func (t *Tally) damages() []string {
	var list []string
	have := t.keys(func(m *Scorecard) string { return m.Damage })
	for _, d := range Damages() {
		if slices.Contains(have, d.Name) {
			list = append(list, d.Name)
		}
	}
	return list
}

// Tables returns the non-empty tables of the accuracy report.
func (t *Tally) Tables() []Table {
	t.Sort()
	var list []Table
	list = append(list, t.tools(), t.falseAlarms(), t.heldOut(), t.byDamage(), t.curve(), t.oneLog(), t.library(), t.ownStyles(),
		t.voices(), t.hiddenFaults(), t.points(), t.confusion(), t.messages(), t.evidence(), t.calibration(), t.byCase(), t.withoutImpact())
	return slices.DeleteFunc(list, func(x Table) bool { return len(x.Rows) == 0 })
}

func hasImpact(m *Scorecard) bool { return !m.ExpectHealthy }

func (t *Tally) tools() Table {
	x := Table{Title: "Undamaged logs of all nodes",
		Note: "Left: runs whose fault had an impact. Right: false alarms (a fault or violation reported, " +
			"or anything confirmed) per 1,000 runs that are healthy, harmless or without impact. " +
			"\"Cause in top 3\" accepts causes that no log can distinguish (raftdiag explain limits); \"exact cause\" does not.",
		Head: []string{"", "runs", "point correct", "among decided", "point in top 3", "cause in top 3", "exact cause",
			"unknown", "missed", "false findings", "healthy runs", "alarms per 1,000"}}

	tools := []string{"raftdiag"}
	for _, b := range Baselines() {
		tools = append(tools, b.Name)
	}

	for _, tool := range tools {
		s, c := t.scoreByImpact(func(m *Scorecard) bool { return m.Tool == tool && m.Damage == "none" && isDevelopment(m) })
		if s.N+c.N == 0 {
			continue
		}
		x.row(tool, s.N, share(s.Point(), s.N), share(s.Point(), s.N-s.Unknown), share(s.Rank3, s.N), share(s.Alike3, s.N),
			share(s.Cause3, s.N), share(s.Unknown, s.N), share(s.Missed, s.N), s.Wrong, c.N, perThousand(c.Wrong, c.N))
	}
	return x
}

// falseAlarms summarises the runs that should be diagnosed as healthy.
func (t *Tally) falseAlarms() Table {
	x := Table{Title: "Healthy and harmless runs",
		Note: "Runs that should raise no alarm, and the number in which a fault or violation was reported, or anything confirmed.",
		Head: []string{"", "undamaged", "false alarms", "undecided", "damaged", "false alarms", "per 1,000"}}
	harmless := map[string]bool{}
	for _, c := range Cases() {
		harmless[c.Name] = Harmless(c)
	}

	isHealthyRun := func(m *Scorecard) bool { return m.Tool == "raftdiag" && m.ExpectHealthy && isDevelopment(m) }
	row := func(name string, of func(m *Scorecard) bool) {
		whole := t.score(func(m *Scorecard) bool { return isHealthyRun(m) && of(m) && m.Damage == "none" })
		part := t.score(func(m *Scorecard) bool { return isHealthyRun(m) && of(m) && m.Damage != "none" })
		if whole.N+part.N > 0 {
			x.row(name, whole.N, whole.Wrong, whole.Unknown, part.N, part.Wrong, perThousand(part.Wrong, part.N))
		}
	}

	row("healthy", func(m *Scorecard) bool { return m.Case == "healthy" })
	row("harmless look-alikes", func(m *Scorecard) bool { return m.Case != "healthy" && harmless[m.Case] })
	row("faults without impact", func(m *Scorecard) bool { return !harmless[m.Case] })
	row("all", func(*Scorecard) bool { return true })
	return x
}

func perThousand(n, of int) string {
	if of == 0 {
		return "-"
	}
	return fmt.Sprintf("%.1f", 1000*float64(n)/float64(of))
}

func (t *Tally) heldOut() Table {
	x := Table{Title: "Held out", Note: "Cases and seeds that were not looked at during development.",
		Head: []string{"", "runs", "point correct", "cause in top 3", "exact cause", "unknown", "missed", "false findings"}}
	add := func(name string, want func(m *Scorecard) bool) {
		s := t.score(func(m *Scorecard) bool { return m.Tool == "raftdiag" && m.Damage == "none" && want(m) })
		if s.N > 0 {
			x.row(name, s.N, share(s.Point(), s.N), share(s.Alike3, s.N), share(s.Cause3, s.N), share(s.Unknown, s.N), share(s.Missed, s.N), s.Wrong)
		}
	}

	for _, name := range t.keys(func(m *Scorecard) string { return m.Case }) {
		if HeldOut(name) {
			add(name, func(m *Scorecard) bool { return m.Case == name && hasImpact(m) })
		}
	}

	add("seeds, with impact", func(m *Scorecard) bool { return m.Seed >= HeldOutSeeds && !HeldOut(m.Case) && hasImpact(m) })
	add("seeds, healthy", func(m *Scorecard) bool { return m.Seed >= HeldOutSeeds && !HeldOut(m.Case) && m.ExpectHealthy })
	return x
}

func (t *Tally) byDamage() Table {
	x := Table{Title: "Damaged logs",
		Note: "Left: runs with an impact. \"With next step\" is the share of unknown runs that ask for more evidence. Right: healthy runs.",
		Head: []string{"damage", "runs", "right", "near", "unknown", "with next step", "missed", "false findings",
			"healthy runs", "false alarms"}}
	for _, d := range t.damages() {
		s, c := t.scoreByImpact(func(m *Scorecard) bool { return m.isUnder(d) })
		x.row(d, s.N, share(s.Right, s.N), share(s.Near, s.N), share(s.Unknown, s.N), share(s.Asks, s.Unknown),
			share(s.Missed, s.N), share(s.Wrong, s.N), c.N, c.Wrong)
	}
	return x
}

// curve shows how accuracy degrades as more lines are lost.
func (t *Tally) curve() Table {
	x := Table{Title: "Degradation",
		Note: "Runs with an impact, by the fraction of lines lost at random; the last row counts false alarms in healthy runs.",
		Head: []string{"lines lost"}}
	var columns []string
	for _, d := range t.damages() {
		if share, ok := strings.CutPrefix(d, "drop"); ok {
			x.Head, columns = append(x.Head, share+" %"), append(columns, d)
		} else if d == "none" {
			x.Head, columns = append(x.Head, "none"), append(columns, d)
		}
	}

	if len(columns) < 2 {
		return x
	}

	row := func(name string, noImpact bool, of func(s *score) string) {
		cells := []any{name}
		for _, d := range columns {
			cells = append(cells, of(t.score(func(m *Scorecard) bool { return m.isUnder(d) && m.ExpectHealthy == noImpact })))
		}
		x.row(cells...)
	}

	row("point correct", false, func(s *score) string { return share(s.Point(), s.N) })
	row("correct or unknown", false, func(s *score) string { return share(s.Point()+s.Unknown, s.N) })
	row("false findings", false, func(s *score) string { return share(s.Wrong, s.N) })
	row("runs", false, func(s *score) string { return fmt.Sprint(s.N) })
	row("false alarms in healthy runs", true, func(s *score) string { return share(s.Wrong, s.N) })
	return x
}

// library summarises the logs that contain little but the Raft library's own lines.
func (t *Tally) library() Table {
	x := Table{Title: "The library's own logger",
		Note: "The logs contain what go.etcd.io/raft prints through its logger and a few application lines: no messages, " +
			"progress or commits. Rows are the cases' failure points. Undecided: a stall is reported without its failure point. " +
			"No alarm: the lines do not show the fault, or it is reported as delaying no write. Neither counts as wrong.",
		Head: []string{"failure point", "runs", "right", "near", "undecided", "no alarm", "false findings"}}

	row := func(name string, want func(m *Scorecard) bool) {
		is := func(m *Scorecard) bool { return m.isUnder("library") && want(m) }
		s := t.score(is)
		undecided := t.score(func(m *Scorecard) bool { return is(m) && m.Grade == Unknown && m.Verdict == "undecided" })
		if s.N > 0 {
			x.row(name, s.N, share(s.Right, s.N), share(s.Near, s.N), share(undecided.N, s.N), share(s.Unknown-undecided.N, s.N), s.Wrong)
		}
	}

	for _, p := range pointNames {
		row(p, func(m *Scorecard) bool { return m.Expect == p })
	}

	row("no failure point", func(m *Scorecard) bool { return m.Expect == "" && !m.ExpectHealthy })
	row("healthy", func(m *Scorecard) bool { return m.ExpectHealthy })
	return x
}

// oneLog shows whether the log that a report asks for would settle the diagnosis, by comparing with the same run with all
// logs.
func (t *Tally) oneLog() Table {
	x := Table{Title: "One log missing",
		Note: "Runs with an impact. Inconclusive: neither right nor wrong. The next columns count those that ask for more evidence, " +
			"for a log, and for a missing log, and the share of the last that is decided with all logs. No alarm: " +
			"the remaining logs show a working cluster, and the report says which log is missing.",
		Head: []string{"damage", "runs", "decided", "false findings", "inconclusive", "with next step", "asks for a log",
			"asks for the missing log", "decided with all logs", "no alarm", "names the missing log", "decided with all logs"}}

	type run struct {
		name string
		seed uint64
	}

	whole := map[run]*Scorecard{}
	for _, m := range t.Marks {
		if m.Tool == "raftdiag" && m.Damage == "none" {
			whole[run{m.Case, m.Seed}] = m
		}
	}

	decided := func(m *Scorecard) bool { return m.Grade == Right || m.Grade == Near }
	for _, d := range []string{"no-leader-log", "no-follower-log", "one-log"} {
		var runs, right, wrong, open, ask, log, gone, given, quiet, named, namedGiven int
		for _, m := range t.Marks {
			full := whole[run{m.Case, m.Seed}]
			isIncompleteIncident := m.isUnder(d) && hasImpact(m) && m.MissingLogs > 0
			if !isIncompleteIncident || full == nil {
				continue
			}

			runs++
			switch {
			case decided(m):
				right++
			case m.Grade == Wrong:
				wrong++
			case slices.Contains([]string{"healthy", "degraded"}, m.Verdict) && !m.Ask:
				quiet++
				count(&named, m.NamesMissing)
				count(&namedGiven, m.NamesMissing && decided(full))
			default:
				open++
				count(&ask, m.Ask)
				count(&log, m.AskLog)
				count(&gone, m.AskMissing)
				count(&given, m.AskMissing && decided(full))
			}
		}

		if runs > 0 {
			x.row(d, runs, share(right, runs), share(wrong, runs), open, ask, log, gone, share(given, gone), quiet, named, share(namedGiven, named))
		}
	}
	return x
}

var pointNames = []string{"no-leader", "proposal-dropped", "no-broadcast", "no-delivery",
	"no-response", "no-quorum", "no-commit-advance", "apply-stalled"}

func (t *Tally) points() Table {
	x := Table{Title: "By hypothesis",
		Note: "Undamaged logs. Precision: the fraction of confirmations that are consistent with the truth. Recall: " +
			"the fraction of the hypothesis's runs in which the right failure point was reported.",
		Head: []string{"hypothesis", "confirmed", "precision", "runs", "recall"}}

	for _, p := range pointNames {
		confirmed, correct, runs, found := 0, 0, 0, 0
		for _, m := range t.Marks {
			if !m.isUnder("none") {
				continue
			}

			if slices.Contains(m.Points, p) {
				confirmed++
				if m.Grade != Wrong {
					correct++
				}
			}

			if m.Expect == p {
				runs++
				if m.Grade == Right || m.Grade == Near {
					found++
				}
			}
		}

		if confirmed+runs > 0 {
			x.row(p, confirmed, share(correct, confirmed), runs, share(found, runs))
		}
	}
	return x
}

func (t *Tally) confusion() Table {
	x := Table{Title: "Confusion matrix",
		Note: "Undamaged logs: the case's failure point by row, the first one that was confirmed by column.",
		Head: append([]string{""}, append(slices.Clone(pointNames), "none")...)}
	for _, p := range append(slices.Clone(pointNames), "") {
		counts := map[string]int{}
		n := 0
		for _, m := range t.Marks {
			if m.isUnder("none") && m.Expect == p {
				counts[m.Point]++
				n++
			}
		}

		if n == 0 {
			continue
		}

		cells := []any{cmp.Or(p, "none")}
		for _, q := range append(slices.Clone(pointNames), "") {
			cells = append(cells, counts[q])
		}
		x.row(cells...)
	}
	return x
}

func (t *Tally) messages() Table {
	x := Table{Title: "Messages and clocks",
		Note: "Sends paired with their receives, among messages for which both lines are present, in every fifth seed; " +
			"coverage is the share of clock offset intervals that contain the true offset.",
		Head: []string{"damage", "pairs", "recall", "precision", "clock intervals", "coverage"}}

	for _, d := range t.damages() {
		var pairs, mine, right, clocks, covered int
		for _, m := range t.Marks {
			if m.isUnder(d) {
				pairs, mine, right, clocks, covered = pairs+m.Pairs, mine+m.Reported, right+m.Paired, clocks+m.Clocks, covered+m.Covered
			}
		}
		x.row(d, pairs, share(right, pairs), share(right, mine), clocks, share(covered, clocks))
	}
	return x
}

// evidence summarises the size of the minimised evidence.
func (t *Tally) evidence() Table {
	x := Table{Title: "Minimal evidence",
		Note: "Undamaged runs whose verdict is neither healthy nor missing: the output of --evidence-out, analyzed on its own.",
		Head: []string{"runs", "same verdict", "median lines", "p90 lines", "max lines", "median share of all lines"}}
	var sizes []int
	var shares []float64
	same := 0

	for _, m := range t.Marks {
		if m.Evidence == nil || !isDevelopment(m) {
			continue
		}
		if m.Evidence.Same {
			same++
		}
		sizes, shares = append(sizes, m.Evidence.Lines), append(shares, float64(m.Evidence.Lines)/float64(max(m.Evidence.Of, 1)))
	}

	if n := len(sizes); n > 0 {
		slices.Sort(sizes)
		slices.Sort(shares)
		x.row(n, share(same, n), sizes[n/2], sizes[n*9/10], sizes[n-1], fmt.Sprintf("%.1f %%", 100*shares[n/2]))
	}
	return x
}

func (t *Tally) calibration() Table {
	x := Table{Title: "Calibration",
		Note: "How often a claim is correct: a confirmed failure point, and the first suspect of an undecided run by its score. All damages.",
		Head: []string{"claim", "runs", "correct"}}
	type bin struct{ n, correct int }
	bins := map[string]*bin{}
	order := []string{"confirmed", "suspect 0.8 to 1", "suspect 0.6 to 0.8", "suspect 0.4 to 0.6", "suspect 0.2 to 0.4", "suspect below 0.2"}

	for _, k := range order {
		bins[k] = &bin{}
	}

	for _, m := range t.Marks {
		if m.Tool != "raftdiag" || !isDevelopment(m) {
			continue
		}

		switch {
		case m.Certain:
			b := bins["confirmed"]
			b.n++
			if m.Grade != Wrong {
				b.correct++
			}
		case m.First != "" && m.Expect != "":
			b := bins[order[1+min(4, int((1-m.Score)*5))]]
			b.n++
			if m.Rank == 1 {
				b.correct++
			}
		}
	}

	for _, k := range order {
		if b := bins[k]; b.n > 0 {
			x.row(k, b.n, share(b.correct, b.n))
		}
	}
	return x
}

func (t *Tally) byCase() Table {
	x := Table{Title: "By case", Note: "Undamaged logs. Runs without impact count as healthy.",
		Head: []string{"case", "runs", "right", "near", "unknown", "missed", "wrong"}}
	for _, name := range t.keys(func(m *Scorecard) string { return m.Case }) {
		s := t.score(func(m *Scorecard) bool { return m.isUnder("none") && m.Case == name })
		if s.N > 0 {
			x.row(name, s.N, s.Right, s.Near, s.Unknown, s.Missed, s.Wrong)
		}
	}
	return x
}

func (t *Tally) withoutImpact() Table {
	x := Table{Title: "Faults without impact", Note: "By comparison with the same run without the fault; they are graded as healthy.",
		Head: []string{"case", "runs", "without impact"}}
	all, withoutImpact := 0, 0
	for _, n := range t.Faults {
		all += n
	}

	for _, name := range slices.Sorted(maps.Keys(t.NoImpact)) {
		withoutImpact += t.NoImpact[name]
		x.row(name, t.Faults[name], share(t.NoImpact[name], t.Faults[name]))
	}

	if all > 0 {
		x.row("all", all, share(withoutImpact, all))
	}
	return x
}

// Text renders the tables for a terminal.
func Text(list []Table) string {
	var b strings.Builder
	for i, t := range list {
		if i > 0 {
			b.WriteByte('\n')
		}

		fmt.Fprintf(&b, "%s\n", strings.ToUpper(t.Title))

		var figures []int
		for column := 1; column < len(t.Head); column++ {
			figures = append(figures, column)
		}
		for _, line := range termtext.Table(append([][]string{t.Head}, t.Rows...), figures...) {
			b.WriteString(line[termtext.Gap:] + "\n")
		}
	}
	return b.String()
}

// Markdown renders the tables for a document.
func Markdown(list []Table) string {
	var b strings.Builder
	for _, t := range list {
		fmt.Fprintf(&b, "\n## %s\n\n%s\n\n", t.Title, t.Note)
		fmt.Fprintf(&b, "| %s |\n|%s\n", strings.Join(t.Head, " | "), " --- |"+strings.Repeat(" ---: |", len(t.Head)-1))
		for _, row := range t.Rows {
			fmt.Fprintf(&b, "| %s |\n", strings.Join(row, " | "))
		}
	}
	return b.String()
}
