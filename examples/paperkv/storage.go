package main

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

const stateFile = "state.json"

// storedState is the persistent state of Figure 2.
type storedState struct {
	CurrentTerm int
	VotedFor    int
	Snapshot    Snapshot
	Log         []Entry // after the snapshot
}

// persist must precede any message that depends on a change of the state. It replaces the whole file, and does not sync it:
// that survives a kill, but not a power failure.
func (r *Raft) persist() {
	if r.dir == "" {
		return
	}

	path, last := filepath.Join(r.dir, stateFile), r.fault.limit(forgottenLog, r.lastIndex())
	state := storedState{CurrentTerm: r.currentTerm, VotedFor: r.votedFor, Snapshot: r.snapshot, Log: r.entries(r.snapshot.Index+1, last)}
	data, err := json.Marshal(state)
	if err == nil {
		err = os.WriteFile(path+".new", data, 0o666)
	}
	if err == nil {
		err = os.Rename(path+".new", path)
	}
	if err != nil {
		panic(err) // a node that cannot store its state must not go on
	}
}

// load restores the state, if there is any. The values after the snapshot follow when the log is committed again.
func (r *Raft) load() error {
	if r.dir == "" {
		return nil
	}

	data, err := os.ReadFile(filepath.Join(r.dir, stateFile))
	if errors.Is(err, fs.ErrNotExist) {
		return os.MkdirAll(r.dir, 0o777)
	}
	if err != nil {
		return err
	}

	var state storedState
	if err := json.Unmarshal(data, &state); err != nil {
		return err
	}
	r.currentTerm, r.votedFor = state.CurrentTerm, state.VotedFor
	r.restore(state.Snapshot, state.Log)
	return nil
}
