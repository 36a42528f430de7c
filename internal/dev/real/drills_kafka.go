package main

import "slices"

// kafkaDrills spreads the releases, the kinds of quorum and the layouts over the outages.
func kafkaDrills() []*Drill {
	list := slices.Concat(
		onProduct("kafka-4.3-dynamic", withBroker(controllersKilled), withBroker(directoryIDChanged), formattedStandalone),
		onProduct("kafka-4.3-static", withBroker(wrongClusterID), quorumStateEmpty),
		onProduct("kafka-3.9-dynamic", withBroker(unformatted)),
		onProduct("kafka-3.9-static", controllersKilled, withBroker(unformatted)),
	)
	for _, d := range list {
		d.Verify = checkKafkaVoters
	}
	return list
}

// withBroker separates the broker from the controllers.
func withBroker(d Drill) Drill {
	d.Machines, d.Outage = kafkaControllers+1, d.Outage+" (separate broker)"
	return d
}

// replaceDisk restarts m1 on an empty disk, after this command.
func replaceDisk(format string) func(*Stage) {
	return func(s *Stage) {
		s.odd = s.machines[:1]
		s.kill(1)
		s.wipe(1)
		s.format(format, 1)
		s.start(1)
	}
}

var (
	controllersKilled = Drill{Name: "two-killed", Outage: "2 of 3 controllers are killed with SIGKILL", Causes: noQuorum,
		Break: func(s *Stage) {
			s.odd = s.machines[:2]
			s.kill(1, 2)
		}}

	directoryIDChanged = Drill{Name: "directory-id-changed", Outage: "1 of 3 is formatted again and gets a new directory ID",
		Causes: []string{"membership-mismatch", "log-lost"}, Facts: []string{"formatted again", "have a leader"},
		Break: replaceDisk(kafkaFormat + kafkaID + " --no-initial-controllers")}

	wrongClusterID = Drill{Name: "wrong-cluster-id", Outage: "1 of 3 is formatted with another cluster ID",
		Causes: []string{"cluster-id-mismatch"}, Break: replaceDisk(kafkaFormat + "ZHJpbGwtY2x1c3Rlci0wMg")}

	unformatted = Drill{Name: "unformatted", Outage: "1 of 3 restarts on an unformatted disk",
		Causes: []string{"data-dir-missing", "membership-mismatch"}, Facts: []string{"cannot be restored", "formatted again", "have a leader"},
		Break: replaceDisk("true")}

	quorumStateEmpty = Drill{Name: "quorum-state-empty", Outage: "a crash empties the quorum-state file of the node with the only replica",
		Causes: []string{"log-corrupt"}, Facts: []string{"is empty", "have a leader"}, Break: func(s *Stage) {
			s.odd = s.machines[:1]
			s.kill(1)
			s.sh("truncate -s 0 "+s.product.dataDir+"/__cluster_metadata-0/quorum-state", 1)
			s.start(1)
		}}

	formattedStandalone = Drill{Name: "standalone", Outage: "all are formatted with --standalone, and two accept messages",
		Causes: []string{"one-node-groups"}, Facts: []string{"meant to be one cluster"}, Doomed: 20,
		Prepare: func(s *Stage) { s.product.format = kafkaFormat + kafkaID + " --standalone" },
		Break: func(s *Stage) {
			s.odd = s.machines[1:]
			s.write(20, 2)
		}}
)
