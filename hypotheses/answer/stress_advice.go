package answer

import (
	"fmt"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// This file has the words for a failure of raftdiag stress whose cause the logs do not show.

// sayFaultsOfLoss returns the faults that were in force between the beginning and the success of the first lost write, or else the last
// one before it.
func sayFaultsOfLoss(run *model.StressRun) string {
	loss := run.FirstLost
	if faults := describeFaults(journal.ListFaults(run, loss.Began, loss.Acknowledged)); len(faults) > 0 {
		return "During that write, " + phrase.List(faults) + "."
	}

	earlier := journal.ListFaults(run, run.Start, loss.Began)
	if len(earlier) == 0 {
		return "No fault had been staged before that write succeeded."
	}

	endOf := func(f model.StressFault) time.Time { return phrase.ParseTime(&f.Until) }
	last := slices.MaxFunc(earlier, func(a, b model.StressFault) int { return endOf(a).Compare(endOf(b)) })
	return fmt.Sprintf("Until %s before that write, %s.", phrase.Duration(phrase.ParseTime(&loss.Began).Sub(endOf(last))),
		describeFaults([]model.StressFault{last})[0])
}

// adviseToMeasure returns the next step, which narrows a failure down and accuses no code. It is empty for a run that has passed.
// quotesError says that the answer quotes an error which a node keeps logging, or its last fatal or storage error.
func adviseToMeasure(run *model.StressRun, quotesError bool) string {
	byHand := func(command string) string {
		if quotesError {
			return "Run the " + command + " command by hand, and see whether the server then logs the quoted error."
		}
		return "Run the " + command + " command by hand, and read the server's reply and its log."
	}

	switch run.Outcome {
	case model.StressNoWrites:
		return adviseOnNoWrites(run, byHand("write"), quotesError)
	case model.StressUnfinished:
		return "Run it again."
	case model.StressExited:
		return "Read the end of that node's log. A restart repeats its command, with the same $DATA."
	case model.StressBehind:
		return "Run the client's command by hand through that node, and compare the reply and its log with those of another node."
	case model.StressNoMajority:
		return "Stop a majority, and run the write command by hand. If the server's reply is an error, make the command test it, or pass --ok."
	case model.StressUnreadable:
		return byHand("read")
	case model.StressUnreliable:
		return "Find out from the client's output why the reads fail. If that is by design, retry in the read command, or raise --timeout."
	case model.StressNonlinearizable:
		return adviseOnWitness(run)
	case model.StressLost:
		return adviseOnLoss(run)
	case model.StressUnproven:
		return "If the server calls neither sync nor syncfs, this is a bug. Otherwise repeat the run where seccomp notifications show " +
			"those calls, as on Linux 5.19 or later."
	}
	return ""
}

// shortestWait tells a write that waits for a commit from one that is refused. Few servers time a write out sooner.
const shortestWait = 500 * time.Millisecond

func adviseOnNoWrites(run *model.StressRun, byHand string, quotesError bool) string {
	switch {
	case run.Acknowledged == 0 && len(run.Stopped) > 0:
		return byHand + " If the cluster needs all nodes for its first start, pass --skip late-start."
	case run.Acknowledged == 0:
		return byHand
	case 0 < run.SlowestFailure && run.SlowestFailure < shortestWait:
		return fmt.Sprintf("Find out why the running nodes refuse writes: each write has failed within %s. Start from the clients' errors.",
			phrase.Duration(run.SlowestFailure))
	case len(run.Stacks) > 0 && quotesError && !slices.ContainsFunc(run.Stacks, func(s model.StressStacks) bool { return s.Blocked != "" }):
		return "Find out what the quoted error refers to."
	case len(run.Stacks) > 0:
		return "Read the leader's stacks for the call in which a write waits."
	}
	return "Repeat the run, and take a stack dump of the leader while a write waits."
}

func adviseOnLoss(run *model.StressRun) string {
	hasUndoneWrites := slices.ContainsFunc(run.PowerLoss, func(d model.StressDisk) bool { return len(d.Files) > 0 })

	switch loss := run.FirstLost; {
	case run.Step == journal.PowerLossStep && hasUndoneWrites:
		return "Run --steps all-restart, which keeps unsynced writes. If that passes, check that each node syncs an entry before it " +
			"acknowledges that, to the leader or to a client."
	case loss != nil && !loss.WasFound && loss.SentTo != "":
		return "Follow that write through " + journal.NodeOf(loss.SentTo) + ", from its arrival and any forwarding to the reply. " +
			"No read has found it, so it may have succeeded without a commit."
	case run.Shrunk == nil && len(run.Passed) > 1:
		return "Repeat the run with --shrink, to find the steps that lose a write."
	case run.Lacking != "":
		return "Search the kept data of " + run.Lacking + " for that write, to tell whether its log or only its state machine lacks it."
	}
	return "Search the kept data of each node for that write, to tell whether their logs or only their state machines lack it."
}

// listSuspects returns what usually leads to a failure, for the full report. It may be empty.
func listSuspects(run *model.StressRun) string {
	switch run.Outcome {
	case model.StressNoWrites:
		return "Check that the nodes reconnect, that elections, commits and replies need only a majority, " +
			"and that no call to a stopped or unreachable node blocks the others."
	case model.StressBehind:
		return "Check that the node has joined, that the leader reconnects to it and resends what it lacks, and that it applies those entries."
	case model.StressNoMajority:
		return "Check that the server reports success only after the entry is committed, and that its quorum counts unreachable voters too."
	case model.StressUnreadable:
		return "Check that the read command fits the write command, that each write has its own key, " +
			"and that the server reports success only after the entry is applied."
	case model.StressNonlinearizable:
		return "Check that a put succeeds only once it has committed, that none is applied twice, and that each read waits until its node " +
			"has applied the commit index of a confirmed leader (Raft section 8). If reads may be stale by design, omit --linearizable."
	case model.StressLost:
		return "Check that the write command tests the reply, that the server reports success only for that write's own committed entry, " +
			"and that a restart or a snapshot restores the log and the state machine."
	}
	return ""
}
