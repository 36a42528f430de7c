package model

import "strconv"

// A Stretch is the part of a program in which a stuck message ends: the code between two of its statements.
type Stretch struct {
	Passed StatementSite `json:"passed"` // the last statement that the message passed

	// Missed is the next statement on its way, which it did not reach; absent if the Ready loop has stopped after passed.
	Missed *StatementSite `json:"missed,omitempty"`

	// NextStep says which code to read, and what to look for, in whole sentences.
	NextStep string `json:"next_step"`
}

// HasLineOfCode reports whether the logger has recorded where either statement is.
func (s *Stretch) HasLineOfCode() bool {
	return s.Passed.At != nil || s.Missed != nil && s.Missed.At != nil
}

// A StatementSite is one of the documented statements in a program.
type StatementSite struct {
	Statement string    `json:"statement"`    // its text, such as "sending message"
	Nodes     []string  `json:"nodes"`        // the nodes that run it
	At        *Location `json:"at,omitempty"` // its line of code; absent unless the logger records its caller, and that is no wrapper
}

// String returns the statement in quotes, with its line of code if that is known.
func (s *StatementSite) String() string {
	if s.At == nil {
		return strconv.Quote(s.Statement)
	}
	return strconv.Quote(s.Statement) + " (" + s.At.String() + ")"
}
