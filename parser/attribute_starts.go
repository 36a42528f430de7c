package parser

import (
	"cmp"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// Most lines of hashicorp/raft do not name their node. Where several nodes share a stream, they would read as the history of one, which
// restarts and steps down whenever another starts:
//
//	starting node node=1
//	[INFO] raft: entering leader state
//	starting node node=2
//	[INFO] raft: initial configuration: index=0 servers=[]

// declaredStarts is what the statements and event lines of one writer show of its nodes.
type declaredStarts struct {
	first      model.NodeID
	areSeveral bool
}

func (s *declaredStarts) add(boot *item.Item) {
	if node := boot.Event.Node; node != 0 && isDeclared(boot) {
		s.first = cmp.Or(s.first, node)
		s.areSeveral = s.areSeveral || node != s.first
	}
}

// muteLibrary takes the meaning from a symptom about the start, stop or role of one of several nodes. Their own lines show those.
func (s *declaredStarts) muteLibrary(it *item.Item) {
	if !s.areSeveral || it.Dialect != dialect.HashicorpRaft {
		return
	}

	e, sign := &it.Event, it.Event.Symptom.Sign
	if sign == model.StartedUp || sign == model.ShuttingDown || showsRaft(e.Kind, sign) || signsOfVotes[sign] {
		noise := &model.Symptom{Sign: model.NoiseLine, Level: e.Symptom.Level}
		*e = model.Event{Kind: e.Kind, Set: model.HasSymptom, Pos: e.Pos, Time: e.Time, Writer: e.Writer, Symptom: noise}
	}
}
