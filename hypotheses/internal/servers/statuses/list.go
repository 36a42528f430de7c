package statuses

import "slices"

// ListChecks returns all checks in the order in which they run.
func ListChecks() []*statusCheck { return append(slices.Concat(statusChecks...), silentVoter) }

// Check is the type of the checks.
type Check = statusCheck
