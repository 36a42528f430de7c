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
// Scan writes files to an [Out]. Without a shared file system, route each one by the [Part] of its name. In map-reduce terms, the key
// is the part and the value is a named file:
//
//	AllParts   facts, which are small: to the judge of each part, and to the merge
//	NoPart     signs: to the merge
//	any other  events: to the judge of that part
//
// Every part from 0 to Parts-1 must be judged, even if it has no events. The merge takes the partial reports ([ReadPartial]), the
// facts and the signs.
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
