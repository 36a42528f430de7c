package parser

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// Piped input can be quoted with or without a temporary file, and its copy is removed at the end.
func TestPipeIsKept(t *testing.T) {
	dir := t.TempDir()
	var log strings.Builder
	for i := range 3000 {
		fmt.Fprintf(&log, `{"level":"warn","ts":%d.5,"msg":"lost TCP streaming connection with remote peer","remote-peer-id":"a%d","error":"EOF"}`+"\n", 1715000000+i, i)
	}
	for _, tmp := range []string{dir, filepath.Join(dir, "missing")} {
		t.Setenv("TMPDIR", tmp)
		r, err := Read(context.Background(), []string{"-"}, Options{Stdin: strings.NewReader(log.String())})
		if err != nil {
			t.Fatal(err)
		}
		if in := r.Inputs[0]; in.Lines != 3000 || in.Error != nil {
			t.Errorf("TMPDIR %s: %d lines, error %v", tmp, in.Lines, in.Error)
		}
		for _, line := range []int64{1, 2999, 40} {
			if text := r.Text(model.Position{Source: "-", Line: line}); !strings.Contains(text, fmt.Sprintf(`"a%d"`, line-1)) {
				t.Errorf("TMPDIR %s: line %d is quoted as %q", tmp, line, text)
			}
		}
		if err := r.Close(); err != nil {
			t.Error(err)
		}
	}
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("left behind: %v, %v", left, err)
	}
}

// The data in a full temporary file and the overflow in memory form one copy.
func TestPipeInTwoPlaces(t *testing.T) {
	file, err := os.Create(filepath.Join(t.TempDir(), "copy"))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	s := &spool{file: file}
	s.take(chunk{data: []byte("one\ntw")})
	s.full = os.ErrClosed
	s.take(chunk{data: []byte("o\nthree\n")})
	in := s.open()
	if _, err := in.Seek(2, 0); err != nil {
		t.Fatal(err)
	}
	var got strings.Builder
	for b := make([]byte, 3); ; {
		n, err := in.Read(b)
		got.Write(b[:n])
		if err != nil {
			break
		}
	}
	if got.String() != "e\ntwo\nthree\n" {
		t.Errorf("the copy reads %q", got.String())
	}
}

// A file is read once, however often and under whatever names it is given, and
// so is one of several copies; files that only look alike are all read.
func TestGivenTwice(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) string {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		return path
	}
	head := strings.Repeat("=", 300)
	a, copied, other := write("x/app.log", head+"one"), write("y/app.log", head+"one"), write("z/app.log", head+"two")
	link := filepath.Join(dir, "link.log")
	if err := os.Link(a, link); err != nil {
		t.Fatal(err)
	}
	empty := []string{write("x/none.log", ""), write("y/none.log", "")}
	var got []string
	for _, s := range expand(append([]string{a, copied, other, link, a}, empty...)) {
		got = append(got, s.name)
	}
	if want := append([]string{a, other}, empty...); strings.Join(got, " ") != strings.Join(want, " ") {
		t.Errorf("read are %q, want %q", got, want)
	}
}
