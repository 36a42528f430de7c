package check

// A Check is a named test of one input. Checks are not independent: their judge runs them in a fixed order, and may pass
// earlier results on through the input.
type Check[In, Out any] struct {
	Name string // such as "stalled-entry"
	Doc  string // what it finds, in one sentence
	Run  func(In) []Out
}
