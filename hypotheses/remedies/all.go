package remedies

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// All lists the remedies of a cause in a system for clusters of every size and state and for every error, each once.
func (a Advisor) All(cause string, system model.System) []model.Remedy {
	clusters := []Cluster{{}, {Stuck: true}}
	if isDamage(cause) {
		clusters = append(clusters, Cluster{AllDamaged: true})
	}

	clusters = append(clusters, Cluster{Voters: 1})
	for _, p := range a.Packs.Lineage(system) {
		for _, r := range remediesOf(p, cause) {
			if len(r.Errors) > 0 {
				clusters = append(clusters, Cluster{Quoted: r.Errors[0]})
			}
		}
	}

	var list []model.Remedy
	for _, c := range clusters {
		c.System = system
		for _, r := range a.For(cause, c) {
			if !slices.ContainsFunc(list, func(o model.Remedy) bool { return o.Title == r.Title }) {
				list = append(list, r)
			}
		}
	}
	return list
}
