package picture

// clocks sets each node's offset from the leader's clock if paired messages prove one, because arrows that go back in time
// are unreadable. The model keeps the logged timestamps, and the page adds the offset.
func (b *builder) clocks() {
	if b.Messages == nil {
		return
	}

	middle := b.laneOf(b.leader())
	if middle < 0 {
		return
	}

	for _, c := range b.Group.Ledgers.Clocks {
		from, to := b.laneOf(c.From), b.laneOf(c.To)
		isBounded := c.Low != nil && c.High != nil
		provesSkew := isBounded && (*c.Low > 0 || *c.High < 0)
		involvesLeader := from == middle || to == middle
		if !provesSkew || !involvesLeader || min(from, to) < 0 {
			continue
		}

		off, drift := (*c.Low+*c.High)/2000, 0.0
		if c.DriftPM != nil {
			drift = *c.DriftPM
		}

		if from == middle { // To is ahead
			b.m.Nodes[to].Shift, b.m.Nodes[to].Drift = -off, -drift
		} else {
			b.m.Nodes[from].Shift, b.m.Nodes[from].Drift = off, drift
		}
		b.m.Clock = middle
	}
}
