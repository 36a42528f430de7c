package main

// An answerGrade rates the answer, which describes the end of the logs, against the truth.
type answerGrade string

const (
	answerRight answerGrade = "right" // a true cause, or none in a healthy run, and a state that fits
	answerNear  answerGrade = "near"  // nothing is false, but the cause is missing or the fault has healed unnoticed
	answerOpen  answerGrade = "open"  // neither a state nor a true cause
	answerFalse answerGrade = "FALSE" // a false state, or an untrue cause that is not marked as a guess
)

// gradeAnswer grades a, which is nil if nothing was read.
func gradeAnswer(t *Truth, a *answer) answerGrade {
	if a == nil {
		return answerOpen
	}
	isHealed := t.End != nil
	reportsFault := a.State == "down" || a.State == "impaired"
	isClusterDown := a.State == "down" && a.Scope == "cluster"
	faultPersists := !t.Healthy && !isHealed
	deniesFault := a.State == "fine" || a.State == "recovered" && t.Impact == "blocked"
	switch {
	case t.Healthy && a.State == "fine":
		return answerRight
	case t.Healthy && reportsFault, isClusterDown && (isHealed || t.hadNoImpact()):
		return answerFalse
	case faultPersists && deniesFault:
		return answerFalse
	case a.Cause != "" && a.Certainty != "possible" && !t.isCause(a.Cause):
		return answerFalse
	case a.State == "open" && (t.Healthy || !t.isCause(a.Cause)):
		return answerOpen
	case t.Healthy, t.isCause(a.Cause) && !(isHealed && reportsFault):
		return answerRight
	}
	return answerNear
}
