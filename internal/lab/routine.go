package lab

import "time"

// RoutineSeeds is the first seed that also draws routine events. Lower seeds keep their logs, because regression tests and
// users' scripts name them.
const RoutineSeeds = 101

// drawRoutine adds what healthy deployments also log, each to half of the runs: reordered messages, a staggered start, an
// idle period and a graceful shutdown. It returns how much later the fault must begin.
func (p *Plan) drawRoutine(election time.Duration) (delay time.Duration) {
	if p.Seed < RoutineSeeds {
		return 0
	}

	rng, conf, v := source(p.Seed, "routine "+p.Case.Name), &p.Config, p.Config.Virtual
	if rng.IntN(2) == 0 {
		// As if each message were sent by a task of its own. A delay near the heartbeat interval would be a slow network.
		v.Streams, v.Stray = true, times(conf.Tick, between(rng, 0.05, 0.5))
	}
	if rng.IntN(2) == 0 {
		v.StopGap = min(times(election, between(rng, 0.1, 2)), time.Second)
	}
	if p.Case.At == 0 && p.Case.Name != "healthy" {
		return 0 // the fault is set up on all nodes before the first message
	}
	if rng.IntN(2) == 0 {
		v.StartGap = times(election, between(rng, 0.2, 4))
	}

	if rng.IntN(2) == 0 {
		v.IdleAfter, v.IdleFor = times(election, between(rng, 2, 4)), times(election, between(rng, 2, 8))
	}
	return time.Duration(conf.Nodes-1)*v.StartGap + v.IdleFor
}
