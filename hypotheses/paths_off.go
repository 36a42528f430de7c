//go:build !paths

package hypotheses

const followsPaths = false
