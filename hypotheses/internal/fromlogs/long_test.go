//go:build long

package fromlogs

func init() { isExhaustive = true }
