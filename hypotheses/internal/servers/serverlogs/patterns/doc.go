// Package patterns finds the causes that no single line shows, by weighing evidence across lines and logs.
// [Explain] works on a history, in these steps:
//
//	incident.go   groups errors into incidents, and assigns each line to a suspect
//	observe_*.go  what the lines show about a suspect
//	cause_*.go    the causes, and the weight of each observation for them
//	weigh.go      picks the best-supported cause, then repeats for the unexplained lines
//	outcome.go    the effect of an incident on one group's writes (absence.go, ongoing.go)
package patterns
