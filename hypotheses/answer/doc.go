// Package answer makes the answer of a group from its findings, and has the lookups that the judges, the remedies and the outputs share.
//
//	judges ──► model.Findings ──► Choose ──► model.Answer ──► outputs
//
// [Source.Choose] is the only function that makes an answer, and nothing changes one afterwards. What the reader of the logs knows
// ([Reading]), where a write stops ([Location]) and what raftdiag stress observed are inputs of it.
//
//	choose.go       the answer, and its copies for a report or another installation
//	stress_join.go  which finding of the logs explains the outcome of a stress run
//	steps_order.go  the order of the steps, and the guards around those that destroy data
//	reading.go      what is said about lines that were guessed, or not read
//
// # Findings
//
// Package decision says which evidence leads. These files turn it into findings:
//
//	episode.go      an episode, with the sentences of episode_sentences.go and the states of state.go
//	violation.go    an impossible state
//	explanation.go  a broken rule
//	stress.go       the journal of a stress run
//	observation.go  an inferred cause in a program, as what was observed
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
