//go:build long

package hypotheses_test

func init() { isExhaustive = true }
