package logs

// ListChecks returns all checks in the order in which they run.
func ListChecks() (list []*messageCheck) {
	for _, step := range gateSteps {
		for _, c := range step.checks {
			list = append(list, c.messageCheck)
		}
	}
	return list
}

// NewInput returns the input of the checks.
var NewInput = newInput
