// Package answer has the parts of an answer that the judges, the remedies and the outputs share: its state, its sentences, its steps,
// lookups in a group, and the description of a single finding ([Source.OfEpisode], [Source.OfViolation]).
//
// It sets no answer in a report. Package hypotheses does that.
//
// # The state
//
// Package decision chooses the [Subject] of an answer, and [Conclude] writes the state and the headline for it. No other function
// writes those two fields, except in the judges of servers' logs, status outputs, data directories and openraft's log, and in
// recovery.go. TestOneFunctionConcludes in internal/dev/repo lists the exceptions.
//
//	conclude.go       selects the function that gives the state, by the [Topic]
//	state.go          computes it from a group's episodes, violations and breaches ([Source.StateOfGroup])
//	state_outside.go  computes it from a stress run's journal, a test's panic or the rules of a trace
//	incidents.go      the state during one incident ([stateDuring])
//
// An ongoing episode with a span has the state that its account gave that span.
//
// # The group
//
// The packages below this one supply further parts of a report:
//
//	inpod    rewrites its commands for members that run in Kubernetes pods
//	latency  the percentiles and slowdowns of the writes that package timeline measures
//
// Of the groups of internal/, these three may import base, catalog and input. Only latency imports package timeline.
package answer
