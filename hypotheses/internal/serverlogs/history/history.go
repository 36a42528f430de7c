package history

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Span is a time in which a node, or the whole group, knows no leader; or in which a node is
// stopped as planned. To is Forever if no line tells of its end.
type Span struct {
	From, To    raftdiag.Stamp
	First       *Fact // the line with which it begins
	Last        *Fact // the line that ends it
	Group       string
	OldLeader   *Member // who led before
	IsUnplanned bool    // no stop or transfer explains it
	Deposer     *Member // whose higher term made the old leader step down
}

// IsOpen reports whether no line tells of the span's end.
func (s *Span) IsOpen() bool { return s.To >= Forever }

// A LeaderChange is a new leader.
type LeaderChange struct {
	At            raftdiag.Stamp
	Line          *Fact
	Group         string
	Old, New      *Member
	Term          raftdiag.Term
	IsPlanned     bool           // a transfer or an orderly stop came before it
	IsUnplanned   bool           // the old one was missed
	IsRapid       bool           // soon after the change before, and nobody missed the old one
	IsLearnedLate bool           // the old one did not know of it, and says later that it lost its followers
	LearnedAt     raftdiag.Stamp // when it says so
	IsUnexplained bool           // no line says why, and nothing is heard of the old one since, whose log is missing
}

// History is what happened to the members and to their leaderships. It is read-only once Build
// returns. Lists by member are indexed by Member.Index.
type History struct {
	*Evidence
	Zones   map[string]raftdiag.Stamp // by a member's name: how far its stamps were set back, for a time zone, a year or clock skew
	Cluster string                    // see Cluster.Name
	Notes   []raftdiag.Note           // corrected clocks, and lines that were not judged

	Runs            [][]*Fact          // by member: the lines with which runs of its process begin
	PlannedStops    [][]Span           // by member: from an orderly stop until it is back and knows a leader
	FinalStop       []*Fact            // by member: the orderly stop after which it did not come back
	Additions       []*Fact            // the lines that add a member to the running cluster
	Retirements     []*Span            // by member: the time in which it is out of the cluster on purpose; nil if there is none
	KnewLeaderAt    [][]raftdiag.Stamp // by member: the moments at which it knew a leader
	Campaigns       [][]*Fact          // by member: the first line of each of its campaigns
	StorageFailures [][]*Fact          // by member: the lines in which its storage fails
	Unreached       [][]*Fact          // by member: the lines in which another cannot reach it
	Disconnects     [][]*Fact          // by member: the lines in which another loses a lasting connection to it
	Reached         [][]*Fact          // by member: the lines in which another is connected with it or follows it
	Roles           [][]*Fact          // by member: the lines in which it takes a role
	maintenance     []*Fact            // the lines that tell of a backup, a defragmentation or an upgrade
	firstServedAt   []raftdiag.Stamp   // by member: when its first run began to serve; 0 if no line says so
	applied         []*Fact            // the lines that only a commit brings
	ShutdownAt      raftdiag.Stamp     // when the orderly stop of the whole cluster begins; after End if there is none
	ShowsVotes      bool               // some log shows votes

	Groups        map[string]*Leadership
	GroupNames    []string // of the groups, in the order in which they appear
	Outages       []*Span  // times in which a group had no leader, in order
	longOutages   []*Span  // those of them that are too long to be routine
	Changes       []*LeaderChange
	Leaderless    [][]*Span      // by member: times in which it knew no leader
	FirstLeaderAt raftdiag.Stamp // when the first leader was known

	OutageIndex     SpanIndex   // of Outages
	LeaderlessIndex []SpanIndex // of Leaderless

	LateLosses       map[*Fact]bool      // the lines with which a leader learns late that it was replaced
	FirstConnectedAt []raftdiag.Stamp    // by member: when another first said that it is connected with it; gossip has no connections
	LastConnectedAt  []raftdiag.Stamp    // by member: when another last said so, gossip too
	LostLinks        []map[*Member]*Fact // by member: the connections that are lost where its log ends
	ShowsAllMembers  bool                // see connectsToAllVoters
	AddressChanges   map[*Member][]*Fact // by member: the lines with which its address changed
	logsYields       map[*Member]bool    // whether its log tells when it steps down; see keepsLeading
}

// A Leadership is the history of one group's leader.
type Leadership struct {
	Group           string
	Leader          *Member // the last one that is known
	OpenOutage      *Span   // nil unless the group has no leader at the end
	Outages         []*Span
	Leaderless      map[*Member][]*Span        // the times in which each member knew no leader
	OpenLeaderless  map[*Member]*Span          // those of them that have not ended
	LeaderlessUntil map[*Member]raftdiag.Stamp // when each member last said that it knows no leader
	LastViewAt      map[*Member]raftdiag.Stamp // when it last said anything of a leader
	transferAt      raftdiag.Stamp             // when a transfer was asked for
	LeaderOfTerm    map[raftdiag.Term]*Member
	Changes         []*LeaderChange
	Elections       []*Fact // the lines of unplanned changes, and the campaigns before which terms imply a leader
	lastCampaign    *Fact
	HasKnownLeader  bool  // some line tells of a leader
	LastNamed       *Fact // the newest line that does so outright
	LastYield       *Fact // a candidate became a follower after that, and did not say whose
	IsMixed         bool  // two leaders in one term: several groups whose lines do not name them
	voters          []*Member
	size            int  // how many voters the newest configuration has, or who is seen as a member
	hasVoterList    bool // some line lists the voters

	OutageIndex SpanIndex // of Outages, once all are found
}

// buildHistory finds the runs, links, voters and leaderships in the evidence.
func buildHistory(e *Evidence) *History {
	n := len(e.Members)
	h := &History{Evidence: e, LateLosses: map[*Fact]bool{}, AddressChanges: map[*Member][]*Fact{}, Runs: make([][]*Fact, n),
		PlannedStops: make([][]Span, n), FinalStop: make([]*Fact, n), KnewLeaderAt: make([][]raftdiag.Stamp, n),
		Campaigns: make([][]*Fact, n), Leaderless: make([][]*Span, n), Groups: map[string]*Leadership{}, FirstLeaderAt: Forever}
	for _, m := range e.Members {
		var calls []*Fact
		retractOwnFounding(e.FactsBy[m.Index])
		campaigns := map[string]bool{} // by group: since its own campaign, it named no leader
		for _, f := range e.FactsBy[m.Index] {
			switch {
			case f.Sign == raftdiag.VoteIgnored && campaigns[f.Group]:
				f.View = NoView // it waits for the next election, and hears no leader
			case f.Sign == raftdiag.CampaignBegun || f.Sign == raftdiag.RoleTaken && f.View == Leaderless:
				campaigns[f.Group] = true
			case f.View != NoView && f.View != Leaderless:
				delete(campaigns, f.Group)
			}
			switch {
			case f.View == Leads || f.View == KnowsLeader:
				h.KnewLeaderAt[m.Index] = append(h.KnewLeaderAt[m.Index], f.At)
			case f.NamesLostLeader():
				h.KnewLeaderAt[m.Index] = append(h.KnewLeaderAt[m.Index], f.At-e.Timeout) // until then
			}
			if f.Sign == raftdiag.CampaignBegun || f.Sign == raftdiag.RoleTaken && f.View == Leaderless {
				calls = append(calls, f)
			}
			h.ShowsVotes = h.ShowsVotes || f.HasSign(raftdiag.VoteGot, raftdiag.VoteGranted)
		}
		h.Campaigns[m.Index] = FirstOfEach(calls, e.Timeouts(AtOnce))
		h.Unreached = append(h.Unreached, generic.Filter(e.FactsAbout[m.Index], IsUnreachable))
		h.Disconnects = append(h.Disconnects, generic.Filter(e.FactsAbout[m.Index], (*Fact).IsConnectionLoss))
		h.Reached = append(h.Reached, generic.Filter(e.FactsAbout[m.Index], WithSign(raftdiag.LinkUp, raftdiag.LeaderKnown)))
		h.Roles = append(h.Roles, generic.Filter(e.FactsBy[m.Index], WithSign(raftdiag.RoleTaken)))
		h.StorageFailures = append(h.StorageFailures, generic.Filter(e.FactsBy[m.Index], func(f *Fact) bool {
			return f.HasSign(raftdiag.StorageBroken, raftdiag.Died) && f.HasTrouble(raftdiag.DiskFull, raftdiag.DiskBroken, raftdiag.Corrupted)
		}))
	}
	h.maintenance = generic.Filter(h.Facts, WithSign(raftdiag.Maintenance))
	h.findRuns()
	h.findAddresses()
	h.countVoters()
	h.markSurplusLogs()
	h.findLostLinks()
	h.findLeaderships()
	h.markLongOutages()
	h.applied = generic.Filter(h.Facts, h.isApplied)
	return h
}

// Build returns the history of one cluster. It corrects the clocks where elections prove that they differ.
func Build(speakers []*timeline.Speaker, o check.Options) *History {
	speakers = slices.Clone(speakers) // the order of the inputs must not matter
	slices.SortStableFunc(speakers, func(a, b *timeline.Speaker) int {
		return cmp.Or(strings.Compare(a.Source, b.Source), strings.Compare(a.Writer, b.Writer))
	})
	e := GatherEvidence(speakers, o)
	var notes []raftdiag.Note
	zones := map[string]raftdiag.Stamp{}
	if offsets := e.findZoneOffsets(); len(offsets) > 0 {
		byZone, bySkew := map[*Member]raftdiag.Stamp{}, map[*Member]raftdiag.Stamp{}
		for m, d := range offsets {
			if zones[m.Name] = d; isZoneOffset(d) {
				byZone[m] = d
			} else {
				bySkew[m] = d
			}
		}
		const found = "based on events shared with other nodes, the clock of %s is %s %s"
		notes = append(e.noteClockOffsets(byZone, found+", which suggests a different time zone or year"), e.noteClockOffsets(bySkew, found)...)
		speakers = e.shiftClocks(speakers, offsets)
		e = GatherEvidence(speakers, o)
	}
	if offsets := e.FindClockOffsets(); len(offsets) > 0 {
		notes = append(notes, e.noteClockOffsets(offsets, "based on its elections, the clock of %s is %s %s")...)
		e = GatherEvidence(e.shiftClocks(speakers, offsets), o)
	}
	dropped := 0
	for _, sp := range speakers {
		dropped += sp.Dropped
	}
	if dropped > 0 {
		notes = append(notes, raftdiag.Note{Name: "too-many", Evidence: []raftdiag.Quote{},
			Summary: fmt.Sprintf("%s over the limit for one log were not analyzed (hint: pass a shorter time range)",
				phrase.CountOf(dropped, "line"))})
	}
	h := buildHistory(e)
	h.Notes, h.Zones = notes, zones
	return h
}
