//go:build long

package steps_test

// tried is large enough for TestDivided to use every recording.
const tried = 1 << 20
