//go:build race

package probe

import raftdiagRuntime "runtime"

const raftdiagHasRaceDetector = true

func raftdiagRaceDisable() { raftdiagRuntime.RaceDisable() }
func raftdiagRaceEnable()  { raftdiagRuntime.RaceEnable() }
