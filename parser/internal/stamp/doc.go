// Package stamp reads the times of log lines.
//
// A [Clock] reads the stamp at the start of a text ([Clock.Read]) or finds one in any spelling
// within a line ([Clock.Find]). [FindDayOrder] decides for a source whether 05/06/2024 is in May
// or June. A stamp without a year or a day gets them from the time at which the source was
// written, and is marked with a [Guess]. A [Calendar] then corrects it by the other lines of
// its stream.
package stamp
