package calltrace

import "iter"

// CallsAndRecords yields the calls of all clusters in the order of time, each cluster's up to its gap or cutoff, and between them the
// well-formed records. One value of each pair is nil. The caller may keep them.
func (t *Trace) CallsAndRecords() iter.Seq2[*Call, *Record] { return t.replay(owned) }

func (t *Trace) replay(life lifetime) iter.Seq2[*Call, *Record] {
	return func(yield func(*Call, *Record) bool) {
		ticks := t.newCountdown()
		for c := range t.merge(life) {
			n := c.Instance
			if n == nil {
				if r := c.asRecord(); r != nil && r.isJudged() && !yield(nil, r) {
					return
				}
				continue
			}
			if gap := n.Cluster.Gap; gap != nil && c.Time > gap.Time || !c.isJudged() {
				continue
			}

			switch c.Op {
			case Tick:
				ticks.tick(n)
			case Drop:
				c.IsOutlived = ticks.lasting[n.Cluster.number] > 0
			}
			if !yield(c, nil) {
				return
			}
		}
	}
}

// asRecord returns nil unless the line of c is a record about a known instance.
func (c *Call) asRecord() *Record {
	r := c.record
	if r == nil {
		return nil
	}

	r.Call = c
	r.Of = c.process.instances[r.instance]
	if r.Of == nil {
		return nil
	}
	return r
}

// A countdown knows how many ticks are still to come in a pass.
type countdown struct {
	left    []int // by Instance.number
	lasting []int // by Cluster.number: the instances that will tick for another election timeout
}

func (t *Trace) newCountdown() countdown {
	d := countdown{left: make([]int, len(t.instances)), lasting: make([]int, len(t.Clusters))}
	for _, n := range t.instances {
		d.left[n.number] = n.ticks
		if n.ticks >= n.ElectionTick {
			d.lasting[n.Cluster.number]++
		}
	}
	return d
}

func (d countdown) tick(n *Instance) {
	if d.left[n.number] == n.ElectionTick {
		d.lasting[n.Cluster.number]--
	}
	d.left[n.number]--
}
