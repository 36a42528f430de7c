// Package ordinary runs the simulated Rafts under the conditions of everyday deployments: slow or changing networks and disks,
// any load, any membership, routine failures, and incomplete logs. Two runs in three also have a fault that lasts.
//
//	seed ─Draw─► Conditions ─Simulator.Run─► Run ─┬─Files─► the documented statements
//	                                              └─Truth─► Truth ─Grade(report)─► Grade
//
// [RunBug] replaces the fault by the scenario of a bug in the paper's Raft, and places the statements loosely.
// A [Stress] puts that Raft through kills, restarts and pauses, with any bug or mutant.
// [RunJournaled] does so as raftdiag stress would, and writes its folder.
//
// The truth comes from the simulator's records, and says whether the logs can decide a stall. Other runs place the
// statements as documented. The package uses nothing of raftdiag but the statements and the types of a report and a journal.
package ordinary
