package parser

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/raftdiag/raftdiag/model"
)

// The prefilter never rejects a line that is continued.
func TestMayContinue(t *testing.T) {
	pieces := rapid.SampledFrom([]string{"2025-10-20T12:00:01", "2025-10-20T12:00:01.123456789Z", "2025-10-20T12:00:01.1+02:00", "2025-10-20 12:00:01", " ", "stdout", "stderr", " stdout P ", " stderr P ", " stdout F ", "s", "P", "Z", "12345", "x",
		`{"log":"`, `","stream":"stdout"}`, strings.Repeat("y", dockerSplitSize)})
	rapid.Check(t, func(t *rapid.T) {
		line := []byte(strings.Join(rapid.SliceOfN(pieces, 1, 9).Draw(t, "pieces"), ""))
		if len(line) < 9 || mayContinue(line) {
			return
		}
		tag, _, _ := criTag(line)
		if _, to := dockerPart(line); tag == 'P' || to > 0 {
			t.Fatalf("tag %q, to %d: %q", tag, to, line)
		}
	})
}

// CRI's tag may have others after it.
func TestMoreTags(t *testing.T) {
	const log = "2024-05-06T10:11:12.100000000Z stderr P:a:b raft2024/05/06 10:11:12 INFO: 3b5c7d9e1f20a4b6 became lea\n" +
		"2024-05-06T10:11:12.130000000Z stderr F:c der at term 7\n" +
		"2024-05-06T10:11:13.130000000Z stderr F:c raft2024/05/06 10:11:13 INFO: 3b5c7d9e1f20a4b6 became follower at term 8\n"
	var got []string
	res, err := Read(context.Background(), []string{write(t, "n1.log", []byte(log))}, Options{Open: func(string, int) func(*model.Event) {
		return func(e *model.Event) { got = append(got, fmt.Sprint(e.Role, e.Term)) }
	}})
	if err != nil || res.Inputs[0].Error != nil || fmt.Sprint(got) != "[Leader 7 Follower 8]" {
		t.Errorf("%v, %v", got, err)
	}
}

// Docker splits both streams, and may do so just after a backslash and an n.
func TestDockerPartsAmongOtherStream(t *testing.T) {
	part := func(stream, text string) string {
		return dockerRecord(shippedLine{}, stream, `{"pad":"`+strings.Repeat("y", 16<<10-10)+text, "") + "\n"
	}
	end := func(stream, message string) string {
		return dockerRecord(shippedLine{}, stream, `","time":"2024-05-06T10:11:12Z","msg":"`+message+"\"}\n", "") + "\n"
	}
	name := write(t, "app.log", []byte(part("stderr", `\n`)+part("stdout", "yy")+
		end("stdout", "4b5c7d9e1f20a4b7 became follower at term 8")+end("stderr", "3b5c7d9e1f20a4b6 became leader at term 7")))

	for _, size := range []int{100, 17000, 33100, 1 << 16} {
		var got []string
		res, err := Read(t.Context(), []string{name}, Options{block: size, Open: func(string, int) func(*model.Event) {
			return func(e *model.Event) { got = append(got, fmt.Sprint(e.Pos.Line, " ", e.Role, " ", e.Term)) }
		}})
		if err != nil {
			t.Fatal(err)
		}
		res.Close()
		if want := "1 Leader 7, 2 Follower 8"; strings.Join(got, ", ") != want {
			t.Errorf("reads of %d bytes: got %s, want %s", size, strings.Join(got, ", "), want)
		}
	}
}

// The parts of a split line are joined even if lines of the other stream intervene, whatever the size of the reads.
func TestPartsAmongOtherStream(t *testing.T) {
	const log = `2024-05-06T10:11:12.100000000Z stderr P raft2024/05/06 10:11:12 INFO: 3b5c7d9e1f20a4b6 became lea
2024-05-06T10:11:12.110000000Z stdout P raft2024/05/06 10:11:12 INFO: 4b5c7d9e1f20a4b7 became fol
2024-05-06T10:11:12.120000000Z stdout F lower at term 8
2024-05-06T10:11:12.130000000Z stderr F der at term 7
2024-05-06T10:11:12.140000000Z stderr F raft2024/05/06 10:11:12 INFO: 5b5c7d9e1f20a4b8 became candidate at term 9
`
	name := filepath.Join(t.TempDir(), "app.log")
	if err := os.WriteFile(name, []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, size := range []int{1, 100, 250, 350, 1 << 16} {
		var got []string
		res, err := Read(context.Background(), []string{name}, Options{block: size, Open: func(string, int) func(*model.Event) {
			return func(e *model.Event) { got = append(got, fmt.Sprint(e.Pos.Line, " ", e.Role, " ", e.Term)) }
		}})
		if err != nil {
			t.Fatal(err)
		}
		res.Close()
		if want := "1 Leader 7, 2 Follower 8, 5 Candidate 9"; strings.Join(got, ", ") != want {
			t.Errorf("reads of %d bytes: got %s, want %s", size, strings.Join(got, ", "), want)
		}
	}
}
