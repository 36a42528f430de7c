package parser

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

func seed(f *testing.F) {
	for _, format := range Formats() {
		for _, s := range format.Samples {
			f.Add([]byte(s))
		}
	}
	for _, s := range lines {
		f.Add([]byte(s))
	}
}

// FuzzReadyloop reads any text as a line without an envelope.
func FuzzReadyloop(f *testing.F) {
	seed(f)
	f.Fuzz(func(t *testing.T, s []byte) {
		it := item.Item{Row: -1}
		if newReader().messages.ReadLoopText(s, &it) == item.Raft {
			check(t, &it)
		}
	})
}

// FuzzLines reads any bytes as one line, whole and cut.
func FuzzLines(f *testing.F) {
	seed(f)
	f.Fuzz(func(t *testing.T, s []byte) {
		p := newReader()
		for _, cut := range []bool{false, true} {
			it := item.Item{}
			p.IsCut = cut
			if p.readLine(s, &it) == item.Raft {
				check(t, &it)
			}
		}
	})
}

// check verifies that an event has only the fields that its kind allows.
func check(t *testing.T, it *item.Item) {
	t.Helper()
	e := &it.Event
	if it.Role == item.ProgressHead || it.Role == item.FileHead || it.Part != item.NoPart && it.Part != item.TracePart {
		return // their kind depends on the surrounding lines
	}
	if e.Kind == model.NoKind {
		t.Fatal("an event without a kind")
	}
	if extra := e.Set &^ e.Kind.Info().Fields; extra != 0 {
		t.Fatalf("%s sets fields that its kind has not: %x", e, uint64(extra))
	}
	var back model.Event
	if err := back.UnmarshalJSON(e.AppendJSON(nil)); err != nil {
		t.Fatalf("%s: %v", e, err)
	}
}

// FuzzEnvelope reads any bytes as a file, in blocks of two sizes.
func FuzzEnvelope(f *testing.F) {
	seed(f)
	f.Add([]byte("\x1f\x8b\x08\x00"))
	f.Add([]byte("\x28\xb5\x2f\xfd\x04"))
	dir := f.TempDir()
	f.Fuzz(func(t *testing.T, s []byte) {
		name := filepath.Join(dir, "x.log")
		if err := os.WriteFile(name, s, 0o600); err != nil {
			t.Fatal(err)
		}
		events, inputs := readAll(t, Options{Workers: 1}, name)
		small, smallInputs := readAll(t, Options{Workers: 2, block: 7}, name)
		if events != small || inputs != smallInputs {
			t.Fatalf("blocks of 7 bytes:\n%s\n%s\nwhole:\n%s\n%s", small, smallInputs, events, inputs)
		}
		res, err := Read(context.Background(), []string{name}, Options{})
		if err != nil {
			t.Fatal(err)
		}
		res.Text(model.Position{Source: name, Line: 1})
		res.Close()
	})
}
