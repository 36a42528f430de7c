package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// A run is one program, with or without a bug, in one scenario.
type run struct {
	name     string // PROGRAM-WHAT; the program's folder is PROGRAMkv
	why      string
	edits    []edit
	scenario scenario // nil means steady
	shows    []check  // what the client and the servers' status must show, or the recording is discarded
	truth    truth
}

// An edit replaces the only occurrence of old in a file of the program.
type edit struct{ file, old, new string }

// A truth is what a correct diagnosis says. It follows from the edit and is never adjusted to raftdiag's output.
// Each field lists alternatives, separated by spaces.
type truth struct {
	states string // at the end of the logs
	points string // failure points; empty in a run without a bug
	nodes  string // the nodes at fault, by id or by role (see cluster.roles); the answer must name at least one
	also   string // further nodes that the answer may name, such as the other end of a link
	unsafe bool   // the bug also breaks a safety property, so UNSAFE is true
}

func down(points, nodes string) truth {
	return truth{states: string(model.Down), points: points, nodes: nodes}
}
func impaired(points, nodes string) truth {
	return truth{states: string(model.Impaired), points: points, nodes: nodes}
}

func (t truth) or(state model.AnswerState) truth {
	t.states += " " + string(state)
	return t
}

func (t truth) breaksSafety() truth {
	t.unsafe = true
	return t
}

func (t truth) mayName(nodes string) truth {
	t.also = nodes
	return t
}

var runs = slices.Concat(healthyRuns("etcd"), etcdBugs, healthyRuns("hashicorp"), hashicorpBugs, healthyRuns("own"), ownBugs)

// instrumentedRuns returns the runs whose program writes its own trace. Only those can be recorded again.
func instrumentedRuns() []run {
	return slices.DeleteFunc(slices.Clone(runs), func(r run) bool { return r.program() == "etcdkv" })
}

func healthyRuns(program string) []run {
	fine := truth{states: string(model.Fine)}
	missing := func(nodes string) truth { return truth{states: "fine recovered", nodes: nodes} }
	return []run{
		{program + "-healthy", "No bug.", nil, steady, []check{converged, noWriteFails, oneElection}, fine},
		{program + "-healthy-idle", "No bug and no client.", nil, idle, []check{stableLeader, oneElection}, fine},
		{program + "-healthy-restart", "No bug; a follower is stopped for 3 s.", nil, restartFollower,
			[]check{converged, oneElection}, missing("stopped")},
		{program + "-healthy-restart-all", "No bug; all nodes are killed and started again.", nil, restartAll,
			[]check{converged}, missing("all")},
		{program + "-healthy-snapshot", "No bug; a follower is stopped and catches up from a snapshot.", nil, catchUp,
			[]check{converged, oneElection, compacted}, missing("stopped")},
		{program + "-healthy-membership", "No bug; node 4 is added, then a follower is removed and stopped.", nil, replaceMember,
			[]check{converged, oneElection}, fine},
	}
}

func (r run) program() string {
	program, _, _ := strings.Cut(r.name, "-")
	return program + "kv"
}

// editedFiles returns the text of each file that the run changes, by its path. root is the folder of the module.
func (r run) editedFiles(root string) (map[string]string, error) {
	files := map[string]string{}
	for _, e := range r.edits {
		path := filepath.Join(root, r.program(), e.file)
		if _, ok := files[path]; !ok {
			text, err := os.ReadFile(path)
			if err != nil {
				return nil, err
			}
			files[path] = string(text)
		}
		if n := strings.Count(files[path], e.old); n != 1 {
			return nil, fmt.Errorf("edit %s: %q occurs %d times, want once", path, e.old, n)
		}
		files[path] = strings.Replace(files[path], e.old, e.new, 1)
	}
	return files, nil
}

// replace and before make the edits of a bug that is in one place.
func replace(file, old, new string) []edit  { return []edit{{file, old, new}} }
func before(file, old, added string) []edit { return replace(file, old, added+"\n"+old) }
