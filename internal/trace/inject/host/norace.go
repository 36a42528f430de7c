//go:build !race

package host

// HasRaceDetector is set in a build with -race.
const HasRaceDetector = false

// RaceOff hides the goroutine's synchronization from the race detector.
func RaceOff() {}

// RaceOn ends RaceOff.
func RaceOn() {}
