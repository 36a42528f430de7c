//go:build ignore

package hooks

import (
	"hash/crc32"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"unicode/utf8"
)

// A raftdiagJSON is a part of a line. Each field starts with a comma.
// Packages fmt and encoding/json are avoided, because their pools order goroutines for the race detector.
type raftdiagJSON []byte

func (b raftdiagJSON) raw(s string) raftdiagJSON           { return append(b, s...) }
func (b raftdiagJSON) uint(n uint64) raftdiagJSON          { return strconv.AppendUint(b, n, 10) }
func (b raftdiagJSON) key(k string) raftdiagJSON           { return b.raw(`,"`).raw(k).raw(`":`) }
func (b raftdiagJSON) num(k string, n uint64) raftdiagJSON { return b.key(k).uint(n) }
func (b raftdiagJSON) open() raftdiagJSON                  { return b.raw(`,"call":{"pid":`).uint(uint64(raftdiagPID)) }

// comma starts a value in an array.
func (b raftdiagJSON) comma() raftdiagJSON {
	if n := len(b); n > 0 && b[n-1] != '[' && b[n-1] != ':' {
		return append(b, ',')
	}
	return b
}

// flag and text leave out a zero value.
func (b raftdiagJSON) flag(k string, isSet bool) raftdiagJSON {
	if isSet {
		return b.key(k).raw("true")
	}
	return b
}

func (b raftdiagJSON) text(k, s string) raftdiagJSON {
	if s == "" {
		return b
	}
	return b.key(k).quoted(s)
}

func (b raftdiagJSON) quoted(s string) raftdiagJSON {
	b = b.raw(`"`)
	for _, r := range s {
		switch {
		case r == '"' || r == '\\':
			b = append(b, '\\', byte(r))
		case r == '\n':
			b = b.raw(`\n`)
		case r == '\t':
			b = b.raw(`\t`)
		case r < ' ':
			b = b.raw(`\u00`).raw(strconv.FormatInt(int64(0x100+r), 16)[1:])
		default:
			b = utf8.AppendRune(b, r)
		}
	}
	return b.raw(`"`)
}

// raftdiagHash is 0 only for an empty payload.
func raftdiagHash(data []byte) uint64 {
	if sum := crc32.ChecksumIEEE(data); sum != 0 || len(data) == 0 {
		return uint64(sum)
	}
	return 1
}

// A raftdiagSite is the top of a stack. It has no pointers, so that goroutines can share it unseen by the race detector.
type raftdiagSite [6]uintptr

var raftdiagPackage = reflect.TypeOf(raftdiagSite{}).PkgPath() + "."

// raftdiagCaller returns the callers of the function that calls it.
func raftdiagCaller() (at raftdiagSite) {
	runtime.Callers(3, at[:])
	return at
}

// raftdiagSiteTexts caches the text of each site, because finding its line costs more than the rest of a call.
// The runtime's lock guards it. A collision replaces the older site.
var raftdiagSiteTexts [1024]struct {
	at   raftdiagSite
	text string
}

// appendTo adds the first frame outside the library. The lock must not be held.
//
//go:norace
func (at raftdiagSite) appendTo(b raftdiagJSON) raftdiagJSON {
	if at[0] == 0 {
		return b
	}

	sum := uintptr(0)
	for _, pc := range at {
		sum = sum*31 + pc
	}
	slot := &raftdiagSiteTexts[sum%uintptr(len(raftdiagSiteTexts))]

	raftdiagLock()
	text, isKnown := slot.text, slot.at == at
	raftdiagUnlock()

	if !isKnown {
		text = string(at.describe(nil))
		raftdiagLock()
		slot.at, slot.text = at, text
		raftdiagUnlock()
	}

	return b.raw(raftdiagOwn(text))
}

func (at raftdiagSite) describe(b raftdiagJSON) raftdiagJSON {
	frames := runtime.CallersFrames(at[:])
	for hasMore := at[0] != 0; hasMore; {
		var f runtime.Frame
		f, hasMore = frames.Next()
		if f.File == "" || strings.HasPrefix(f.Function, "runtime.") {
			break
		}

		if !strings.HasPrefix(f.Function, raftdiagPackage) {
			return b.text("at", raftdiagRelative(f.File)+":"+strconv.Itoa(f.Line)).text("func", raftdiagDeclared(f.Function))
		}
	}
	return b
}

// raftdiagRelative shortens the path of a file in the main module, also after -trimpath, or in the module cache.
func raftdiagRelative(file string) string {
	if strings.HasPrefix(file, raftdiagRoot) {
		return file[len(raftdiagRoot):]
	}
	if _, cached, ok := strings.Cut(file, "/pkg/mod/"); ok {
		return cached
	}
	if raftdiagModule == "/" {
		return file
	}
	return strings.TrimPrefix(file, raftdiagModule)
}

// raftdiagDeclared returns run for example.com/kv.(*node).run.func1.
func raftdiagDeclared(function string) string {
	for {
		function = strings.TrimSuffix(function, "[...]")
		dot := strings.LastIndexByte(function, '.')
		name, _, _ := strings.Cut(function[dot+1:], "-")

		stem := strings.TrimRight(name, "0123456789")
		isClosure := stem == "" || stem == "func" || stem == "gowrap" || stem == "deferwrap"
		if dot < 0 || !isClosure {
			return name
		}
		function = function[:dot]
	}
}
