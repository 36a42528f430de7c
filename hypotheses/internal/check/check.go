package check

// A Check is a named question to one input. It sees no result of another check.
type Check[In, Out any] struct {
	Name     string // such as "stalled-entry"
	Doc      string // what it finds, in one sentence
	Fallback bool   // it runs only if no earlier check has a result for the group
	Run      func(In) []Out
}
