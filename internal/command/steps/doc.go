// Package steps diagnoses a Raft cluster in three steps that can run on many machines:
//
//	Scan    parses logs and writes their events, partitioned by Raft group
//	Judge   analyzes the groups of one part
//	Merge   combines all parts into one report
//
// The report equals that of package diagnose for the same logs, however the work was
// divided. The commands raftdiag scan, judge and merge run these functions on
// directories.
//
// # In a pipeline
//
// Scan writes files to an [Out]. Without a shared file system, collect them in memory
// with [Files] and route each one by its name:
//
//	var scan steps.Files
//	err := steps.Scan(ctx, []string{"node1.log"}, &scan, steps.ScanOptions{Parts: 64, KeepLines: true})
//	scan.Each(func(name string, data []byte) {
//		switch part := steps.Part(name); part {
//		case steps.AllParts: // facts: small; to the judge of each part, and to the merge
//		case steps.NoPart:   // signs: to the merge
//		default:             // events: to the judge of this part
//		}
//	})
//
// In map-reduce terms, the key is the part and the value is a named file. Group the files
// by part, and broadcast the facts. The worker for part 7 adds its files to a Files
// (Files.Put), in any order, and calls
//
//	err := steps.Judge(ctx, []fs.FS{&files}, 7, &partial, steps.JudgeOptions{})
//
// Every part from 0 to Parts-1 must be judged, even if it has no events. The merge
// takes the partial reports (ReadPartial), the facts and the signs:
//
//	m, err := steps.Merge(ctx, []fs.FS{&files}, partials, steps.MergeOptions{})
//
// and m.Report is the report.
//
// # Retries
//
// The same input produces the same file names and bytes, so a step can be retried and its
// output overwritten.
//
// # Dividing the logs
//
// Pass all files of a rotated log, such as node1.log.1 and node1.log, to the same Scan.
// Other logs can be divided freely, but their names must differ. Use [ScanOptions].Under
// if several machines use the same path.
//
// # Quotes
//
// Judge and Merge read the lines that the report quotes from the paths given to Scan. If
// those are not accessible, set [ScanOptions].KeepLines, which makes the files about as
// large as compressed logs.
package steps
