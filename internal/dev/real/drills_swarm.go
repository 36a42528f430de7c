package main

// swarmDrills are the outages of Docker Swarm. m1 creates the swarm, and so leads when an outage begins.
func swarmDrills() []*Drill {
	list := onProduct("swarm", twoKilled, majorityLost)
	for _, d := range list {
		d.Verify = checkManagers
	}
	return list
}
