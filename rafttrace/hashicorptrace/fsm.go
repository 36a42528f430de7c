package hashicorptrace

import "github.com/hashicorp/raft"

type stateMachine struct {
	raft.FSM
	t *tracer
}

// wrapFSM keeps the optional interfaces of fsm. The library ignores ConfigurationStore on a BatchingFSM.
func (t *tracer) wrapFSM(fsm raft.FSM) raft.FSM {
	switch inner := fsm.(type) {
	case raft.BatchingFSM:
		return batchingMachine{stateMachine{fsm, t}, inner}
	case raft.ConfigurationStore:
		return configurationMachine{stateMachine{fsm, t}, inner}
	}
	return stateMachine{fsm, t}
}

func (m stateMachine) Apply(e *raft.Log) any {
	m.t.begin().Event("entry").Num("term", e.Term).Num("index", e.Index).Flush()
	result := m.FSM.Apply(e)
	m.applied(e.Index)
	return result
}

func (m stateMachine) applied(index uint64) {
	b := m.t.begin()
	m.t.noteApplied(b, index)
	b.Flush()
}

type batchingMachine struct {
	stateMachine
	inner raft.BatchingFSM
}

func (m batchingMachine) ApplyBatch(entries []*raft.Log) []any {
	b := m.t.begin()
	for _, e := range entries {
		b.Event("entry").Num("term", e.Term).Num("index", e.Index)
	}
	b.Flush()
	results := m.inner.ApplyBatch(entries)
	if n := len(entries); n > 0 {
		m.applied(entries[n-1].Index)
	}
	return results
}

type configurationMachine struct {
	stateMachine
	inner raft.ConfigurationStore
}

func (m configurationMachine) StoreConfiguration(index uint64, c raft.Configuration) {
	m.inner.StoreConfiguration(index, c)
}
