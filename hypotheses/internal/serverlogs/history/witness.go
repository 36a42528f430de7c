package history

import (
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/logpath"
	"github.com/raftdiag/raftdiag/timeline"
)

// Each log is that of a member, of a witness, or unrelated. A witness is a client of the cluster or the host
// of a member: its lines are evidence, but it has no vote and is never blamed. Unrelated logs are dropped.

var (
	// anyProgram holds the signs that a supervisor, a kernel or a client logs too.
	anyProgram = NewSet([]raftdiag.Sign{raftdiag.NoiseLine, raftdiag.StartedUp, raftdiag.Serving, raftdiag.ShuttingDown, raftdiag.Died,
		raftdiag.JoinFailed, raftdiag.UnknownError, raftdiag.RequestFailed})
	// returnedToClients holds the signs of the errors that a server also returns to its clients, which quote them.
	returnedToClients = NewSet([]raftdiag.Sign{raftdiag.NoiseLine, raftdiag.UnknownError, raftdiag.RequestFailed, raftdiag.NoLeaderKnown})
)

// anyGRPCClient is the What of a connection error that the gRPC library logs in any program.
const anyGRPCClient = "grpc"

func isOfClient(what string) bool {
	return what == raftdiag.ClientLink || what == raftdiag.ClientRequest
}

// isClient reports whether a log is that of a program that sends requests to the servers and is no member.
func isClient(sp *timeline.Speaker) bool {
	asks := false
	for i := range sp.Seen {
		f := Fact{Sighting: &sp.Seen[i]}
		sign := SignOf(&sp.Seen[i].Event)
		switch {
		case isOfClient(f.What()), f.What() == anyGRPCClient && len(f.Symptom.Self) == 0:
			asks = true
		case sign != raftdiag.NoSign && sign != raftdiag.NoiseLine && sign != raftdiag.UnknownError && sign != raftdiag.Died:
			return false
		}
	}
	return asks
}

// dropUnrelated drops, if a server's log is there, the clients that got no response, since they may dial
// any service, and the logs that only have routine lines of another system.
func dropUnrelated(speakers []*timeline.Speaker, o check.Options) []*timeline.Speaker {
	isForeign := func(sp *timeline.Speaker) bool {
		if o.SystemOf == nil || slices.ContainsFunc(sp.Seen, func(s timeline.Sighting) bool {
			return SignOf(&s.Event) != raftdiag.NoiseLine || len(s.Symptom.Self) > 0 || s.Symptom.Condition != ""
		}) {
			return false
		}
		_, isSame := o.Packs.CommonSystem([]raftdiag.System{o.System, o.SystemOf(sp.Source)})
		return !isSame
	}
	if !slices.ContainsFunc(speakers, func(sp *timeline.Speaker) bool { return len(sp.Seen) > 0 && !isClient(sp) && !isForeign(sp) }) {
		return speakers
	}
	return slices.DeleteFunc(slices.Clone(speakers), func(sp *timeline.Speaker) bool {
		return isForeign(sp) || isClient(sp) && !slices.ContainsFunc(sp.Seen, func(s timeline.Sighting) bool {
			return s.Symptom != nil && s.Symptom.What == raftdiag.ClientRequest
		})
	})
}

// LogsAsServer reports whether a log has an identity in the cluster, or a line that only a Raft server writes.
func (e *Evidence) LogsAsServer(m *Member) bool {
	return m.HasLog() && (len(m.Aliases) > 0 || slices.ContainsFunc(e.FactsBy[m.Index], func(f *Fact) bool {
		return !anyProgram[f.Sign] && !isOfClient(f.What()) && f.What() != anyGRPCClient
	}))
}

// markWitnesses marks the clients, and the hosts whose member is not known. The log of a host that
// reports a server's exit stands for that server.
func (e *Evidence) markWitnesses() {
	hasServer := slices.ContainsFunc(e.Members, e.LogsAsServer)
	for _, m := range e.Members {
		said := e.FactsBy[m.Index]
		isHost := hasServer && slices.ContainsFunc(m.Logs, isHostLog) && !slices.ContainsFunc(said, WithSign(raftdiag.Died))
		m.IsWitness = m.HasLog() && !e.LogsAsServer(m) && (isHost || slices.ContainsFunc(said, func(f *Fact) bool { return isOfClient(f.What()) }))
	}
}

// markSurplusLogs marks a nameless log as a client's if it only has errors that clients get too, and each voter has another log.
func (h *History) markSurplusLogs() {
	voters, size := h.Voters("")
	if !h.HasVoterList("") || len(voters) < size || slices.ContainsFunc(voters, func(m *Member) bool { return !m.HasLog() }) {
		return
	}
	for _, m := range h.Members {
		if len(m.Aliases) == 0 && !slices.ContainsFunc(h.FactsBy[m.Index], func(f *Fact) bool { return !returnedToClients[f.Sign] }) {
			m.IsWitness = true
		}
	}
}

func isHostLog(sp *timeline.Speaker) bool { return logpath.IsOfHost(sp.Source) }

// joinHostLogs gives the log of a host to the one member that has the same host name, or whose log is in or below
// the same directory. Without timestamps, nothing would tell whether its lines are about the member's present.
// It returns the logs that it has joined.
func joinHostLogs(sets *AliasSets, speakers []*timeline.Speaker, several map[int]bool) map[int]bool {
	joined := map[int]bool{}
	for i, host := range speakers {
		if !isHostLog(host) || len(host.Spans) == 0 || several[i] || len(sets.AliasesOf(speakerAlias(i))) > 1 {
			continue
		}
		dir, found := logpath.Dir(host.Source), map[string]bool{}
		for k, sp := range speakers {
			isOnHost := dir == "." || strings.HasPrefix(logpath.Dir(sp.Source)+"/", dir+"/")
			if host.Writer != "" && sp.Writer != "" {
				isOnHost = host.Writer == sp.Writer
			}
			if isOnHost && !isHostLog(sp) && !isClient(sp) && !several[k] && len(sp.Spans) > 0 {
				found[sets.Find(speakerAlias(k))] = true
			}
		}
		for root := range found {
			if len(found) == 1 {
				sets.Join(root, speakerAlias(i))
				joined[i] = true
			}
		}
	}
	return joined
}

// addHostLog adds what a host reports about a member. Its other lines do not show that the member runs,
// and those from long before the member's own log are about a run that has been replaced since.
func (m *Member) addHostLog(host *timeline.Speaker) {
	const restart = raftdiag.Stamp(10 * time.Minute) // the kubelet waits up to five
	begin := Forever
	for _, s := range m.Spans {
		begin = min(begin, s.From)
	}
	m.Logs = append(m.Logs, host)
	for i := range host.Seen {
		s := &host.Seen[i]
		if sign := SignOf(&s.Event); s.Until >= begin-restart && sign != raftdiag.NoiseLine && sign != raftdiag.UnknownError {
			m.Lines, m.Spans = append(m.Lines, s), append(m.Spans, timeline.Span{From: s.Time, To: s.Until, FromPos: s.Pos, ToPos: s.LastPos})
		}
	}
}
