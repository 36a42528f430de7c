package ascii

import "math/bits"

// ReadUint returns the decimal number that s begins with, and its length. Both are 0 if it
// overflows.
func ReadUint(s []byte) (v uint64, n int) {
	const safeDigits = 19
	for n < len(s) && IsDigit(s[n]) {
		d := uint64(s[n] - '0')
		if n >= safeDigits && v > (1<<64-1-d)/10 {
			return 0, 0
		}
		v = v*10 + d
		n++
	}
	return v, n
}

// ParseUint reads all of s as a decimal number.
func ParseUint(s []byte) (uint64, bool) {
	v, n := ReadUint(s)
	return v, n > 0 && n == len(s)
}

// EightDigits returns the number at the start of the eight little-endian bytes of x, and how many
// digits it has.
func EightDigits(x uint64) (num uint64, n int) {
	const ones, tops = 0x0101010101010101, 0x8080808080808080
	x ^= '0' * ones // each digit becomes its value
	n = bits.TrailingZeros64(((x+0x76*ones)|x)&tops|1<<63) / 8
	if x>>63 == 0 && (x+0x76*ones)>>63 == 0 && n == 7 {
		n = 8
	}
	x <<= uint(8-n) * 8 % 64 // leading zeros
	x = x * 2561 >> 8 & 0x00ff00ff00ff00ff
	x = x * 6553601 >> 16 & 0x0000ffff0000ffff
	return x * 42949672960001 >> 32, n
}

// TwoDigits returns the number in the first two bytes of s, which must be digits.
func TwoDigits(s []byte) int { return int(s[0]-'0')*10 + int(s[1]-'0') }

// FourDigits is TwoDigits for four bytes.
func FourDigits(s []byte) int { return TwoDigits(s)*100 + TwoDigits(s[2:]) }

// ReadHex reads up to 16 lower-case hexadecimal digits, and returns their value and count.
func ReadHex(s []byte) (v uint64, n int) {
	for n < len(s) && n < 16 {
		c := s[n]
		switch {
		case IsDigit(c):
			v = v<<4 | uint64(c-'0')
		case c >= 'a' && c <= 'f':
			v = v<<4 | uint64(c-'a'+10)
		default:
			return v, n
		}
		n++
	}
	return v, n
}
