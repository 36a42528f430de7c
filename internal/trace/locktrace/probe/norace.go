//go:build !race

package probe

const raftdiagHasRaceDetector = false

func raftdiagRaceDisable() {}
func raftdiagRaceEnable()  {}
