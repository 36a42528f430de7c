package eventlog

import "github.com/raftdiag/raftdiag/model"

// KeyValues returns a Sink that calls log with the message "raft" and the keys and
// values of the event's JSON form.
func KeyValues(log func(msg string, keysAndValues ...any)) Sink { return &keyValueSink{log: log} }

type keyValueSink struct {
	log func(msg string, keysAndValues ...any)
	ids idNames
}

func (s *keyValueSink) Enabled() bool { return s.log != nil }

func (s *keyValueSink) Emit(e *model.Event) {
	a := attrPool.Get().(*attrs)
	a.list = s.ids.attrs(a.list[:0], e)
	pairs := make([]any, 0, 2*len(a.list))
	for _, attr := range a.list {
		value := attr.Value.Any()
		if c, ok := value.(configValue); ok {
			value = c.named()
		}
		pairs = append(pairs, attr.Key, value)
	}

	clear(a.list)
	attrPool.Put(a)
	s.log("raft", pairs...)
}

// named is the configuration as a map: text loggers leave out the names in a struct.
func (c configValue) named() map[string]any {
	return map[string]any{
		"voters": c.Voters, "voters_outgoing": c.VotersOutgoing, "learners": c.Learners, "learners_next": c.LearnersNext,
		"auto_leave": c.AutoLeave,
	}
}
