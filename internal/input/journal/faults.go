package journal

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

func (j *Journal) addAction(r Record, line int64) {
	j.staged = append(j.staged, string(r.Kind)+" "+phrase.List(r.Nodes))

	for _, node := range r.Nodes {
		j.endFaults(func(f model.StressFault) bool { return len(f.Peers) == 0 && f.Nodes[0] == node })
		j.isRunning[node] = r.Kind == Started || r.Kind == Resumed
		if !j.isRunning[node] {
			j.Run.Faults = append(j.Run.Faults,
				model.StressFault{Kind: model.StressFaultKind(r.Kind), Nodes: []string{node}, From: j.Run.End})
		}
		if r.Kind != Started { // its own log shows that
			j.sayFault(node, "is "+string(r.Kind), r, line)
		}
	}
}

func (j *Journal) addCut(r Record, line int64) {
	if len(r.Nodes) == 0 || len(r.Peers) == 0 {
		return
	}

	f := model.StressFault{Kind: r.Links, Nodes: r.Nodes, Peers: r.Peers, From: j.Run.End}
	j.Run.Faults, j.staged = append(j.Run.Faults, f), append(j.staged, describeCut(r))
	if f.Kind == model.StressIsolated {
		j.Run.CutOff = j.LogOf(f.Nodes[0])
	}
	for _, node := range f.Nodes {
		j.sayFault(node, "is "+DescribeState(f), r, line)
	}
}

func (j *Journal) addHeal(r Record, line int64) {
	j.Run.CutOff, j.staged = "", append(j.staged, "healed")
	for _, f := range j.endFaults(func(f model.StressFault) bool { return len(f.Peers) > 0 }) {
		for _, node := range f.Nodes {
			j.sayFault(node, "has its links healed", r, line)
		}
	}
}

// endFaults ends the faults in force that match, and returns them.
func (j *Journal) endFaults(matches func(model.StressFault) bool) (ended []model.StressFault) {
	for i, f := range j.Run.Faults {
		if f.Until == "" && matches(f) {
			j.Run.Faults[i].Until = j.Run.End
			ended = append(ended, f)
		}
	}
	return ended
}

func (j *Journal) sayFault(node, says string, r Record, line int64) {
	says = fmt.Sprintf("%s by the step %s", says, j.Run.Step)
	j.Faults = append(j.Faults, j.say(node, says, model.Stamp(r.Time.UnixNano()), line))
}

func (j *Journal) say(node, says string, at model.Stamp, line int64) model.Saying {
	event := &model.Event{Kind: model.Injected, Time: at, Pos: model.Position{Source: j.path, Line: line}}
	return model.Saying{Node: node, Says: says, Mood: model.Routine, Times: 1, Event: event, Until: at}
}

// describeCut returns what a cut did, as in "cut off a".
func describeCut(r Record) string {
	nodes, peers := phrase.List(r.Nodes), phrase.List(r.Peers)
	switch r.Links {
	case model.StressIsolated:
		return "cut off " + nodes
	case model.StressOneWay:
		return "blocked sends from " + nodes + " to " + peers
	case model.StressDelayed:
		return "delayed " + nodes + "'s links to " + peers
	}
	return "cut " + nodes + " off from " + peers
}

// DescribeState returns what follows "is" or "was" in a sentence about the nodes of a fault, as in "cut off".
func DescribeState(f model.StressFault) string {
	switch peers := phrase.List(f.Peers); f.Kind {
	case model.StressKilled:
		return "down"
	case model.StressPaused:
		return "paused"
	case model.StressIsolated:
		return "cut off"
	case model.StressOneWay:
		return "blocked from sending to " + peers
	case model.StressDelayed:
		return "on a slow link to " + peers
	default:
		return "cut off from " + peers
	}
}

// ListFaults returns the faults of a run that were in force at any time from one to another, both in RFC 3339.
func ListFaults(run *model.StressRun, from, to string) []model.StressFault {
	return slices.DeleteFunc(slices.Clone(run.Faults), func(f model.StressFault) bool {
		hasEnded := f.Until != "" && phrase.ParseTime(&f.Until).Before(phrase.ParseTime(&from))
		return hasEnded || phrase.ParseTime(&f.From).After(phrase.ParseTime(&to))
	})
}
