package screen

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// addPowerLoss adds what the last power loss of a failed run did, if there was one.
func addPowerLoss(s *Screen, run *model.StressRun) {
	if len(run.PowerLoss) == 0 {
		return
	}

	// The headline of an unproven failure has that limit.
	text, isUnproven := describePowerLoss(run.PowerLoss), run.Outcome == model.StressUnproven
	if slices.ContainsFunc(run.PowerLoss, model.StressDisk.MayHaveLostSynced) && !isUnproven {
		text += " This run could not see sync(2) and syncfs(2), so those changes may have been durable."
	}
	s.addNote(run.Step == journal.PowerLossStep || run.Outcome == model.StressLost || isUnproven, PowerLossNote, text)
}

// describePowerLoss says which files the last power loss has changed. That is no fault by itself: a server need not sync what it can
// rebuild, or has not acknowledged. It gives no count, since the kernel divides a large write, and a reader would think of clients' writes.
func describePowerLoss(disks []model.StressDisk) string {
	var clauses, others, intact, unsynced []string
	for _, d := range disks {
		switch {
		case len(d.Files) == 0:
			intact = append(intact, d.Node)
			continue
		case len(clauses) == 0: // the nodes of a cluster have the same code, and so the first shows which files matter
			clauses = append(clauses, d.Node+" lost its unsynced changes to "+describeUndone(d))
		default:
			others = append(others, d.Node)
		}

		if d.SeesSyncs && !d.HasSynced {
			unsynced = append(unsynced, d.Node)
		}
	}

	if len(others) > 0 {
		clauses = append(clauses, phrase.List(others)+" lost unsynced changes too")
	}
	if len(intact) > 0 {
		clauses = append(clauses, phrase.List(intact)+" lost nothing")
	}

	text := strings.Join(clauses, "; ") + "."
	if len(unsynced) > 0 {
		text += " No sync call of " + phrase.Or(unsynced) + " was seen."
	}
	return text
}

// describeUndone never says that a path was not synced: a program may sync and rename many files under one temporary name.
func describeUndone(d model.StressDisk) string {
	const mostFiles = 2
	shown := d.Files[:min(len(d.Files), mostFiles)]

	var parts []string
	for _, f := range shown {
		if f.WasSynced {
			parts = append(parts, f.Path+" (synced earlier)")
		} else {
			parts = append(parts, f.Path)
		}
	}

	if others := len(d.Files) - len(shown) + d.OtherFiles; others > 0 {
		parts = append(parts, phrase.CountOf(others, "other file"))
	}
	return phrase.List(parts)
}
