package cluster

import "fmt"

// The routine events of a run, which are no faults: its start, an idle period and its shutdown.

// bootAll starts the nodes, Virtual.StartGap apart.
func (c *cluster) bootAll() error {
	for i, b := range c.hosts {
		if b.absent {
			continue
		}
		if v := c.o.Virtual; v != nil && v.StartGap > 0 && i > 0 {
			c.clock.Sleep(c.ctx, v.StartGap)
		}
		if err := c.boot(b); err != nil {
			return fmt.Errorf("cluster: boot node %d: %w", b.id, err)
		}
	}
	return nil
}

// scheduleIdle pauses the client for Virtual.IdleFor.
func (c *cluster) scheduleIdle() {
	v := c.o.Virtual
	if v == nil || v.IdleFor <= 0 {
		return
	}
	c.tasks.Go(c.clock, func() {
		c.clock.Sleep(c.ctx, v.IdleAfter)
		c.clientPauses.Add(1)
		c.clock.Sleep(c.ctx, v.IdleFor)
		c.clientPauses.Add(-1)
	})
}

// stopInTurn stops the nodes Virtual.StopGap apart, so that the later ones log the loss of their peers. It adds the
// messages of that period to out.
func (c *cluster) stopInTurn(ctx *scope, out *Outcome) {
	v := c.o.Virtual
	if v == nil || v.StopGap <= 0 {
		return
	}

	for _, b := range c.hosts {
		if n := b.running(); n != nil && !b.pause.closed() { // a paused process handles no signal
			n.stop("shutdown")
			c.clock.Sleep(ctx, v.StopGap)
		}
	}

	c.o.truth.mu.Lock()
	defer c.o.truth.mu.Unlock()
	out.Messages = append(out.Messages[:0], c.o.truth.messages...)
}
