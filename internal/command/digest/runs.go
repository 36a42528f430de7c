package digest

import "slices"

// A run is a sequence of lines without a long pause. Its bounds are nanoseconds, or line numbers in a log without
// timestamps.
type run struct{ from, to, count int64 }

// maxRuns is how many runs are kept apart. The pauses between them are the longest ones.
const maxRuns = 12

// runs are in the order of time and do not overlap.
type runs []run

// add accepts lines in any order, and merges the two nearest runs if there are too many.
func (rs *runs) add(at int64) {
	list := *rs
	i := len(list)
	for i > 0 && list[i-1].from > at {
		i--
	}

	if i > 0 && at <= list[i-1].to {
		list[i-1].count++
		return
	}

	list = slices.Insert(list, i, run{at, at, 1})
	if len(list) > maxRuns {
		nearest := 1
		for k := 2; k < len(list); k++ {
			if list.pauseBefore(k) < list.pauseBefore(nearest) {
				nearest = k
			}
		}
		list[nearest-1].to = list[nearest].to
		list[nearest-1].count += list[nearest].count
		list = slices.Delete(list, nearest, nearest+1)
	}
	*rs = list
}

func (rs runs) pauseBefore(i int) int64 { return rs[i].from - rs[i-1].to }
func (rs runs) first() int64            { return rs[0].from }
func (rs runs) last() int64             { return rs[len(rs)-1].to }

func (rs runs) count() (n int64) {
	for _, r := range rs {
		n += r.count
	}
	return n
}

// A scale holds the thresholds for a pause, in the unit of the runs.
type scale struct{ shortest, always int64 }

// pauseFactor is how many of its usual intervals a kind of line must be missing for a pause.
const pauseFactor = 10

// pause returns the shortest gap that separates two runs.
func (rs runs) pause(s scale) int64 {
	var length int64
	for _, r := range rs {
		length += r.to - r.from
	}
	intervals := rs.count() - int64(len(rs))
	if intervals < maxRuns {
		return s.always
	}
	return max(s.shortest, pauseFactor*(length/intervals))
}

// joined merges the runs whose gaps are too short to be pauses.
func (rs runs) joined(s scale) runs {
	pause, out := rs.pause(s), runs{rs[0]}
	for i, r := range rs[1:] {
		last := &out[len(out)-1]
		if rs.pauseBefore(i+1) <= pause {
			last.to, last.count = r.to, last.count+r.count
		} else {
			out = append(out, r)
		}
	}
	return out
}

// steadyCount is the least number of lines in a run that is called steady.
const steadyCount = 10

// stops reports whether the last run is steady, and is missing for a long time before end.
func (rs runs) stops(s scale, end int64) bool {
	all := rs.joined(s)
	last := all[len(all)-1]
	length := last.to - last.from
	return last.count >= steadyCount && length >= s.shortest/2 && end-last.to > max(2*s.shortest, pauseFactor*(length/last.count))
}

// isInterrupted reports whether steady lines pause, or stop before end.
func (rs runs) isInterrupted(s scale, end int64) bool {
	all := rs.joined(s)
	hasFewPauses := len(all) > 1 && len(all) <= 3
	pausesAfterSteadyRun := hasFewPauses && all[0].count >= steadyCount && all[0].to-all[0].from >= s.shortest
	return pausesAfterSteadyRun || rs.stops(s, end)
}
