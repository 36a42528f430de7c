//go:build !amd64 || purego

package shape

func write(dst, line []byte) { writePortable(dst, line) }

func matches(line, model, mask []byte) bool { return matchesPortable(line, model, mask) }
