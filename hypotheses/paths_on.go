//go:build paths

package hypotheses

// followsPaths selects the judge of internal/programs for logs with messages.
const followsPaths = true
