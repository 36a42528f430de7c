// Package stamp reads the times of log lines.
//
// A [Clock] parses the timestamp at the start of a text ([Clock.Read]) or finds one in any format within a line
// ([Clock.Find]). [FindDayOrder] decides for a source whether 05/06/2024 is in May or June. A missing year or day is taken
// from the time at which the source was written, and marked with a [Guess]. A [Calendar] then corrects it from the other
// lines of the stream.
package stamp
