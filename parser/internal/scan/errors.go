package scan

import (
	"bytes"

	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// Trouble classifies the error in a text.
func Trouble(text []byte) model.Trouble { return errclass.Trouble(ascii.String(text)) }

// IsSpecific reports whether an error class identifies what went wrong.
func IsSpecific(t model.Trouble) bool {
	return t != model.NoTrouble && t != model.UnclearTrouble && t != model.Unavailable
}

// IsExhausted reports whether the process has run out of memory or file descriptors.
func IsExhausted(t model.Trouble) bool {
	return t == model.TooManyFiles || t == model.OutOfMemory
}

// IsStorageError reports whether an error class concerns a disk or a file.
func IsStorageError(t model.Trouble) bool {
	switch t {
	case model.DiskFull, model.DiskBroken, model.Corrupted, model.PermissionDenied:
		return true
	}
	return false
}

// BeginsWord reports whether a word of the texts begins with one of words.
func BeginsWord(words []string, texts ...[]byte) bool {
	for _, text := range texts {
		text = bytes.ToLower(text[:min(len(text), 512)])
		for _, word := range words {
			if at := bytes.Index(text, []byte(word)); at >= 0 && !ascii.IsLower(ascii.At(text, at-1)) {
				return true
			}
		}
	}
	return false
}
