package ascii

import (
	"encoding/binary"
	"math/bits"
	"slices"
	"unsafe"
)

// Bytes are the bytes of a string that is part of a line.
func Bytes(s string) []byte { return unsafe.Slice(unsafe.StringData(s), len(s)) }

// String is a part of a line as a string, which must not be kept.
func String(b []byte) string { return unsafe.String(unsafe.SliceData(b), len(b)) }

// IndexSpace is the place of the first space at or after i, if it is one of the
// next 32 bytes but for the line's last eight, or -1.
func IndexSpace(line []byte, i int) int {
	const ones, tops = 0x0101010101010101, 0x8080808080808080
	for end := i + 32; i < end && i+8 < len(line); i += 8 {
		x := binary.LittleEndian.Uint64(line[i:]) ^ ' '*ones
		if m := (x - ones) &^ x & tops; m != 0 {
			return i + bits.TrailingZeros64(m)/8
		}
	}
	return -1
}

// SpareCapacity is how many bytes a reader that compares whole words may load beyond the end of a text.
const SpareCapacity = 40

// WithSpareCapacity gives a buffer that much room after its end.
func WithSpareCapacity(s []byte) []byte { return slices.Grow(s, SpareCapacity) }

// CloneWithSpareCapacity is a copy of s with such room.
func CloneWithSpareCapacity(s []byte) []byte {
	return append(make([]byte, 0, len(s)+SpareCapacity), s...)
}

// MaskedWords is a text of at most 24 bytes as words, and the masks of those.
func MaskedWords(s string) (mask, word [3]uint64) {
	var text, ones [24]byte
	for i := range copy(text[:], s) {
		ones[i] = 0xff
	}
	for i := range word {
		word[i], mask[i] = binary.LittleEndian.Uint64(text[8*i:]), binary.LittleEndian.Uint64(ones[8*i:])
	}
	return mask, word
}
