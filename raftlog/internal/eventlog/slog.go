package eventlog

import (
	"context"
	"log/slog"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// Slog returns a Sink that writes one record per event, with the keys of the event's JSON form. Normal events have level
// Info, and failures Warn or Error. If Info is disabled, so is the Sink.
func Slog(l *slog.Logger) Sink {
	h := l.Handler()
	s := &slogSink{handler: h}
	switch h.(type) {
	case *slog.JSONHandler, *slog.TextHandler:
		s.lends = true
	}
	return s
}

type slogSink struct {
	handler slog.Handler
	lends   bool // the handler is known not to retain records
	ids     idNames
}

func (s *slogSink) Enabled() bool { return s.handler.Enabled(context.Background(), slog.LevelInfo) }

// An attrs is a pooled attribute list.
type attrs struct{ list []slog.Attr }

var attrPool = sync.Pool{New: func() any { return &attrs{make([]slog.Attr, 0, 24)} }}

func (s *slogSink) Emit(e *model.Event) {
	level := levelOf(e.Kind)
	ctx := context.Background()
	if !s.handler.Enabled(ctx, level) {
		return
	}

	now := time.Now()
	if e.Time != model.NoStamp {
		now = e.Time.Time()
	}

	r := slog.NewRecord(now, level, "raft", 0)
	a := attrPool.Get().(*attrs)
	a.list = s.ids.attrs(a.list[:0], e)
	if s.lends {
		// A group without a name is written as its attributes, and unlike
		// AddAttrs it does not copy them.
		r.AddAttrs(slog.Attr{Value: slog.GroupValue(a.list...)})
	} else {
		r.AddAttrs(a.list...)
	}

	// A log that cannot be written must not stop Raft.
	_ = s.handler.Handle(ctx, r)
	clear(a.list)
	attrPool.Put(a)
}

func levelOf(k model.Kind) slog.Level {
	switch k {
	case model.Panicked, model.StorageFailed, model.ApplyFailed:
		return slog.LevelError
	case model.SendFailed, model.StepFailed, model.ProposalDropped, model.ProposalTimedOut,
		model.Slow, model.Misconfigured:
		return slog.LevelWarn
	}
	return slog.LevelInfo
}

// attrs appends the event's attributes in the order of its JSON form.
func (n *idNames) attrs(a []slog.Attr, e *model.Event) []slog.Attr {
	if e.Node != 0 {
		a = append(a, slog.String("node", n.name(e.Node)))
	}
	if e.Group != "" {
		a = append(a, slog.String("group", e.Group))
	}
	if e.Writer != "" {
		a = append(a, slog.String("writer", e.Writer))
	}
	a = append(a, slog.String("kind", e.Kind.String()))

	has := e.Set
	num := func(bit model.Field, key string, v uint64) {
		if has&bit != 0 {
			a = append(a, slog.Uint64(key, v))
		}
	}
	id := func(bit model.Field, key string, v model.NodeID) {
		if has&bit != 0 {
			a = append(a, slog.String(key, n.name(v)))
		}
	}
	flag := func(bit model.Field, key string, v bool) {
		if has&bit != 0 {
			a = append(a, slog.Bool(key, v))
		}
	}
	if has&model.HasType != 0 {
		a = append(a, slog.String("type", e.Type.String()))
	}
	id(model.HasFrom, "from", e.From)
	id(model.HasTo, "to", e.To)
	if has&model.HasRole != 0 {
		a = append(a, slog.String("role", e.Role.String()))
	}
	if has&model.HasOldRole != 0 {
		a = append(a, slog.String("old_role", e.OldRole.String()))
	}
	num(model.HasTerm, "term", uint64(e.Term))
	id(model.HasVote, "vote", e.Vote)
	id(model.HasLead, "lead", e.Lead)
	num(model.HasLogTerm, "log_term", uint64(e.LogTerm))
	num(model.HasIndex, "index", uint64(e.Index))
	num(model.HasFirst, "first", uint64(e.First))
	num(model.HasLast, "last", uint64(e.Last))
	num(model.HasCommit, "commit", uint64(e.Commit))
	num(model.HasApplied, "applied", uint64(e.Applied))
	num(model.HasUnstable, "unstable", e.Unstable)
	num(model.HasEntries, "entries", e.Entries)
	num(model.HasEntryTerm, "entry_term", uint64(e.EntryTerm))
	flag(model.HasReject, "reject", e.Reject)
	num(model.HasHint, "hint", uint64(e.Hint))
	num(model.HasSnapshot, "snapshot", uint64(e.Snapshot))
	id(model.HasPeer, "peer", e.Peer)
	num(model.HasMatch, "match", uint64(e.Match))
	num(model.HasNext, "next", uint64(e.Next))
	if has&model.HasProgressState != 0 {
		a = append(a, slog.String("state", e.Progress.State.String()))
	}
	flag(model.HasPaused, "paused", e.Paused)
	num(model.HasPendingSnapshot, "pending_snapshot", uint64(e.PendingSnapshot))
	flag(model.HasRecentActive, "recent_active", e.RecentActive)
	num(model.HasInflight, "inflight", e.Inflight)
	flag(model.HasLearner, "learner", e.Learner)
	num(model.HasCount, "count", e.Count)
	num(model.HasImmediate, "immediate", e.Immediate)
	num(model.HasPersisted, "persisted", e.Persisted)
	if has&model.HasEntryType != 0 {
		a = append(a, slog.String("entry_type", e.EntryType.String()))
	}
	num(model.HasSize, "size", e.Size)
	if has&model.HasDuration != 0 {
		a = append(a, slog.Int64("duration_ns", int64(e.Duration)))
	}
	if has&model.HasConfig != 0 {
		a = append(a, slog.Any("config", n.config(e.Config)))
	}
	if has&model.HasText != 0 {
		a = append(a, slog.String("text", e.Text))
	}
	return a
}

// A configValue is a configuration as events have it: node ids are strings.
type configValue struct {
	Voters         []string `json:"voters"`
	VotersOutgoing []string `json:"voters_outgoing,omitempty"`
	Learners       []string `json:"learners,omitempty"`
	LearnersNext   []string `json:"learners_next,omitempty"`
	AutoLeave      bool     `json:"auto_leave,omitempty"`
}

func (n *idNames) config(c *model.Config) configValue {
	if c == nil {
		c = &model.Config{}
	}

	names := func(ids []model.NodeID) []string {
		out := make([]string, len(ids))
		for i, id := range ids {
			out[i] = n.name(id)
		}
		return out
	}
	return configValue{names(c.Voters), names(c.VotersOutgoing), names(c.Learners), names(c.LearnersNext), c.AutoLeave}
}

// An idNames caches formatted node IDs to avoid allocations. Groups have few nodes, so the cache is capped.
type idNames struct {
	mu sync.Mutex
	m  atomic.Pointer[map[model.NodeID]string]
}

const maxIDNames = 1024

func (n *idNames) name(id model.NodeID) string {
	if id < 100 { // strconv does not allocate for these
		return strconv.FormatUint(uint64(id), 10)
	}

	m := n.m.Load()
	if m != nil {
		if s, ok := (*m)[id]; ok {
			return s
		}
	}

	s := strconv.FormatUint(uint64(id), 10)
	n.mu.Lock()
	defer n.mu.Unlock()

	m = n.m.Load()
	next := map[model.NodeID]string{}
	if m != nil {
		if len(*m) >= maxIDNames {
			return s
		}
		for k, v := range *m {
			next[k] = v
		}
	}

	next[id] = s
	n.m.Store(&next)
	return s
}
