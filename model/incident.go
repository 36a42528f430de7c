package model

// An Incident is a period in which a group had a fault: one episode, or several that overlap, such as a member that is down and the
// outage that follows from it. Its state, hypothesis and cause are those of its main episode.
type Incident struct {
	Start   *string `json:"start"` // RFC 3339; nil in logs without timestamps
	End     *string `json:"end"`   // nil while it lasts, and in such logs
	Ongoing bool    `json:"ongoing"`

	State        AnswerState `json:"state"` // while it lasted, or now: down, impaired or open
	FailurePoint *string     `json:"failure_point"`
	OpenPoints   []string    `json:"open_points,omitzero"` // as in Answer
	Nodes        []string    `json:"nodes"`
	Cause        *string     `json:"cause"`     // a name from the cause catalogue
	Certainty    Certainty   `json:"certainty"` // of the cause; without one, of the state
	Headline     string      `json:"headline"`
	Evidence     []Quote     `json:"evidence"`

	// Episodes are indexes into those of the group. The first is the main one.
	Episodes []int `json:"episodes"`
}
