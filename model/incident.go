package model

// An Incident is a period in which a group had a fault: one episode, or several that overlap, such as a member that is down and the outage
// that follows from it; its state, hypothesis and cause are those of its main episode.
type Incident struct {
	Start   *string `json:"start"`   // when it began, RFC 3339; null in logs without timestamps
	End     *string `json:"end"`     // when it ended; null while it lasts, and in logs without timestamps
	Ongoing bool    `json:"ongoing"` // whether it lasts to the end of the logs

	State        AnswerState `json:"state"`                // the state of the group while it lasted, or at the end of the logs
	FailurePoint *string     `json:"failure_point"`        // the hypothesis that is confirmed, for the group or for the nodes named
	OpenPoints   []string    `json:"open_points,omitzero"` // the hypotheses between which the lines do not decide
	Nodes        []string    `json:"nodes"`                // the nodes that it is about
	Cause        *string     `json:"cause"`                // a name from the cause catalogue
	Certainty    Certainty   `json:"certainty"`            // of the cause; without one, of the state
	Headline     string      `json:"headline"`             // what happened, in one or two sentences
	Evidence     []Quote     `json:"evidence"`             // the lines that show it, the strongest first

	Episodes []int `json:"episodes"` // indexes into the group's episodes; the first is the main one
}
