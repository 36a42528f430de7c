package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
)

const logFile = "log.jsonl"

// A record is one line of the log file, and changes the persistent state of Figure 2. Only the first can have a snapshot.
type record struct {
	CurrentTerm int
	VotedFor    int
	Snapshot    *Snapshot `json:",omitempty"`
	After       int       // the index after which Entries replace the log
	Entries     []Entry   `json:",omitempty"`
}

// persist must precede any message that depends on a change of the state. It appends that change to the file, and syncs it.
func (r *Raft) persist() {
	if r.dir == "" {
		return
	}

	must(json.NewEncoder(r.file).Encode(r.takeChanges()))
	if r.fault != unsyncedLog {
		must(r.file.Sync())
	}
}

// takeChanges returns the record for all that is not stored yet.
func (r *Raft) takeChanges() record {
	last := r.fault.limit(forgottenLog, r.lastIndex())
	change := record{CurrentTerm: r.currentTerm, VotedFor: r.votedFor, After: r.stored, Entries: r.entries(r.stored+1, last)}
	r.stored += len(change.Entries)
	return change
}

// rewrite replaces the file with one that begins at the snapshot. A crash leaves the old or the new one.
func (r *Raft) rewrite() {
	if r.dir == "" {
		return
	}

	r.stored = r.snapshot.Index
	first := r.takeChanges()
	first.Snapshot = &r.snapshot

	path := filepath.Join(r.dir, logFile)
	file, err := os.Create(path + ".new")
	must(err)
	must(json.NewEncoder(file).Encode(first))
	must(file.Sync())
	must(os.Rename(file.Name(), path))
	must(syncFolder(r.dir))

	must(r.file.Close())
	r.file = file
}

func syncFolder(path string) error {
	folder, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(folder.Sync(), folder.Close())
}

// must ends a node that cannot store its state.
func must(err error) {
	if err != nil {
		panic(err)
	}
}

// load opens the file, and restores the state in it. The values after the snapshot follow when the log is committed again.
func (r *Raft) load() (err error) {
	if r.dir == "" {
		return nil
	}

	if err := os.MkdirAll(r.dir, 0o777); err != nil {
		return err
	}
	if r.file, err = os.OpenFile(filepath.Join(r.dir, logFile), os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o666); err != nil {
		return err
	}
	data, err := io.ReadAll(r.file)
	if err != nil {
		return err
	}

	// A crash may have cut the last record, on which no message can have depended.
	data = data[:bytes.LastIndexByte(data, '\n')+1]
	for line := range bytes.Lines(data) {
		if err := r.replay(line); err != nil {
			return fmt.Errorf("read %s: %w", r.file.Name(), err)
		}
	}

	r.stored = r.lastIndex()
	return errors.Join(r.file.Truncate(int64(len(data))), r.file.Sync(), syncFolder(r.dir))
}

func (r *Raft) replay(line []byte) error {
	var change record
	if err := json.Unmarshal(line, &change); err != nil {
		return err
	}
	if change.Snapshot != nil {
		r.restore(*change.Snapshot, nil)
	}
	if change.After < r.snapshot.Index || change.After > r.lastIndex() {
		return fmt.Errorf("a record follows entry %d, which the log does not have", change.After)
	}

	r.currentTerm, r.votedFor = change.CurrentTerm, change.VotedFor
	r.log = append(r.log[:change.After+1-r.snapshot.Index], change.Entries...)
	return nil
}
