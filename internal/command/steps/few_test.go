//go:build !long

package steps_test

// tried is the number of recordings that TestDivided samples.
const tried = 8
