// Package simapp simulates an application that logs the documented statements (internal/catalog/stage).
//
//	paperraft.Config ─SimulatePaper─┐
//	                                ├─► Logs ─AddNoise─► Logs ─Write─► simlog.Files
//	lab.Run ──────────FromEtcd──────┘
//
// [Placements] decide where the program logs a statement, and [Noise] what else it logs. Package simlog prints the lines, in a
// style. Each of the three can be drawn from a seed, and changed without the others. No step modifies its input.
//
// The package does not use the parser that it tests.
package simapp
