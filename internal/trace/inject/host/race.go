//go:build race

package host

import "runtime"

// HasRaceDetector is set in a build with -race.
const HasRaceDetector = true

// RaceOff hides the goroutine's synchronization from the race detector.
func RaceOff() { runtime.RaceDisable() }

// RaceOn ends RaceOff.
func RaceOn() { runtime.RaceEnable() }
