//go:build race

package probe

import raftdiagRuntime "runtime"

func raftdiagRaceDisable() { raftdiagRuntime.RaceDisable() }
func raftdiagRaceEnable()  { raftdiagRuntime.RaceEnable() }
