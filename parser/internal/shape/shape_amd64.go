//go:build !purego

package shape

// vectorBytes is the minimum length for the assembly functions. Their last vector overlaps the previous one, so they never
// touch memory past the end of a slice.
const vectorBytes = 16

func write(dst, line []byte) {
	if len(line) < vectorBytes {
		writePortable(dst, line)
		return
	}
	writeSSE2(&dst[0], &line[0], len(line))
}

func matches(line, model, mask []byte) bool {
	if len(line) < vectorBytes {
		return matchesPortable(line, model, mask)
	}
	return matchesSSE2(&line[0], &model[0], &mask[0], len(line))
}

//go:noescape
func writeSSE2(dst, line *byte, n int)

//go:noescape
func matchesSSE2(line, model, mask *byte, n int) bool
