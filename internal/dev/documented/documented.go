// Package documented tests the log statements that the README, STRUCTURED-LOGS.md and raftdiag explain logging give. A test has
// their exact texts in its own source, since only a module of its own can import each release of etcd's raft.
package documented

import (
	"bytes"
	"context"
	"fmt"
	"log"
	"log/slog"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/catalog/snippet"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// Handlers are the three of log/slog.
var Handlers = []string{"json", "text", "default"}

// Logs collects what the functions of package slog write, at a simulated time.
type Logs struct {
	now   time.Time
	node  uint64
	files map[uint64]*bytes.Buffer
}

// Capture redirects package slog until the test ends. The test must not run in parallel.
func Capture(t *testing.T, handler string) *Logs {
	l := &Logs{files: map[uint64]*bytes.Buffer{}}
	before, flags := slog.Default(), log.Flags()
	t.Cleanup(func() {
		slog.SetDefault(before)
		log.SetOutput(os.Stderr)
		log.SetFlags(flags)
		log.SetPrefix("")
	})

	switch handler {
	case "json":
		slog.SetDefault(slog.New(clock{slog.NewJSONHandler(l, nil), l}))
	case "text":
		slog.SetDefault(slog.New(clock{slog.NewTextHandler(l, nil), l}))
	default: // it writes through package log, whose time [Logs.At] replaces
		log.SetOutput(l)
		log.SetFlags(0)
	}
	return l
}

type clock struct {
	slog.Handler
	logs *Logs
}

func (c clock) Handle(ctx context.Context, r slog.Record) error {
	r.Time = c.logs.now
	return c.Handler.Handle(ctx, r)
}

// At sets the time and the node of the next lines.
func (l *Logs) At(now time.Time, node uint64) {
	l.now, l.node = now, node
	log.SetPrefix(now.Format("2006/01/02 15:04:05 "))
}

// Write adds to the log of the current node.
func (l *Logs) Write(line []byte) (int, error) {
	if l.files[l.node] == nil {
		l.files[l.node] = &bytes.Buffer{}
	}
	return l.files[l.node].Write(line)
}

// Judge returns the report on the logs.
func (l *Logs) Judge(t *testing.T) *model.Report {
	dir := t.ArtifactDir()
	for node, text := range l.files {
		if err := os.WriteFile(filepath.Join(dir, fmt.Sprintf("node%d.log", node)), text.Bytes(), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	r, err := diagnose.Files(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// A Program writes an event of the reference cluster with the documented statements. data is that of its first entry.
type Program func(e *model.Event, data []byte)

// IDs returns nodes as etcd's raft has them.
func IDs(nodes []model.NodeID) (ids []uint64) {
	for _, n := range nodes {
		ids = append(ids, uint64(n))
	}
	return ids
}

// ReplayEtcd has a program log the recorded runs of the reference cluster under each handler, and checks the answers. root is
// that of the repository.
func ReplayEtcd(t *testing.T, root string, write Program) {
	for run, want := range map[string]string{"all-well": "fine", "answers-lost": "down no-delivery", "appends-rejected": "down no-quorum"} {
		events := readEvents(t, filepath.Join(root, "fixtures/loggers/events", run))
		for _, handler := range Handlers {
			t.Run(run+"/"+handler, func(t *testing.T) {
				logs, appends := Capture(t, handler), 0
				for _, e := range events {
					logs.At(e.Time.Time(), uint64(e.Node))
					appends += int(min(e.Entries, 1))
					write(e, dataOf(e.Entries > 0 && appends%largeEvery == 0))
				}

				a := logs.Judge(t).Answer
				got := string(a.State)
				if a.FailurePoint != nil {
					got += " " + *a.FailurePoint
				}
				if got != want || a.Unsafe {
					t.Errorf("got %s (%s %s), want %s", got, a.Headline, a.Detail, want)
				}
			})
		}
	}
}

// largeEvery is how many lines with entries there are for each with one of 1 MB. Printing those takes most of the time.
const largeEvery = 13

func dataOf(isLarge bool) []byte {
	if isLarge {
		return bytes.Repeat([]byte("x"), 1<<20)
	}
	return []byte(`to=9 "}`)
}

func readEvents(t *testing.T, dir string) (events []*model.Event) {
	res, err := parser.Read(t.Context(), []string{dir}, parser.Options{Open: func(string, int) func(*model.Event) {
		return func(e *model.Event) { events = append(events, new(*e)) }
	}})
	if err != nil || len(events) == 0 {
		t.Fatal(dir, "has no events", err)
	}
	res.Close()
	return events
}

var statement = regexp.MustCompile(`slog\.Info\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)`)

// CheckTexts checks that the source of a test has each documented statement for which applies is true, as it is written there.
func CheckTexts(t *testing.T, root, source string, applies func(statement string) bool) {
	read := func(path string) string {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		return oneLine(string(text))
	}

	pages := map[string]string{
		"README.md":          read(filepath.Join(root, "README.md")),
		"STRUCTURED-LOGS.md": read(filepath.Join(root, "docs/STRUCTURED-LOGS.md")),
		"explain logging":    oneLine(snippet.Etcd(stage.Sending) + snippet.Etcd(stage.Received)), // package guides runs the others
	}

	tested := read(source)
	for page, text := range pages {
		statements := statement.FindAllString(text, -1)
		if len(statements) == 0 {
			t.Errorf("%s has no statement", page)
		}
		for _, s := range statements {
			if applies(s) && !strings.Contains(tested, s) {
				t.Errorf("%s has a statement that %s does not test: %s", page, source, s)
			}
		}
	}
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }
