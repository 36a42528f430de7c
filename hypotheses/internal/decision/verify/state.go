package verify

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// The claims about the state of the cluster, and about the cause and the steps of an answer.

// checkQuorumLost requires more than the lines with which any start or election begins.
func checkQuorumLost(in *Input, _ model.Claim) string {
	if in.Events == nil {
		return ""
	}

	isReport := func(l *Line) bool {
		return l.lacksLeader() || l.is(model.RequestFailed, model.CommitStuck) || l.isFailedContact()
	}
	n, span := in.Events.count(isReport)
	isRoutine := func(l *Line) bool {
		level := l.symptom().Level
		return level != model.UnknownLevel && level <= model.Info && !l.lacksLeader()
	}

	isSilent := n == 0 && in.Symptom.Claim != nil && in.State() != model.Open // the headline is about nodes that never campaign
	warning := in.Events.last(func(l *Line) bool { return isReport(l) && !isRoutine(l) })
	return unless(isSilent || span >= in.Events.Timeout || warning != nil, "no member keeps reporting that it has no leader or no majority")
}

// checkNoLeader requires no line to name a leader after the nodes last missed one. For the whole cluster, any member's line counts.
func checkNoLeader(in *Input, c model.Claim) string {
	if in.Events == nil {
		return ""
	}
	if reason := checkQuorumLost(in, c); reason != "" {
		return reason
	}

	if slices.ContainsFunc(c.Nodes, in.Events.hasFoundLeader) {
		return "a later line names a leader"
	}

	missed, led := in.Events.last((*Line).lacksLeader), in.Events.last((*Line).namesLeader)
	isLed := missed != nil && led != nil && in.Events.follows(led, missed)
	return unless(in.Scope() != model.ClusterScope || !isLed, "a later line names a leader")
}

func checkRecovered(in *Input, _ model.Claim) string {
	if len(in.Group.Members.AbsentAfter(phrase.ParseTime(in.Symptom.Until))) > 0 {
		return "a member is still absent"
	}
	hasEnd := in.Symptom.Until != nil || in.Since() == nil && len(in.Lines()) > 0    // logs without times show an end by a line alone
	if in.Events == nil || len(in.Events.findQuoted(in.Lines())) < len(in.Lines()) { // or a status output shows it
		return unless(hasEnd, "no line shows that the incident ended")
	}
	success := in.Events.last((*Line).showsSuccess)
	for _, l := range in.Events.findQuoted(in.Lines()) { // a process may name the leader of only one of its groups
		if l.namesLeader() && (success == nil || l.To > success.To) {
			success = l
		}
	}

	hasLaterSuccess := success != nil && (in.Since() == nil || success.To >= phrase.DecodeStamp(in.Since()))
	return unless(hasEnd && hasLaterSuccess, "no line shows that the incident ended")
}

// checkFine requires no member to be down or unreachable, and no unrecognised error after the last sign of health of its node.
func checkFine(in *Input, _ model.Claim) string {
	isDown := func(m model.MemberState) bool {
		if m.Status == model.MemberDown {
			return m.Voter || m.LastLine != nil
		}
		return m.Status == model.MemberUnreachable && m.Voter
	}

	if slices.ContainsFunc(in.Group.Members, isDown) {
		return "a member is down or unreachable"
	}
	if in.Events == nil {
		return ""
	}

	isOpen, isStopping := map[string]bool{}, map[string]bool{}
	in.Events.each(func(*Line) bool { return true }, func(l *Line) {
		switch {
		case l.showsSuccess(), l.Sign == model.StartedUp:
			delete(isOpen, l.By)
			delete(isStopping, l.By)
		case l.is(model.ShuttingDown, model.SelfRemoved), l.symptom().Trouble == model.PeerRemoved:
			isStopping[l.By] = true
		case l.Sign == model.UnknownError && in.isOutlived(l):
		case isStopping[l.By]: // errors are expected during a shutdown
		case l.Sign == model.Died, l.Sign == model.UnknownError && l.symptom().Level >= model.Error:
			isOpen[l.By] = true
		}
	})
	return unless(len(isOpen) == 0, "an error that is not known to be harmless follows the last sign of health")
}

// isOutlived reports whether the node of a line kept logging for so long that the line is history.
func (in *Input) isOutlived(l *Line) bool {
	const timeouts = 3600
	m := in.Group.Members.Find(l.By)
	return m != nil && m.LastLine != nil && m.LastLine.Time.Sub(time.Unix(0, int64(l.To))) > time.Duration(timeouts*in.Events.Timeout)
}

func checkVerdict(in *Input, _ model.Claim) string {
	verdict := in.Group.Verdict
	return unless(verdict != model.Healthy && (verdict != model.Degraded || in.State() != model.Down), "the verdict is better")
}

// checkCurrent requires a quoted line that is still in force: its node has not since restarted and found a leader.
// Lost or diverged data stays so after a restart.
func checkCurrent(in *Input, _ model.Claim) string {
	if in.Events == nil || in.Data != nil && in.Data.Risk != model.NoRisk {
		return ""
	}
	quoted := in.Events.findQuoted(in.Lines())
	return unless(len(quoted) == 0 || len(quoted) < len(in.Lines()) || slices.ContainsFunc(quoted, func(q *Line) bool {
		start := in.Events.findRejoin(q.By)
		return start == nil || !in.Events.follows(start, q)
	}), "every quoted line is from a previous run of a node that has a leader again")
}

// checkCrashLoop requires a fatal line both before and after a start.
func checkCrashLoop(in *Input, c model.Claim) string {
	if in.Events == nil {
		return ""
	}

	runs, isNewRun := 0, true
	in.Events.each(func(l *Line) bool { return slices.Contains(c.Nodes, l.By) }, func(l *Line) {
		if l.Sign == model.StartedUp {
			isNewRun = true
		} else if l.mayBeFatal() && isNewRun {
			runs, isNewRun = runs+l.Times, false
		}
	})
	return unless(runs > 1, "the node failed only once")
}

// checkProven refuses a single warning about an operation that the system retries.
func checkProven(in *Input, _ model.Claim) string {
	if in.Events == nil || len(in.Lines()) != 1 {
		return unless(len(in.Lines()) > 0 || in.Events == nil, "no line is quoted")
	}

	quoted := in.Events.findQuoted(in.Lines())
	if len(quoted) != 1 {
		return ""
	}

	q := quoted[0]
	level := q.symptom().Level
	isWarning := level <= model.Warn && (level != model.UnknownLevel || q.symptom().Trouble == model.UnclearTrouble)
	isRetried := q.is(model.StorageBroken, model.EntriesLost) && q.symptom().Condition == ""
	if class := q.symptom().Trouble; level == model.Warn && (class == model.DiskFull || class == model.DiskBroken) {
		return "" // the operating system states the fault
	}

	n, _ := in.Events.count(func(l *Line) bool { return l.By == q.By && (l.Sign == q.Sign || l.Sign == model.Died) })
	return unless(!isWarning || !isRetried || n > 1, "it rests on one warning that the system retries")
}
