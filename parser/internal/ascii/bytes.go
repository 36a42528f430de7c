package ascii

import (
	"encoding/binary"
	"math/bits"
	"slices"
	"unsafe"
)

// Bytes returns the bytes of s without copying. The caller must not modify them.
func Bytes(s string) []byte { return unsafe.Slice(unsafe.StringData(s), len(s)) }

// String returns b as a string without copying. It aliases the line buffer, so the caller must not retain it.
func String(b []byte) string { return unsafe.String(unsafe.SliceData(b), len(b)) }

// IndexSpace returns the index of the first space at or after i, or -1. It searches at most 32 bytes, and may skip the last
// eight of the line.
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

// WithSpareCapacity returns s with at least SpareCapacity bytes of unused capacity.
func WithSpareCapacity(s []byte) []byte { return slices.Grow(s, SpareCapacity) }

// CloneWithSpareCapacity returns a copy of s with SpareCapacity bytes of unused capacity.
func CloneWithSpareCapacity(s []byte) []byte {
	return append(make([]byte, 0, len(s)+SpareCapacity), s...)
}

// MaskedWords packs the first 24 bytes of s into machine words. mask selects the bytes that are in use.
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

// OffsetIn returns the offset of part in s, or -1 if it is a copy.
func OffsetIn(s, part []byte) int {
	offset := uintptr(unsafe.Pointer(unsafe.SliceData(part))) - uintptr(unsafe.Pointer(unsafe.SliceData(s)))
	if offset >= uintptr(len(s)) {
		return -1
	}
	return int(offset)
}
