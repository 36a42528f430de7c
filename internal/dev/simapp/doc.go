// Package simapp simulates an application that logs the documented statements (internal/catalog/stage).
//
//	paperraft.Config ─SimulatePaper─┐
//	                                ├─► Logs ─AddNoise─► Logs ─Style.Write─► Files
//	lab.Run ──────────FromEtcd──────┘
//
// [Placements] decide where the program logs a statement, [Noise] what else it logs, and a [Style] how lines look and into
// which files they go. Each can be drawn from a seed, and changed without the others. No step modifies its input.
//
// Package simlog encodes the lines. Neither uses the parser that they test.
package simapp
