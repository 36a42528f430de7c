package screen

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// describePowerLoss says which writes the last power loss has undone. That is no fault by itself: a server need not sync what it can
// rebuild, or has not acknowledged.
func describePowerLoss(disks []model.StressDisk) string {
	var clauses, intact, unsynced []string
	for _, d := range disks {
		if len(d.Files) == 0 {
			intact = append(intact, d.Node)
			continue
		}

		clauses = append(clauses, d.Node+" lost "+describeUndone(d))
		if !d.HasSynced {
			unsynced = append(unsynced, d.Node)
		}
	}

	// The nodes of a cluster have the same code, and so the first shows which files matter.
	if len(clauses) > 1 {
		clauses = append(clauses[:1], describeOtherDisks(disks))
	}
	if len(intact) > 0 {
		clauses = append(clauses, phrase.List(intact)+" lost no write")
	}

	text := strings.Join(clauses, "; ") + "."
	if len(unsynced) > 0 {
		text += " No sync call of " + phrase.Or(unsynced) + " was seen; sync(2) and syncfs(2) cannot be seen."
	}
	return text
}

func describeUndone(d model.StressDisk) string {
	const mostFiles = 2
	shown := d.Files[:min(len(d.Files), mostFiles)]

	var parts []string
	for _, f := range shown {
		history := "not synced since the restart"
		if f.WasSynced {
			history = "synced earlier"
		}
		parts = append(parts, fmt.Sprintf("%s to %s (%s)", phrase.CountOf(f.Writes, "write"), f.Path, history))
	}

	if others := len(d.Files) - len(shown) + d.OtherFiles; others > 0 {
		parts = append(parts, "writes to "+phrase.CountOf(others, "other file"))
	}
	return phrase.List(parts)
}

// describeOtherDisks sums up all but the first of those that have lost writes.
func describeOtherDisks(disks []model.StressDisk) string {
	var parts []string
	for _, d := range slices.DeleteFunc(slices.Clone(disks), func(d model.StressDisk) bool { return len(d.Files) == 0 })[1:] {
		writes := 0
		for _, f := range d.Files {
			writes += f.Writes
		}

		count := phrase.CountOf(writes, "write")
		if d.OtherFiles > 0 {
			count = "over " + count
		}
		parts = append(parts, d.Node+" lost "+count)
	}
	return strings.Join(parts, "; ")
}
