package history

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Span is a period in which a node or a whole group has no leader, or in which a node is stopped on purpose. To is Forever
// if the logs do not show its end.
type Span struct {
	From, To    model.Stamp
	First       *Fact // the line with which it begins
	Last        *Fact // the line that ends it
	Group       string
	OldLeader   *Member // the leader before the span
	IsUnplanned bool    // no stop or transfer explains it
	Deposer     *Member // the member whose higher term made the old leader step down

	LongestGap model.Stamp // between two lines in which a node reports that it has no leader
}

// IsOpen reports whether the span lasts beyond the end of the logs.
func (s *Span) IsOpen() bool { return s.To >= Forever }

// Concerns reports whether the span applies to a group. An empty name on either side matches any group.
func (s *Span) Concerns(group string) bool { return equalOrUnknown(s.Group, group) }

// A LeaderChange records an election. Old is nil for the first known leader, and equals New for a re-election.
type LeaderChange struct {
	At            model.Stamp
	Line          *Fact
	Group         string
	Old, New      *Member
	Term          model.Term
	IsPlanned     bool        // a transfer or a clean shutdown preceded it
	IsUnplanned   bool        // the old leader failed, or its followers lost it
	IsRapid       bool        // it came soon after the previous change, although the old leader was not lost
	IsLearnedLate bool        // the old leader missed the election, and the loss of contact was logged only later
	LearnedAt     model.Stamp // when that was logged
	IsUnexplained bool        // no cause is logged; the old leader's log is missing and it is never mentioned again
}

// IsSuccession reports whether one known leader replaced another.
func (c *LeaderChange) IsSuccession() bool { return c.Old != nil && c.Old != c.New }

// History is what happened to the members and to their leaderships. It is read-only once Build
// returns. Lists by member are indexed by Member.Index.
type History struct {
	*Evidence
	Zones   map[string]model.Stamp // by member name: the offset subtracted from its timestamps (time zone, year or skew)
	Cluster string                 // see Cluster.Name
	Notes   []model.Note           // corrected clocks, and lines that were not judged

	isTested bool // see IsTested

	Runs            [][]*Fact       // by member: the first line of each run of its process
	PlannedStops    [][]Span        // by member: from a clean shutdown until it is back and has a leader
	failedRuns      [][]Span        // by member: see failedruns.go
	FinalStop       []*Fact         // by member: the clean shutdown from which it did not recover
	Additions       []*Fact         // the lines that add a member to the running cluster
	Retirements     []*Span         // by member: the period for which it was deliberately removed, or nil
	KnewLeaderAt    [][]model.Stamp // by member: the moments at which it knew a leader
	Campaigns       [][]*Fact       // by member: the first line of each of its campaigns
	StorageFailures [][]*Fact       // by member: its storage errors
	Unreached       [][]*Fact       // by member: peers' failures to reach it
	Disconnects     [][]*Fact       // by member: peers' losses of a persistent connection to it
	Reached         [][]*Fact       // by member: the lines in which a peer connects to it or follows it
	Roles           [][]*Fact       // by member: the lines in which it takes a role
	maintenance     []*Fact         // backups, defragmentations and upgrades
	firstServedAt   []model.Stamp   // by member: when its first run began to serve; 0 if unknown
	applied         []*Fact         // the lines that imply a commit
	ShutdownAt      model.Stamp     // start of the clean shutdown of the whole cluster; after End if there is none
	ShowsVotes      bool            // some log shows votes
	ShowsCampaigns  bool            // some log shows campaigns

	Groups        map[string]*Leadership
	GroupNames    []string // in order of appearance
	Outages       []*Span  // times in which a group had no leader, in order
	longOutages   []*Span  // those of them that are too long to be routine
	Changes       []*LeaderChange
	Leaderless    [][]*Span   // by member: times in which it knew no leader
	FirstLeaderAt model.Stamp // when the first leader was known

	OutageIndex     SpanIndex   // of Outages
	LeaderlessIndex []SpanIndex // of Leaderless

	LateLosses       map[*Fact]bool      // the lines with which a leader learns late that it was replaced
	FirstConnectedAt []model.Stamp       // by member: when a peer first logged a connection to it, excluding gossip
	LastConnectedAt  []model.Stamp       // by member: when a peer last did, including gossip
	ShowsAllMembers  bool                // see connectsToAllVoters
	AddressChanges   map[*Member][]*Fact // by member: the lines with which its address changed
	logsYields       map[*Member]bool    // cache for keepsLeading: whether a member logs its step-downs
	isDownBeforeLog  map[*Member]bool    // see unclean.go
	sharesLog        map[*Member]bool    // see findSharedLogs

	Truncations  map[string]*Truncation  // by group
	MinorityWins map[string]*MinorityWin // by group
}

// A Leadership is the history of one group's leader.
type Leadership struct {
	Group           string
	Leader          *Member // the last one that is known
	OpenOutage      *Span   // nil unless the group has no leader at the end
	Outages         []*Span
	Leaderless      map[*Member][]*Span     // the times in which each member knew no leader
	OpenLeaderless  map[*Member]*Span       // those of them that have not ended
	LeaderlessUntil map[*Member]model.Stamp // when each member last reported having no leader
	LastViewAt      map[*Member]model.Stamp // when each member last logged a start, a transfer or a View
	transferAt      model.Stamp             // when a leadership transfer was last requested
	LeaderOfTerm    map[model.Term]*Member
	Changes         []*LeaderChange
	Elections       []*Fact // the lines of unplanned changes, and the campaigns before which terms imply a leader
	lastCampaign    *Fact
	HasKnownLeader  bool  // some line shows or implies a leader
	LastNamed       *Fact // the last line that shows a leader explicitly
	LastYield       *Fact // a later line in which a candidate became a follower without naming a leader
	IsAnnounced     bool  // followers log each leader that they find
	IsMixed         bool  // two leaders in one term: several groups whose lines do not name them
	voters          []*Member
	isVoter         map[*Member]bool // the same, as a set
	size            int              // number of voters in the newest configuration, or else of observed members
	hasVoterList    bool             // some line lists the voters

	OutageIndex SpanIndex // of Outages, once all are found
}

// buildHistory finds the runs, links, voters and leaderships in the evidence.
func buildHistory(e *Evidence) *History {
	n := len(e.Members)
	h := &History{Evidence: e, LateLosses: map[*Fact]bool{}, AddressChanges: map[*Member][]*Fact{}, Runs: make([][]*Fact, n),
		PlannedStops: make([][]Span, n), FinalStop: make([]*Fact, n), KnewLeaderAt: make([][]model.Stamp, n),
		Campaigns: make([][]*Fact, n), Leaderless: make([][]*Span, n), Groups: map[string]*Leadership{}, FirstLeaderAt: Forever,
		isTested: e.isOfTestedSystem()}

	for _, m := range e.Members {
		var calls []*Fact
		retractSoloBootstrap(e.FactsBy[m.Index])
		campaigns := map[string]bool{} // by group: since its own campaign, it named no leader
		for _, f := range e.FactsBy[m.Index] {
			switch {
			case f.Sign == model.VoteIgnored && campaigns[f.Group]:
				f.View = NoView // it waits for the next election, and hears no leader
			case f.Sign == model.CampaignBegun || f.Sign == model.RoleTaken && f.View == Leaderless:
				campaigns[f.Group] = true
			case f.View != NoView && f.View != Leaderless:
				delete(campaigns, f.Group)
			}

			switch {
			case f.ShowsLeader():
				h.KnewLeaderAt[m.Index] = append(h.KnewLeaderAt[m.Index], f.At)
			case f.namesLostLeader():
				h.KnewLeaderAt[m.Index] = append(h.KnewLeaderAt[m.Index], f.At-e.Timeout) // until then
			}

			if f.Sign == model.CampaignBegun || f.Sign == model.RoleTaken && f.View == Leaderless {
				calls = append(calls, f)
			}
			h.ShowsVotes = h.ShowsVotes || f.HasSign(model.VoteGot, model.VoteGranted)
		}

		h.Campaigns[m.Index] = FirstOfEach(calls, e.Timeouts(AtOnce))
		h.ShowsCampaigns = h.ShowsCampaigns || len(calls) > 0
		h.Unreached = append(h.Unreached, generic.Filter(e.FactsAbout[m.Index], IsUnreachable))
		h.Disconnects = append(h.Disconnects, generic.Filter(e.FactsAbout[m.Index], (*Fact).IsConnectionLoss))
		h.Reached = append(h.Reached, generic.Filter(e.FactsAbout[m.Index], WithSign(model.LinkUp, model.LeaderKnown)))
		h.Roles = append(h.Roles, generic.Filter(e.FactsBy[m.Index], WithSign(model.RoleTaken)))
		h.StorageFailures = append(h.StorageFailures, generic.Filter(e.FactsBy[m.Index], (*Fact).StatesStorageFault))
	}

	h.maintenance = generic.Filter(h.Facts, WithSign(model.Maintenance))
	h.findRuns()
	h.isDownBeforeLog = h.findAbsencesBeforeLogs()
	h.findAddresses()
	h.countVoters()
	for _, l := range h.Groups {
		l.isVoter = generic.SetOf(l.voters)
	}

	h.markSurplusLogs()
	h.ShowsAllMembers = h.connectsToAllVoters()
	h.findLeaderships()
	h.markLongOutages()
	h.findFailedRuns()
	h.applied = generic.Filter(h.Facts, h.isApplied)

	h.sharesLog = h.findSharedLogs()
	h.Truncations, h.MinorityWins = h.findTruncations(), h.findMinorityWins()
	return h
}

// MayBreakSafety reports whether a group has a truncation or an election that Raft forbids. h may be nil.
func (h *History) MayBreakSafety(group string) bool {
	return h != nil && (h.Truncations[group] != nil || h.MinorityWins[group] != nil)
}

// Build returns the history of one cluster. It corrects the clocks where elections prove that they differ.
func Build(logs []*timeline.Speaker, o check.Options) *History {
	logs = slices.Clone(logs) // the order of the inputs must not matter
	slices.SortStableFunc(logs, func(a, b *timeline.Speaker) int {
		return cmp.Or(strings.Compare(a.Source, b.Source), strings.Compare(a.Writer, b.Writer))
	})
	e := GatherEvidence(logs, o)
	var notes []model.Note
	zones := map[string]model.Stamp{}

	if offsets := e.findZoneOffsets(); len(offsets) > 0 {
		byZone, bySkew := map[*Member]model.Stamp{}, map[*Member]model.Stamp{}
		for m, d := range offsets {
			zones[m.Name] = d
			if isZoneOffset(d) {
				byZone[m] = d
			} else {
				bySkew[m] = d
			}
		}
		const found = "based on events shared with other nodes, the clock of {} is {} {}"
		notes = append(e.noteClockOffsets(byZone, found+", which suggests a different time zone or year"), e.noteClockOffsets(bySkew, found)...)
		logs = e.shiftClocks(logs, offsets)
		e = GatherEvidence(logs, o)
	}

	if offsets := e.FindClockOffsets(); len(offsets) > 0 {
		notes = append(notes, e.noteClockOffsets(offsets, "based on its elections, the clock of {} is {} {}")...)
		e = GatherEvidence(e.shiftClocks(logs, offsets), o)
	}

	dropped := 0
	for _, log := range logs {
		dropped += log.Dropped
	}

	if dropped > 0 {
		notes = append(notes, model.Note{Name: "too-many", Evidence: []model.Quote{},
			Summary: say.Format("{} over the limit for one log were not analyzed (hint: pass a shorter time range)",
				say.CountOf(dropped, "line"))})
	}

	e.dropKernelAccepts()
	h := buildHistory(e)
	h.Notes, h.Zones = notes, zones
	h.extendByQuiet()
	return h
}
