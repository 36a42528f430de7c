//go:build !race

package probe

func raftdiagRaceDisable() {}
func raftdiagRaceEnable()  {}
