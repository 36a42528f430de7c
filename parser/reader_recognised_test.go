package parser

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/packtest"
)

// TestRecognised counts how many of a system's known Raft lines yield an event. Most of their variables are set to 7.
func TestRecognised(t *testing.T) {
	const bar = 0.95
	files, err := filepath.Glob("testdata/recognised/*.log")
	if err != nil || len(files) == 0 {
		t.Fatal("no files", err)
	}
	for _, name := range files {
		t.Run(filepath.Base(name), func(t *testing.T) {
			text, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			all, known := 0, 0
			var missed []string
			for line := range strings.SplitSeq(strings.TrimRight(string(text), "\n"), "\n") {
				p, it := newReader(), item.Item{}
				all++
				if p.readLine([]byte(line), &it) == item.Raft && (it.Event.Kind != model.SymptomSeen || it.Event.Symptom.Sign != model.OtherLine) {
					known++
				} else {
					missed = append(missed, line)
				}
			}
			if share := float64(known) / float64(all); share < bar {
				t.Errorf("%d of %d lines are recognised; not these:\n%s", known, all, strings.Join(missed, "\n"))
			}
		})
	}
}

// TestMeanings checks the sign of each line. The test data has the expected sign, and the error class if any, before the
// line.
func TestMeanings(t *testing.T) {
	files, err := filepath.Glob("testdata/recognised/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatal("no files", err)
	}
	for _, name := range files {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for row := range strings.SplitSeq(strings.TrimRight(string(text), "\n"), "\n") {
			want, line, ok := strings.Cut(row, "\t")
			if !ok {
				t.Fatalf("%s: no tab in %q", name, row)
			}
			p, it, got := newReader(), item.Item{}, "nothing"
			if p.readLine([]byte(line), &it) == item.Raft {
				got = it.Event.Kind.String()
				if y := it.Event.Symptom; y != nil {
					got = strings.TrimSpace(y.Sign.String() + " " + y.Trouble.String())
				}
			}
			if got != want {
				t.Errorf("%s: %s\n got %s\nwant %s", filepath.Base(name), line, got, want)
			}
		}
	}
}

// TestMangledSamples checks that parsing survives samples that are truncated or have missing or changed bytes.
func TestMangledSamples(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	p := newReader()
	for _, sample := range packtest.SampleLines(t) {
		for range sweep.Size(2, 24) {
			line := []byte(sample)
			p.IsCut = r.IntN(2) == 0
			for range 1 + r.IntN(3) {
				if len(line) < 2 {
					break
				}
				i := r.IntN(len(line))
				switch r.IntN(4) {
				case 0:
					line = line[:i]
				case 1:
					line = append(line[:i], line[i+1:]...)
				case 2:
					line[i] = "\x00 :{}[]()\"'\\=,-<>0aZ\xe2\xff"[r.IntN(22)]
				case 3:
					line = line[i:]
				}
			}
			var it item.Item
			p.readLine(line, &it)
		}
	}
}
