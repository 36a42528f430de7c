package rafttrace

import (
	"os"
	"path"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/raftdiag/raftdiag/rafttrace/internal/sink"
)

// A caller is the program counter of a call into this package.
type caller [1]uintptr

// here returns the caller of the function that calls it.
func here() (c caller) {
	runtime.Callers(3, c[:])
	return c
}

func (c caller) frame() runtime.Frame {
	frame, _ := runtime.CallersFrames(c[:]).Next()
	return frame
}

// moduleRoot returns the prefix that the paths in the caller's module have, with its last slash.
// Without a module it is the caller's directory.
func (c caller) moduleRoot() string {
	file := c.frame().File
	if info, ok := debug.ReadBuildInfo(); ok && info.Main.Path != "" && strings.HasPrefix(file, info.Main.Path+"/") {
		return info.Main.Path + "/" // built with -trimpath
	}
	for dir := path.Dir(file); filepath.IsAbs(dir) && dir != path.Dir(dir); dir = path.Dir(dir) {
		if _, err := os.Stat(dir + "/go.mod"); err == nil {
			return dir + "/"
		}
	}
	return path.Dir(file) + "/"
}

// site returns the location of the call. Outside root, the directory is left out: it may name the user.
func (c caller) site(root string) sink.Site {
	frame := c.frame()
	if strings.HasPrefix(frame.Function, "runtime.") { // the call was deferred until a panic or t.Fatal
		return sink.Site{}
	}
	file, ok := strings.CutPrefix(frame.File, root)
	if !ok {
		file = path.Base(file)
	}
	return sink.Site{File: file, Line: frame.Line, Function: declaredName(frame.Function)}
}

// declaredName returns ticker for example.com/raft.(*Raft).ticker.func1. It uses no regular expression,
// whose sync.Pool would hide data races.
func declaredName(function string) string {
	for {
		dot := strings.LastIndexByte(strings.TrimSuffix(function, "[...]"), '.')
		name, _, _ := strings.Cut(strings.TrimSuffix(function[dot+1:], "[...]"), "-")
		switch strings.TrimRight(name, "0123456789") {
		case "", "func", "gowrap", "deferwrap":
			if dot >= 0 {
				function = function[:dot]
				continue
			}
		}
		return name
	}
}
