package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"sync"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

var (
	statementsSeed = flag.Uint64("statements.seed", 1, "the first seed of TestPromiseStatements")
	statementsRuns = flag.Uint64("statements.runs", 6, "the number of its runs on each simulator")
	statementsKeep = flag.String("statements.keep", "", "write the logs of its last comparison to this folder")
)

// Promise 23: a logger's prefix, and the program's other lines, change no event that a documented statement gives. Nor do
// they change the state, the hypothesis or the members. Other names for the nodes change only the names. Only a line that
// names a library may change the advice.
func TestPromiseStatements(t *testing.T) {
	sweep.OnlyFull(t)
	t.Parallel()
	for seed := *statementsSeed; seed < *statementsSeed+sweep.Size(1, *statementsRuns); seed++ {
		placed := simapp.DrawPlacements(seed)

		t.Run(fmt.Sprint("paper/", seed), func(t *testing.T) {
			_, logs := simapp.SimulatePaper(paperraft.Draw(seed), placed)
			runStatementLaws(t, seed, logs)
		})

		t.Run(fmt.Sprint("etcd/", seed), func(t *testing.T) {
			g, err := lab.Generate(t.Context(), seed)
			if err != nil {
				t.Fatal(err)
			}
			runStatementLaws(t, seed, simapp.FromEtcd(g.Run, placed))
		})
	}
}

func runStatementLaws(t *testing.T, seed uint64, logs simapp.Logs) {
	for _, l := range listStatementLaws(seed, logs) {
		t.Run(l.name, func(t *testing.T) { l.check(t) })
	}
}

func drawStatements(t *rapid.T, tr *trial, _ *lab.Run) { tr.Chance = rapid.Uint64().Draw(t, "program") }

func checkStatements(t tester, tr *trial, r *lab.Run) {
	for _, l := range listStatementLaws(tr.Chance, simapp.FromEtcd(r, simapp.DrawPlacements(tr.Chance))) {
		l.check(t)
	}
}

type statementLaw struct {
	name  string
	check func(tester)
}

// listStatementLaws compares logs in slog's JSON with the same statements in a drawn style, then with other lines too, and
// then under other names.
func listStatementLaws(seed uint64, logs simapp.Logs) []statementLaw {
	drawn := simapp.DrawStyle(seed, logs)
	drawn.Grain, drawn.Naming = time.Millisecond, simlog.ByID

	plain := simlog.Plain()
	plain.Messages = drawn.Messages
	var want *reading
	readPlain := func(t tester) *reading {
		if want == nil {
			want = readStatements(t, "plain", logs, plain)
		}
		return want
	}

	compare := func(t tester, style simlog.StatementStyle, noise simapp.Noise) {
		want := readPlain(t)
		got := readStatements(t, "drawn", logs.AddNoise(seed, noise), style)
		if difference := cmp.Or(want.compareEvents(got), want.compareAnswer(got)); difference != "" {
			t.Fatalf("%v, with other lines %v:\n%s", style, noise, difference)
		}
	}

	withSource, withNested := drawn, drawn
	withSource.HasSource, withNested.HasNested = true, true

	laws := []statementLaw{
		{"prefix", func(t tester) { compare(t, drawn, 0) }},
		{"other-lines", func(t tester) { compare(t, drawn, simapp.DrawNoise(seed)) }},
		{"source", func(t tester) { compare(t, withSource, 0) }},
		{"nested-keys", func(t tester) { compare(t, withNested, 0) }},
		{"routine-lines-of-servers", func(t tester) { checkRoutineLines(t, seed, logs, readPlain(t)) }},
		{"any-lines-of-packs", func(t tester) { checkAnyLines(t, seed, logs, readPlain(t)) }},
	}
	if drawn.Messages != simlog.AsFields {
		return laws // a whole message has the library's IDs
	}

	renamed := drawn
	renamed.Naming = 1 + simlog.Naming(seed%uint64(simlog.NumNamings-1))
	return append(laws, statementLaw{"names", func(t tester) { compare(t, renamed, 0) }})
}

// A reading is what raftdiag makes of some logs, with each node under its ID in the simulator.
type reading struct {
	style      simlog.StatementStyle
	statements []*simlog.Statement
	texts      map[*simlog.Statement]string
	events     map[*simlog.Statement][]model.Event // without position and writer
	report     *model.Report
	ids        map[string]model.NodeID // by the name in the logs
}

func readStatements(t tester, folder string, logs simapp.Logs, style simlog.StatementStyle) *reading {
	t.Helper()
	r := &reading{
		style: style, texts: map[*simlog.Statement]string{}, events: map[*simlog.Statement][]model.Event{},
		ids: map[string]model.NodeID{},
	}
	for _, log := range logs {
		r.ids[style.Naming.Name(logs.Nodes(), log.Node)] = model.NodeID(log.Node)
	}

	var files []logFile
	origins := map[string][]simlog.Line{}
	for _, f := range logs.Write(style) {
		files = append(files, logFile{f.Name, f.Data})
		origins[f.Name] = f.Lines
		for i, line := range f.Lines {
			if l := line.Statement; l.Stage != nil {
				r.statements = append(r.statements, l)
				r.texts[l] = fmt.Sprintf("%s/%s:%d: %s", folder, f.Name, i+1, line.Text)
			}
		}
	}
	keepLogs(t, folder, files)

	var mu sync.Mutex
	tap := func(source string, _ int, next func(*model.Event)) func(*model.Event) {
		return func(e *model.Event) {
			mu.Lock()
			l := origins[filepath.Base(source)][e.Pos.Line-1].Statement
			r.events[l] = append(r.events[l], r.normalize(*e))
			mu.Unlock()
			next(e)
		}
	}
	withFiles(t, files, func(inputs []string) {
		var err error
		if r.report, err = diagnose.Read(context.Background(), inputs, diagnose.Options{Workers: 1, Tap: tap}); err != nil {
			t.Fatalf("%v: %v", style, err)
		}
	})
	return r
}

func keepLogs(t tester, folder string, files []logFile) {
	if *statementsKeep == "" {
		return
	}

	dir := filepath.Join(*statementsKeep, folder)
	if err := os.MkdirAll(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		if err := os.WriteFile(filepath.Join(dir, f.name), f.data, 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// normalize removes from an event what may differ between styles, and restores the simulator's IDs.
func (r *reading) normalize(e model.Event) model.Event {
	e.Pos, e.Writer, e.Trace.Names = model.Position{}, "", nil

	restore := func(printed model.NodeID) model.NodeID {
		for name, id := range r.ids {
			if printed.String() == name || printed == model.HashName(name) {
				return id
			}
		}
		return printed
	}
	restoreAll := func(printed []model.NodeID) (ids []model.NodeID) {
		for _, id := range printed {
			ids = append(ids, restore(id))
		}
		slices.Sort(ids)
		return ids
	}

	e.Node, e.From, e.To, e.Peer, e.Lead = restore(e.Node), restore(e.From), restore(e.To), restore(e.Peer), restore(e.Lead)
	if e.Config != nil {
		e.Config = &model.Config{Voters: restoreAll(e.Config.Voters), Learners: restoreAll(e.Config.Learners)}
	}
	return e
}

// compareEvents describes the first statement that gives no event, or other events in the two readings. It returns "" if
// there is none.
func (r *reading) compareEvents(other *reading) string {
	isSame := func(a, b model.Event) bool {
		if other.style.Format.Time == simlog.TimeOfDay {
			b.Time = a.Time
		}
		return reflect.DeepEqual(a, b)
	}

	for _, l := range r.statements {
		if len(r.events[l]) == 0 || !slices.EqualFunc(r.events[l], other.events[l], isSame) {
			return r.describe(l) + other.describe(l)
		}
	}
	return ""
}

func (r *reading) describe(l *simlog.Statement) string {
	text := fmt.Sprintf("%s\n  gives %d events\n", r.texts[l], len(r.events[l]))
	for _, e := range r.events[l] {
		text += fmt.Sprintf("  %v node %v %s %s\n", e.Time, e.Node, e.Group, e.String())
	}
	return text
}

// compareAnswer describes a difference in the state, the hypothesis or the members, or returns "".
func (r *reading) compareAnswer(other *reading) string {
	want, got := r.summarize(), other.summarize()
	if want == got {
		return ""
	}
	return fmt.Sprintf("want %s\n     %s\ngot  %s\n     %s", want, r.report.Answer.Headline, got, other.report.Answer.Headline)
}

func (r *reading) summarize() string {
	a := r.report.Answer
	points := a.OpenPoints
	if a.FailurePoint != nil {
		points = []string{*a.FailurePoint}
	}

	var members []string
	for _, m := range a.Members {
		name := fmt.Sprintf("unknown node %q", m.Name)
		if id, ok := r.ids[m.Name]; ok {
			name = id.String()
		}
		members = append(members, fmt.Sprintf("%s %s voter=%t", name, m.Status, m.Voter))
	}
	slices.Sort(members)
	return fmt.Sprintf("%s unsafe=%t %v, members %q", a.State, a.Unsafe, points, members)
}
