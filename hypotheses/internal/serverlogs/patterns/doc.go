// Package patterns finds the causes that only several lines or several logs show together.
// [Explain] works on a history, in these steps:
//
//	incident.go   trouble that belongs together, and the member that each line makes suspect
//	observe_*.go  what the lines show of a suspect
//	cause_*.go    the causes, and what each observation weighs for them
//	weigh.go      the cause that explains most, then the next one for the rest
//	outcome.go    the failure point of an incident in one group
package patterns
