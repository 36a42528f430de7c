// Package shape compares lines apart from their numbers.
//
// The shape of a line is the line with 0 in place of each byte that may be part of a number or a
// hexadecimal id: 0 to 9 and a to f. On amd64, sixteen bytes are handled at a time with SSE2,
// which all such processors have. Elsewhere, and with the build tag purego, it is eight.
package shape

import (
	"encoding/binary"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// IsHex reports whether a shape has 0 in place of c.
func IsHex(c byte) bool { return c-'0' <= 9 || c-'a' <= 5 }

// Write writes the shape of line to dst, which must be at least as long, and returns that part of dst.
func Write(dst, line []byte) []byte {
	dst = dst[:len(line)]
	write(dst, line)
	return dst
}

// Matches reports whether line equals model in the bits that are set in mask.
func Matches(line, model, mask []byte) bool {
	return len(line) == len(model) && matches(line, model, mask[:len(line)])
}

func writePortable(dst, line []byte) {
	const ones, tops = 0x0101010101010101, 0x8080808080808080
	i := 0
	for ; i+8 <= len(line); i += 8 {
		x := binary.LittleEndian.Uint64(line[i:])
		low := x &^ tops
		digits := (low + (0x80-'0')*ones) &^ (low + (0x7f-'9')*ones)
		letters := (low + (0x80-'a')*ones) &^ (low + (0x7f-'f')*ones)
		hex := (digits | letters) &^ x & tops >> 7 * 0xff
		binary.LittleEndian.PutUint64(dst[i:], x&^hex|'0'*ones&hex)
	}

	for ; i < len(line); i++ {
		dst[i] = line[i]
		if IsHex(line[i]) {
			dst[i] = '0'
		}
	}
}

func matchesPortable(line, model, mask []byte) bool {
	var differences uint64
	i := 0
	for ; i+8 <= len(line); i += 8 {
		differences |= (binary.LittleEndian.Uint64(line[i:]) ^ binary.LittleEndian.Uint64(model[i:])) & binary.LittleEndian.Uint64(mask[i:])
	}
	for ; i < len(line); i++ {
		differences |= uint64((line[i] ^ model[i]) & mask[i])
	}
	return differences == 0
}

// Fold returns the shape of a text in lower case.
func Fold(s []byte) []byte {
	return Write(make([]byte, len(s)), ascii.AppendLower(nil, s))
}
