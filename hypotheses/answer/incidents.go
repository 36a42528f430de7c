package answer

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// Aftermath is for how long after its end an incident still explains other episodes, as its nodes catch up or elect a leader.
const Aftermath = time.Second

// A series is episodes that overlap in time, such as a node that is down and the outage that follows from it.
type series struct {
	episodes  []*model.Episode // by their start
	last      *model.Episode   // the one that ends last, of those that have ended
	isOngoing bool
}

func (s *series) isOutage() bool {
	return slices.ContainsFunc(s.episodes, func(e *model.Episode) bool { return e.Impact != model.NoImpact })
}

// continuesIn reports whether an episode that begins no earlier than the others belongs to the series. A member that stays down does
// not make one incident of all later faults: an episode has to begin with the series, follow from an outage, or share its nodes.
func (s *series) continuesIn(e *model.Episode) bool {
	startsAfter := func(t *string) time.Duration { return phrase.ParseTime(e.Start).Sub(phrase.ParseTime(t)) }
	return slices.ContainsFunc(s.episodes, func(o *model.Episode) bool {
		isOtherPeriod := e.Period != o.Period && e.Period != 0 && o.Period != 0
		if e.Start == nil || o.Start == nil {
			return !isOtherPeriod
		}
		if !o.IsOngoing() && (isOtherPeriod || startsAfter(o.End) > Aftermath) {
			return false
		}

		isOfNode := func(n string) bool { return slices.Contains(listOwing(e), n) }
		sharesNode := e.Impact == model.NoImpact && slices.ContainsFunc(listOwing(o), isOfNode)
		return o.Impact != model.NoImpact || sharesNode || startsAfter(o.Start) <= Aftermath
	})
}

// listOwing returns the nodes that owe something during an episode. Its causes may name others.
func listOwing(e *model.Episode) []string {
	if e.Span != nil {
		return e.Span.Nodes
	}
	return InvolvedNodes(e)
}

// findMain returns the eligible episode that explains a series best, or nil. While the series lasts, that is an ongoing one.
func (s *series) findMain(g *model.Group, isEligible func(*model.Episode) bool) *model.Episode {
	return rankEpisodes(g, s.episodes, func(e *model.Episode) bool { return e.IsOngoing() == s.isOngoing && isEligible(e) })
}

// listSeries returns the series of a group with messages in the order of time, or nil if an episode has neither times nor a period.
// Without times, each period is one series. An episode without a beginning belongs to none. A test has none, since it is about
// whatever explains its failure.
func listSeries(g *model.Group) (list []*series) {
	if len(g.Ledgers.Pairs) == 0 || g.IsOfTest() {
		return nil
	}

	var episodes []*model.Episode
	for i := range g.Episodes {
		switch e := &g.Episodes[i]; {
		case !HasBeginning(e):
		case e.Period == 0 && (e.Start == nil || e.End == nil && !e.IsOngoing()):
			return nil
		default:
			episodes = append(episodes, e)
		}
	}
	slices.SortStableFunc(episodes, func(a, b *model.Episode) int { return phrase.ParseTime(a.Start).Compare(phrase.ParseTime(b.Start)) })

	// The clocks of two logs may differ by more than the time between two incidents. A library's own lines belong to no period.
	if !slices.ContainsFunc(episodes, func(e *model.Episode) bool { return e.Period == 0 }) {
		slices.SortStableFunc(episodes, func(a, b *model.Episode) int { return a.Period - b.Period })
	}

	for _, e := range episodes {
		recent := list[max(0, len(list)-mostConcurrent):]
		if k := slices.IndexFunc(recent, func(s *series) bool { return s.continuesIn(e) }); k >= 0 {
			recent[k].add(e)
			continue
		}
		list = append(list, &series{})
		list[len(list)-1].add(e)
	}
	return list
}

// mostConcurrent is how many of the newest series an episode may continue, which keeps a long log linear.
const mostConcurrent = 8

func (s *series) add(e *model.Episode) {
	s.episodes = append(s.episodes, e)
	if e.IsOngoing() {
		s.isOngoing = true
	} else if s.last == nil || phrase.ParseTime(e.End).After(phrase.ParseTime(s.last.End)) {
		s.last = e
	}
}

// findPresent returns the episodes that the screen is about: those of all ongoing series, or else the newest outage, or else the
// newest series. It is nil if there is none to choose.
func findPresent(g *model.Group) *series {
	if len(g.Episodes) < 2 {
		return nil
	}

	var newest *series
	ongoing := &series{}
	for _, s := range listSeries(g) {
		if s.isOngoing {
			ongoing.episodes, ongoing.isOngoing = append(ongoing.episodes, s.episodes...), true
		}
		if newest == nil || s.isOutage() || !newest.isOutage() {
			newest = s
		}
	}

	if ongoing.isOngoing {
		return ongoing
	}
	return newest
}

// ListIncidents returns the incidents of a group in the order of time, with only their times and episodes. It returns nil if the
// group has no messages, or nothing to order its episodes by. The episode at the index answered, which may be nil, leads its incident.
func ListIncidents(g *model.Group, answered *int) (list []model.Incident) {
	index := map[*model.Episode]int{}
	for i := range g.Episodes {
		index[&g.Episodes[i]] = i
	}

	for _, s := range listSeries(g) {
		main := episodeAt(g, answered)
		if !slices.Contains(s.episodes, main) || main.IsOngoing() != s.isOngoing {
			main = s.findMain(g, func(*model.Episode) bool { return true })
		}

		x := model.Incident{Start: s.episodes[0].Start, Ongoing: s.isOngoing, Episodes: []int{index[main]}}
		if !s.isOngoing {
			x.End = s.last.End
		}
		for _, e := range s.episodes {
			if e != main {
				x.Episodes = append(x.Episodes, index[e])
			}
		}
		list = append(list, x)
	}
	return list
}

// stateDuring returns the state of a group while an episode lasts. An entry that committed late blocked the writes behind it.
func stateDuring(g *model.Group, e *model.Episode) model.AnswerState {
	if !e.IsOngoing() && e.Impact == model.SlowedBy && FollowsEntry(e) {
		return model.Down
	}
	return OngoingStateOf(g, e)
}
