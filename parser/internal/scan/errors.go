package scan

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/errclass"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// Trouble returns the class of the error in a text.
func Trouble(text []byte) raftdiag.Trouble { return errclass.Trouble(ascii.String(text)) }

// IsSpecific reports whether a class of errors says what went wrong.
func IsSpecific(t raftdiag.Trouble) bool {
	return t != raftdiag.NoTrouble && t != raftdiag.UnclearTrouble && t != raftdiag.Unavailable
}

// IsExhausted reports whether the process has run out of memory or file descriptors.
func IsExhausted(t raftdiag.Trouble) bool {
	return t == raftdiag.TooManyFiles || t == raftdiag.OutOfMemory
}

// IsOfDisk reports whether a trouble is one of disks.
func IsOfDisk(t raftdiag.Trouble) bool {
	return t == raftdiag.DiskFull || t == raftdiag.DiskBroken || t == raftdiag.Corrupted || t == raftdiag.PermissionDenied
}

// BeginsWord reports whether a word of the texts begins with one of words.
func BeginsWord(words []string, texts ...[]byte) bool {
	for _, text := range texts {
		text = bytes.ToLower(text[:min(len(text), 512)])
		for _, word := range words {
			if at := bytes.Index(text, []byte(word)); at == 0 || at > 0 && (text[at-1] < 'a' || text[at-1] > 'z') {
				return true
			}
		}
	}
	return false
}
