//go:build !long

package main

// Long enables the slow tests; see make long.
const Long = false
