package godump

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

const waiter = `goroutine 7 gp=0xc01 m=nil [sync.Mutex.Lock, 2 minutes, locked to thread]:
internal/sync.(*Mutex).lockSlow(0xc010)
	/go/src/internal/sync/mutex.go:149 +0x15d fp=0x1 sp=0x2 pc=0x3
sync.(*Mutex).Lock(...)
	/go/src/sync/mutex.go:46
example.com/kv.(*Store).Get(0xc008, {0x1, 0x2})
	C:/my kv/store.go:12 +0x18
a log line
example.com/kv.(*Store).serve.func1(0x5)
	/kv/store.go:30 +0x18
example.com/kv.(*Store).serve(0xc999?)
	/kv/store.go:31 +0x18
github.com/hashicorp/raft.(*Raft).runFSM(0x1)
	/copy/fsm.go:1 +0x18
created by example.com/kv.New in goroutine 1
	/kv/store.go:5 +0x18

`

func TestParse(t *testing.T) {
	for _, newline := range []string{"\n", "\r\n"} {
		all := Parse(strings.ReplaceAll(waiter+`goroutine 8 [select labels:{"a": "b", "c": "d"}]:`+"\n", "\n", newline))
		if len(all) != 2 || all[1].State != "select" {
			t.Fatalf("got %+v", all)
		}
		g := all[0]
		mutex, isWaiting := g.Mutex()
		got := fmt.Sprintf("%d %s %d %x %v %d", g.ID, g.State, g.Minutes, mutex, isWaiting, g.Creator.Line)
		for _, f := range g.Own() {
			got += fmt.Sprintf(", %s %s:%d %x", ShortName(f.Name), f.File, f.Line, f.Receiver)
		}
		want := "7 sync.Mutex.Lock 2 c010 true 5, Get C:/my kv/store.go:12 c008, serve /kv/store.go:30 0, serve /kv/store.go:31 0"
		if got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestTooManyGoroutines(t *testing.T) {
	var r Reader
	for range mostGoroutines {
		r.addGoroutine(&Goroutine{})
	}
	if r.Err != nil {
		t.Fatalf("at the limit: %v", r.Err)
	}

	first := r.Goroutines[0]
	for line := range strings.SplitSeq(waiter+waiter, "\n") {
		r.Read(model.Quote{Text: line})
	}
	if !errors.Is(r.Err, errTooLarge) || len(r.Goroutines) != 1 || r.Goroutines[0] != first || len(first.Frames) > 0 {
		t.Errorf("beyond the limit, %d goroutines are kept, and the error is %v", len(r.Goroutines), r.Err)
	}
}

func TestFolder(t *testing.T) {
	stack := strings.Replace(waiter, "a log line\n", "", 1)
	text := "panic: boom\n\n" + strings.Repeat(stack, 10) + "FAIL\n" + stack + "no newline"
	want := "panic: boom\n\n" + strings.Repeat(stack, 3) + "raftdiag: 112 more lines of stacks are in a.log\nFAIL\n" + stack + "no newline"
	for _, size := range []int{1, 7, len(text)} {
		var got strings.Builder
		f := Folder{To: &got, Kept: "a.log"}
		for part := range slices.Chunk([]byte(text), size) {
			_, _ = f.Write(part)
		}
		if err := f.Close(); err != nil || got.String() != want {
			t.Errorf("in writes of %d bytes: %v\n%s", size, err, &got)
		}
	}
}

func TestFolderLosesNothing(t *testing.T) {
	text := strings.Repeat(strings.Replace(waiter, "a log line\n", "", 1), 10)
	for name, isWritable := range map[string]bool{"stacks.txt": true, "missing/stacks.txt": false} {
		var shown strings.Builder
		f := Folder{To: &shown, Kept: filepath.Join(t.TempDir(), name), Keeps: true}
		_, _ = f.Write([]byte(text))
		kept, _ := os.ReadFile(f.Kept)
		if (string(kept) == text) != isWritable || (shown.String() == text) == isWritable {
			t.Errorf("%s: of %d bytes, %d are shown and %d kept", name, len(text), shown.Len(), len(kept))
		}
	}
}
