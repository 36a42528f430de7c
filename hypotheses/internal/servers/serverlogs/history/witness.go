package history

import (
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/base/text/logpath"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A log belongs to a member or a witness, or is unrelated. A witness is a client of the cluster or the host of a member: its
// lines are evidence, but it has no vote and is never blamed. Unrelated logs are dropped.

var (
	// anyProgram holds the signs that a supervisor, a kernel or a client logs too.
	anyProgram = NewSet([]model.Sign{model.NoiseLine, model.StartedUp, model.Serving, model.ShuttingDown, model.Died,
		model.JoinFailed, model.UnknownError, model.RequestFailed})
	// returnedToClients holds the signs of the errors that a server also returns to its clients, which quote them.
	returnedToClients = NewSet([]model.Sign{model.NoiseLine, model.UnknownError, model.RequestFailed, model.NoLeaderKnown})
)

// anyGRPCClient is the What of a connection error that the gRPC library logs in any program.
const anyGRPCClient = "grpc"

func isClientActivity(what string) bool {
	return what == model.ClientLink || what == model.ClientRequest
}

// isClient reports whether a log comes from a program that sends requests to the servers and is not a member.
func isClient(log *timeline.Speaker) bool {
	asks := false
	for i := range log.Seen {
		f := Fact{Sighting: &log.Seen[i], Sign: SignOf(&log.Seen[i].Event)}
		switch {
		case isClientActivity(f.What()), f.What() == anyGRPCClient && len(f.Symptom.Self) == 0:
			asks = true
		case !f.HasSign(model.NoSign, model.NoiseLine, model.UnknownError, model.Died):
			return false
		}
	}
	return asks
}

// dropUnrelated drops the logs of clients that never got a response, since they may be dialling any service, and logs with
// only routine lines of another system. It drops nothing unless a server's log is present.
func dropUnrelated(logs []*timeline.Speaker, o check.Options) []*timeline.Speaker {
	isForeign := func(log *timeline.Speaker) bool {
		if o.SystemOf == nil || slices.ContainsFunc(log.Seen, func(s timeline.Sighting) bool {
			return SignOf(&s.Event) != model.NoiseLine || len(s.Symptom.Self) > 0 || s.Symptom.Condition != ""
		}) {
			return false
		}
		_, isSame := o.Packs.CommonSystem([]model.System{o.System, o.SystemOf(log.Source)})
		return !isSame
	}

	if !slices.ContainsFunc(logs, func(log *timeline.Speaker) bool { return len(log.Seen) > 0 && !isClient(log) && !isForeign(log) }) {
		return logs
	}

	return slices.DeleteFunc(slices.Clone(logs), func(log *timeline.Speaker) bool {
		return isForeign(log) || isClient(log) && !slices.ContainsFunc(log.Seen, func(s timeline.Sighting) bool {
			return s.Symptom != nil && s.Symptom.What == model.ClientRequest
		})
	})
}

// LogsAsServer reports whether a log has an identity in the cluster, or a line that only a Raft server writes.
func (e *Evidence) LogsAsServer(m *Member) bool {
	return m.HasLog() && (len(m.Aliases) > 0 || slices.ContainsFunc(e.FactsBy[m.Index], func(f *Fact) bool {
		return !anyProgram[f.Sign] && !isClientActivity(f.What()) && f.What() != anyGRPCClient
	}))
}

// markWitnesses marks the clients, and the hosts whose member is unknown. A host log that reports a server's exit represents
// that server instead.
func (e *Evidence) markWitnesses() {
	hasServer := slices.ContainsFunc(e.Members, e.LogsAsServer)
	for _, m := range e.Members {
		facts := e.FactsBy[m.Index]
		isHost := hasServer && slices.ContainsFunc(m.Logs, isHostLog) && !slices.ContainsFunc(facts, WithSign(model.Died))
		if m.HasLog() && !e.LogsAsServer(m) {
			m.IsWitness = isHost || slices.ContainsFunc(facts, func(f *Fact) bool { return isClientActivity(f.What()) })
		}
	}
}

// markStrayFiles marks a nameless file without a timestamp, beside logs that have them, if it only quotes errors that clients get
// too. It is no server's log, but a test's results or a note.
func (e *Evidence) markStrayFiles() {
	isDated := func(m *Member) bool {
		return slices.ContainsFunc(m.Logs, func(log *timeline.Speaker) bool { return len(log.Spans) > 0 })
	}
	if !slices.ContainsFunc(e.Members, func(m *Member) bool { return isDated(m) && e.LogsAsServer(m) }) {
		return
	}

	for _, m := range e.Members {
		m.IsWitness = m.IsWitness || !isDated(m) && e.mayBeClient(m)
	}
}

// mayBeClient reports whether a log is nameless, and only has errors that clients get too.
func (e *Evidence) mayBeClient(m *Member) bool {
	return len(m.Aliases) == 0 && !slices.ContainsFunc(e.FactsBy[m.Index], func(f *Fact) bool { return !returnedToClients[f.Sign] })
}

// markSurplusLogs marks a nameless log as a client's if it only has errors that clients get too, and each voter has another log.
func (h *History) markSurplusLogs() {
	voters, size := h.Voters("")
	if !h.HasVoterList("") || len(voters) < size || slices.ContainsFunc(voters, func(m *Member) bool { return !m.HasLog() }) {
		return
	}
	for _, m := range h.Members {
		if h.mayBeClient(m) {
			m.IsWitness = true
		}
	}
}

func isHostLog(log *timeline.Speaker) bool { return logpath.IsOfHost(log.Source) }

// joinHostLogs assigns a host's log to the one member that has the same host name, or whose log is in or below
// the same directory. Both need timestamps, or the host's lines could be about an earlier run.
// It returns the indexes of the logs that it assigned.
func (r *resolver) joinHostLogs() map[int]bool {
	joined := map[int]bool{}
	for i, host := range r.logs {
		if !isHostLog(host) || len(host.Spans) == 0 || !r.isAnonymous(i) {
			continue
		}

		dir, found := logpath.Dir(host.Source), map[string]bool{}
		for k, log := range r.logs {
			isOnHost := dir == "." || strings.HasPrefix(logpath.Dir(log.Source)+"/", dir+"/")
			if host.Writer != "" && log.Writer != "" {
				isOnHost = host.Writer == log.Writer
			}
			if isOnHost && !r.isShared[k] && len(log.Spans) > 0 && !isHostLog(log) && !isClient(log) {
				found[r.Find(logAlias(k))] = true
			}
		}

		for root := range found {
			if len(found) == 1 {
				r.Join(root, logAlias(i))
				joined[i] = true
			}
		}
	}
	return joined
}

// addHostLog adds what a host reports about a member. Its other lines do not show that the member runs,
// and those from long before the member's own log are about a run that has been replaced since.
func (m *Member) addHostLog(host *timeline.Speaker) {
	const restart = model.Stamp(10 * time.Minute) // the kubelet waits up to five
	begin := Forever
	for _, s := range m.Spans {
		begin = min(begin, s.From)
	}

	m.Logs = append(m.Logs, host)
	for i := range host.Seen {
		s := &host.Seen[i]
		if sign := SignOf(&s.Event); s.Until >= begin-restart && sign != model.NoiseLine && sign != model.UnknownError {
			m.Lines, m.Spans = append(m.Lines, s), append(m.Spans, timeline.Span{From: s.Time, To: s.Until, FromPos: s.Pos, ToPos: s.LastPos})
		}
	}
}
