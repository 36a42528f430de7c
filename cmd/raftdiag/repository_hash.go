package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"unicode/utf16"
)

// maxHashedFile is more than any source file has. The lines of larger logs get no hash.
const maxHashedFile = 4 << 20

// HashLine implements report.LineHasher.
func (r repository) HashLine(path string, line int64) string {
	path = filepath.Join(r.root, filepath.FromSlash(path))
	info, err := os.Stat(path)
	if err != nil || !info.Mode().IsRegular() || info.Size() > maxHashedFile {
		return ""
	}

	text, err := os.ReadFile(path)
	if err != nil {
		return ""
	}
	return hashLine(string(text), line)
}

// hashLine returns the fingerprint that GitHub's upload action computes for a line, or "" if text has no such line. The action
// warns of any other value.
//
// The fingerprint is a polynomial hash of the 100 UTF-16 code units from the start of the line on, not counting spaces and tabs,
// and the number of lines up to this one that have that hash.
func hashLine(text string, line int64) string {
	const (
		window    = 100
		base      = 37
		endOfFile = 0xFFFF
	)

	text = strings.NewReplacer("\r\n", "\n", "\r", "\n", " ", "", "\t", "").Replace(text)
	units := append(utf16.Encode([]rune(text)), endOfFile)
	length := len(units)
	units = append(units, make([]uint16, window)...)

	seen := map[uint64]int{}
	for start := range length {
		if start > 0 && units[start-1] != '\n' {
			continue
		}

		var hash uint64
		for _, unit := range units[start : start+window] {
			hash = hash*base + uint64(unit)
		}
		seen[hash]++

		line--
		if line == 0 {
			return fmt.Sprintf("%x:%d", hash, seen[hash])
		}
	}
	return ""
}
