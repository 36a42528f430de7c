package journal

import (
	"bufio"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// longestLine allows for a record that lists a million lost writes.
const longestLine = 8 << 20

// A Journal is a journal that was read.
type Journal struct {
	Run    model.StressRun // its evidence has positions, and no text
	Logs   []string        // of the nodes that were started, or of all if none was
	Faults []model.Saying  // the staged ones, for a timeline
	Calls  []model.Saying  // the operations of the witness, likewise
	Origin Origin

	path      string
	files     Files
	steps     []Record    // that began one
	acks      map[int]ack // by $N
	isRunning map[string]bool
	staged    []string // in the present step

	firstPuts    map[string]time.Time // when each key of --linearizable was first written
	linesAtStart map[string]int64     // see [Journal.FindLastStart]

	wait         writeWait
	log          callLog
	failedWrites []int // the $N of those that failed the step
	blindLosses  []blindLoss

	outage             *Record // the failure of a step that the runner has passed
	passedBeforeOutage int     // steps

	// These are for a run without an outcome.
	failure    *Record // that the runner has found
	hasEscaped bool
}

// Read reads the journal at path. One that breaks off is that of an unfinished run, unless it proves a failure.
func Read(path string) (*Journal, error) { return ReadIn(Disk, path) }

// ReadIn is [Read] among some files, such as those of an archive.
func ReadIn(files Files, path string) (*Journal, error) {
	file, err := open(files, path)
	if err != nil {
		return nil, err
	}
	defer file.Close()

	j := &Journal{path: path, files: files, isRunning: map[string]bool{},
		firstPuts: map[string]time.Time{}, linesAtStart: map[string]int64{}, log: callLog{replies: map[int]Reply{}},
		Run: model.StressRun{Outcome: model.StressUnfinished, Passed: []string{}}}
	lines := bufio.NewScanner(file)
	lines.Buffer(nil, longestLine)
	for line := int64(1); lines.Scan(); line++ {
		var r Record
		err := json.Unmarshal(lines.Bytes(), &r)
		if err != nil && !lines.Scan() {
			break
		}
		if err == nil {
			err = j.add(r, line)
		}
		if err != nil {
			return nil, fmt.Errorf("read %s:%d: %w", path, line, err)
		}
	}
	if err := lines.Err(); err != nil {
		return nil, fmt.Errorf("read %s: %w", path, err)
	}

	j.finish()
	return j, nil
}

func (j *Journal) add(r Record, line int64) error {
	for _, name := range slices.Concat(r.Nodes, r.Peers) {
		if !NodeName.MatchString(name) {
			return fmt.Errorf("%q is not the name of a node", name)
		}
	}
	if line == 1 && r.Schema != schema {
		return fmt.Errorf("unknown version %q (hint: upgrade raftdiag, or pass only the logs)", r.Schema)
	}

	run := &j.Run
	if r.Kind == Shrunk { // it is written long after the end
		run.Shrunk = r.Shrink
		return nil
	}

	j.noteOutage(r)
	run.End = formatTime(r.Time)
	if line == 1 {
		j.acks = map[int]ack{}
	}

	if slices.Contains([]Kind{Started, Killed, Paused, Resumed, Cut, Healed}, r.Kind) {
		run.LastAction, run.SlowestFailure = run.End, 0
	}

	j.log.add(r, line)
	switch r.Kind {
	case Began:
		run.Nodes, run.Start, j.Origin = r.Nodes, run.End, r.Origin
	case NoMembers:
		run.Others = append(run.Others, r.Nodes...)
		run.Nodes = slices.DeleteFunc(run.Nodes, func(name string) bool { return slices.Contains(r.Nodes, name) })
	case StepBegan:
		run.Step, j.staged = r.Step, nil
		j.steps = append(j.steps, r)
	case StepPassed:
		run.Passed = append(run.Passed, r.Step)
	case Started, Killed, Paused, Resumed:
		j.addAction(r, line)
		if r.Kind == Started {
			j.noteStart(r.Nodes)
		}
	case Cut:
		j.addCut(r, line)
	case Healed:
		j.addHeal(r, line)
	case MajorityStopped:
		run.StoppedMajority = r.Nodes
	case PowerLost:
		// The kill and the restart before this one have only put the nodes on their mounts.
		run.PowerLoss, j.staged = r.Disks, []string{"cut the power of all nodes"}
		j.notePowerLoss(r)
	case Got:
		if r.OK {
			run.CheckedReads++
		} else if put, ok := j.firstPuts[r.Key]; ok && r.Since.After(put) && r.Exit != nil && *r.Exit == 0 {
			run.EmptyReads++
		}
	case Wrote, Put:
		run.LongestWait = max(run.LongestWait, j.wait.add(r))
		if r.OK {
			j.addSuccess(r)
			run.SlowestFailure = 0
		} else if j.isReachable(r.Nodes) {
			run.SlowestFailure = max(run.SlowestFailure, r.Time.Sub(r.Since))
		}

		// Clients run side by side, so a slow write may be recorded after a newer one.
		if r.OK && r.Since.After(phrase.ParseTime(&run.LastSuccess)) {
			run.LastSuccess = formatTime(r.Since)
		}
	case Dumped:
		for _, node := range r.Nodes {
			run.Stacks = append(run.Stacks, model.StressStacks{Node: node, File: StacksOf(filepath.Dir(j.path), node), Blocked: r.Summary})
		}
	case Failed:
		j.failure = &r
	case Ended:
		j.hasEscaped = r.HasEscaped
		j.setOutcome(r, line)
	}
	return nil
}

// setOutcome takes the fields of the record of an end. line is the one that has its witness.
func (j *Journal) setOutcome(r Record, line int64) {
	run := &j.Run
	run.Outcome, run.Summary, run.Output, run.ReadBack = r.Outcome, r.Summary, r.Output, max(run.ReadBack, r.ReadBack)
	run.Untested, run.Data, run.Lacking, run.MayNeedHost = r.Untested, r.Data, r.Lacking, r.MayNeedHost
	run.Failing, run.Rate, j.failedWrites = r.Nodes, r.Rate, r.Writes
	if r.Outcome == model.StressLost {
		run.AcknowledgedIn, run.FirstLost = j.listAckSteps(r.Writes), j.findFirstLost(r)
	}

	j.addWitness(r.Witness, line)

	run.Evidence = nil
	for i, last := range append([]int64{r.Line}, r.OtherLines...) {
		if last > 0 && i < len(r.Nodes) {
			run.Evidence = append(run.Evidence, model.Quote{Source: j.LogOf(r.Nodes[i]), Line: last, Says: "its last line"})
		}
	}
}

// isReachable reports whether the node of a call is running, and is not cut off.
func (j *Journal) isReachable(nodes []string) bool {
	return len(nodes) > 0 && j.isRunning[nodes[0]] && j.Run.CutOff != j.LogOf(nodes[0])
}

func (j *Journal) finish() {
	j.judgeUnfinished()
	j.failOnOutage()
	j.doubtOutcome()

	run := &j.Run
	for _, node := range run.Nodes {
		log := j.LogOf(node)
		if _, wasStarted := j.isRunning[node]; wasStarted || len(j.isRunning) == 0 {
			j.Logs = append(j.Logs, log)
			j.Logs = append(j.Logs, listSegments(j.files, filepath.Dir(j.path), node)...)
		}
		if !j.isRunning[node] {
			run.Stopped = append(run.Stopped, log)
		}
	}

	if run.Outcome == model.StressPassed || run.Step == "" {
		run.Step = ""
		return
	}

	run.Staged = strings.Join(j.staged, ", ")
	run.Repeat, run.RepeatFrom = j.formatRepeats()
}

func formatTime(t time.Time) string { return t.UTC().Format(time.RFC3339Nano) }
