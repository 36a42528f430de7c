package statuses

import "slices"

// ListChecks returns all checks in the order in which they run.
func ListChecks() []*Check { return append(slices.Concat(statusChecks...), SilentVoter) }
