package messages

// ListChecks returns all checks in the order in which they run.
func ListChecks() (list []*Check) {
	for _, step := range gateSteps {
		for _, c := range step.checks {
			list = append(list, c.Check)
		}
	}
	return list
}
