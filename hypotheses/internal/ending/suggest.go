package ending

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/patterns"
	"github.com/raftdiag/raftdiag/internal/storageerr"
	"github.com/raftdiag/raftdiag/timeline"
)

// A line may fit several causes and name no node, or be a hint that no rule knows. Where the
// weighing leaves an incident without a cause, such lines say what to check first.

// A suggestion is what a kind of line says, and the causes that print it, the most common first.
type suggestion struct {
	says   string
	causes []string
}

var (
	badCertificate = suggestion{"a TLS handshake fails", []string{"tls-failure"}}
	brokenOff      = suggestion{"a connection breaks", []string{"node-down", "flapping-link", "partition"}}
	votesRefused   = suggestion{"votes are refused", []string{"election-storm", "split-vote", "disruptive-node"}}
	badData        = suggestion{"it cannot use its stored data", []string{"log-corrupt", "disk-failed"}}
	slowWork       = suggestion{"requests take long", []string{"slow-disk", "overloaded", "slow-network"}}
)

// byTrouble are the suggestions of the class of an error, whatever failed.
var byTrouble = map[raftdiag.Trouble]suggestion{
	raftdiag.Refused:         {"a connection is refused", []string{"node-down", "connection-refused", "wrong-peer-address"}},
	raftdiag.TimedOut:        {"a peer does not answer in time", []string{"partition", "node-down", "overloaded"}},
	raftdiag.NoRoute:         {"a peer cannot be reached", []string{"partition", "node-down"}},
	raftdiag.Unavailable:     {"a peer is not available", []string{"node-down", "partition"}},
	raftdiag.Reset:           brokenOff,
	raftdiag.NameUnknown:     {"the name of a host does not resolve", []string{"no-address", "node-down"}},
	raftdiag.AddressUnknown:  {"no address is known for a peer", []string{"no-address"}},
	raftdiag.BufferFull:      {"a queue is full", []string{"buffer-full", "overloaded"}},
	raftdiag.TLSExpired:      badCertificate,
	raftdiag.TLSAuthority:    badCertificate,
	raftdiag.TLSHost:         badCertificate,
	raftdiag.TLSOther:        badCertificate,
	raftdiag.ClusterMismatch: {"the ids of the clusters differ", []string{"cluster-id-mismatch"}},
	raftdiag.PeerMismatch:    {"another node answers at an address", []string{"wrong-peer-address"}},
	raftdiag.PeerRemoved:     {"a node is no member any more", []string{"member-removed"}},
	raftdiag.DiskFull:        {"a disk is full", []string{"disk-full"}},
	raftdiag.DiskBroken:      {"a disk gives errors", []string{"disk-failed"}},
}

// bySign are the suggestions of lines whose error, if they have one, suggests nothing.
var bySign = map[raftdiag.Sign]suggestion{
	raftdiag.LinkDown:           brokenOff,
	raftdiag.ContactLost:        {"a peer is not heard", []string{"node-down", "partition"}},
	raftdiag.ReadSlow:           slowWork,
	raftdiag.RequestSlow:        slowWork,
	raftdiag.Overload:           {"a node cannot keep up", []string{"overloaded"}},
	raftdiag.ClockSkew:          {"the clocks of two nodes differ", []string{"clock-step"}},
	raftdiag.SnapshotSendFailed: {"a snapshot does not arrive", []string{"snapshot-loop", "snapshot-pending"}},
	raftdiag.VoteRefused:        votesRefused,
	raftdiag.VoteDenied:         votesRefused,
	raftdiag.LowerTermIgnored:   {"messages arrive when their term is over", []string{"slow-network", "overloaded", "election-storm"}},
	raftdiag.LoopSlow:           {"the Raft loop is late", []string{"overloaded", "slow-disk", "leader-stalled"}},
	raftdiag.StorageBroken:      badData,
	raftdiag.MemberRemoved:      {"a member is removed", []string{"member-removed"}},
}

// suggest returns what a line suggests.
func suggest(e *raftdiag.Event) suggestion {
	y := e.Symptom
	switch {
	case y == nil:
		return byText(e)
	case y.Sign == raftdiag.MembershipRefused && y.What == "bootstrap":
		return suggestion{"more than one server is set to found the cluster", []string{"one-node-groups"}}
	case (y.Sign == raftdiag.Died || y.Sign == raftdiag.ApplyBroken) && onStorage[y.What] && y.Trouble != raftdiag.DiskFull && y.Trouble != raftdiag.DiskBroken:
		return badData
	case y.What == raftdiag.Backlog:
		return suggestion{"far more is proposed than applied", []string{"slow-apply", "slow-disk", "overloaded"}}
	case y.Sign == raftdiag.Died && y.What == "disk":
		return suggestion{"it ends itself, since a write does not return", []string{"slow-disk", "disk-failed"}}
	case y.Trouble == raftdiag.TimedOut && (y.Sign == raftdiag.RequestFailed || y.Sign == raftdiag.UnknownError && y.What != raftdiag.OwnSend && y.What != raftdiag.Hint):
		return suggestion{} // a request times out at any failure point
	case y.Sign == raftdiag.SnapshotSendFailed || y.Sign == raftdiag.LoopSlow || y.Sign == raftdiag.ClockSkew:
		return bySign[y.Sign]
	}
	if s, ok := byTrouble[y.Trouble]; ok {
		return s
	}
	if s, ok := bySign[y.Sign]; ok {
		return s
	}
	return byText(e)
}

// byText returns what the error of a last line or of a hint suggests, if it is of no known class.
func byText(e *raftdiag.Event) suggestion {
	text := strings.ToLower(e.Text)
	switch {
	case strings.Contains(text, "cannot assign requested address") && !strings.Contains(text, "connect"):
		return suggestion{"its machine does not have the address on which it is to listen", []string{"wrong-peer-address"}}
	case (history.SignOf(e) == raftdiag.Died || e.Symptom != nil && e.Symptom.What == raftdiag.Hint) && storageerr.Mentions(text):
		return badData
	}
	return suggestion{}
}

// onStorage are the steps that read or write a node's data.
var onStorage = map[string]bool{"storage": true, "wal": true, "snapshot": true, "database": true}

// mostSuggested is up to how many causes an incident is given suggestions.
const mostSuggested = 4

// WithSuggestions adds to the causes of an incident those that its lines from a moment on suggest, the
// most frequent line first. An incident keeps its causes if they go beyond what any fault leads to.
func (r *Judge) WithSuggestions(found []raftdiag.Cause, group string, from raftdiag.Stamp) []raftdiag.Cause {
	if slices.ContainsFunc(found, func(c raftdiag.Cause) bool { return !outcomes[c.Name] }) {
		return found
	}
	type tally struct {
		suggestion
		first *timeline.Sighting
		times int
	}
	var list []*tally
	count := func(s *timeline.Sighting) {
		x := suggest(&s.Event)
		i := slices.IndexFunc(list, func(t *tally) bool { return t.says == x.says })
		if i < 0 {
			i, list = len(list), append(list, &tally{x, s, 0})
		}
		list[i].times += s.Times
	}
	from -= r.Timeouts(history.Around)
	waits := false // requests wait for a leader or a commit, which says nothing of the disk
	for _, f := range r.Facts {
		if f.End >= from && f.At < r.ShutdownAt && (group == "" || f.Group == "" || f.Group == group) && (f.What() == raftdiag.Hint || !r.IsRoutine(f)) {
			count(f.Sighting)
			waits = waits || f.Sign == raftdiag.CommitStuck || f.View == history.Leaderless
		}
	}
	for _, s := range r.Hints {
		if s.Until >= from || s.Until == raftdiag.NoStamp {
			count(s)
		}
	}
	list = slices.DeleteFunc(list, func(t *tally) bool { return waits && t.says == slowWork.says })
	slices.SortStableFunc(list, func(a, b *tally) int { return cmp.Compare(b.times, a.times) })
	for _, t := range list {
		for _, name := range t.causes {
			if len(found) < mostSuggested && !slices.ContainsFunc(found, func(c raftdiag.Cause) bool { return c.Name == name }) {
				c := patterns.PossibleCause(name, nil, r.Quote(&history.Fact{Sighting: t.first}, t.says))
				c.Suggested, c.Summary = true, t.says+", which fits "+strings.Join(t.causes, ", ")
				found = append(found, c)
			}
		}
	}
	return found
}

// outcomes are the causes that say what a fault led to, and leave open which fault it was.
var outcomes = map[string]bool{"quorum-lost": true, "election-storm": true, "node-down": true, "state-machine-blocked": true}
