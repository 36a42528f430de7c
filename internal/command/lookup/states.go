package lookup

import "strings"

// A State explains a label with which a report begins.
type State struct {
	Label string
	JSON  string // the value of answer.state; empty if the label is not a state there
	Title string
	Means string
	Step  string
}

// States lists the labels, the most severe first.
func States() []State {
	return []State{
		{"UNSAFE", "", "a Raft safety property is violated",
			"The logs show something that Raft must never allow, such as two leaders in one term " +
				"or different entries committed at one index. " +
				"Committed data may be lost or inconsistent. In JSON, answer.unsafe is true.",
			"Stop writes, and back up every node's data directory before you restart or repair anything."},
		{"DOWN", "down", "writes fail at the end of the logs",
			"When the logs end, the cluster cannot commit writes. If the headline is about one node, that node is down and is not " +
				"expected to recover by itself; the rest of the cluster may still work.",
			"Follow the report's next step. Add --full for the recovery procedures."},
		{"IMPAIRED", "impaired", "a fault persists, but no outage is shown",
			"When the logs end, a fault is still present, such as an unreachable follower, a slow disk or repeated elections. " +
				"The logs do not show a complete outage, but one more failure may cause one.",
			"Fix the fault before you restart, upgrade or remove another member."},
		{"UNKNOWN", "open", "the logs do not show whether the cluster is healthy",
			"The logs are too short, come from too few nodes or end in an error that raftdiag does not recognise. This is not an all-clear.",
			"Add the other nodes' logs, starting a few minutes before the first error. raftdiag explain commands lists status commands " +
				"whose output also helps."},
		{"RECOVERED", "recovered", "an incident occurred and has ended",
			"The logs show an incident, and later lines show that it ended. The headline says what happened, when and for how long.",
			"Read the reported cause, since the incident can recur until it is fixed."},
		{"OK", "fine", "the logs show no fault",
			"raftdiag recognised the lines, and none of them shows a fault. This covers only the nodes and the period in these logs.",
			"If clients still see errors, check that the logs include every node and the time of those errors."},
	}
}

// FindState returns the state with this label or JSON value, ignoring case.
func FindState(name string) (State, bool) {
	for _, s := range States() {
		if strings.EqualFold(name, s.Label) || name != "" && strings.EqualFold(name, s.JSON) {
			return s, true
		}
	}
	return State{}, false
}

// Card returns the state's explanation.
func (s State) Card() Card {
	c := Card{Title: s.Label + ": " + s.Title}
	c.add("Meaning", s.Means)
	c.add("Next step", s.Step)
	if s.JSON != "" {
		c.add("JSON", `answer.state is "`+s.JSON+`".`)
	}
	return c
}
