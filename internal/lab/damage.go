package lab

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
	"go.etcd.io/raft/v3"
)

// A Damage is a way in which logs are degraded or reformatted before they are analyzed.
type Damage struct {
	Name string
	Doc  string
	// IsLossy is set if information is lost, so that an undecided diagnosis is acceptable.
	IsLossy bool

	// print, if set, replaces the run's style of logging. It adapts the style, whose layout then applies.
	print func(s *simlog.Stream, rng *rand.Rand, style *simlog.Style) []simlog.Line

	style  func(rng *rand.Rand, l simlog.Style) simlog.Style
	events func(rng *rand.Rand, r *Run, events []simlog.NodeEvent) []simlog.NodeEvent
	lines  func(rng *rand.Rand, r *Run, lines []simlog.Line) []simlog.Line
	files  func(rng *rand.Rand, r *Run, files []simlog.File) []simlog.File
	end    string // line terminator
}

// Damages returns all damages. The first is "none".
func Damages() []Damage {
	list := []Damage{
		{Name: "none", Doc: "the logs of all nodes as they were written"},
		{Name: "no-leader-log", Doc: "the log of the node that was the leader when the fault started is missing",
			IsLossy: true, lines: without("leader")},
		{Name: "no-follower-log", Doc: "the log of one other node is missing", IsLossy: true, lines: without("follower")},
		{Name: "one-log", Doc: "only one node's log is available", IsLossy: true, lines: without("others")},
		{Name: "kind", Doc: "all lines of one kind of one node are missing", IsLossy: true, lines: withoutKind(false)},
		{Name: "kind-all", Doc: "no node prints one kind of line", IsLossy: true, lines: withoutKind(true)},
		{Name: "level", Doc: "only warnings and errors are kept", IsLossy: true,
			lines: func(_ *rand.Rand, _ *Run, lines []simlog.Line) []simlog.Line {
				return slices.DeleteFunc(lines, func(l simlog.Line) bool { return !survivesLevelFilter(l.Kind) })
			}},
		{Name: "window", Doc: "a period of one node's log is missing", IsLossy: true, lines: window},
		{Name: "head", Doc: "the first lines of one node's log are missing", IsLossy: true, lines: ends(true)},
		{Name: "tail", Doc: "the last lines of one node's log are missing", IsLossy: true, lines: ends(false)},
		{Name: "twice", Doc: "a tenth of the lines is duplicated", lines: twice},
		{Name: "shuffled", Doc: "a collector puts the nodes' lines into one stream, some of them late", style: oneStream, lines: shuffled},
		{Name: "swapped", Doc: "lines that a node logged at almost the same time are reordered", IsLossy: true, lines: swapped},
		{Name: "library", Doc: "no messages and no states: what go.etcd.io/raft prints through its logger, and a few lines of the application",
			IsLossy: true, print: (*simlog.Stream).PrintLibrary},
		{Name: "thin",
			Doc:     "an application that prints less: no heartbeats, no hand-over, no Ready or proposal lines, fields or a kind left out",
			IsLossy: true, style: unusualStyle, events: thinned, files: cutShort},
		{Name: "clocks", Doc: "each node's clock drifts at a varying rate and is off by hours", events: warp},
		{Name: "coarse", Doc: "timestamps have whole seconds only",
			events: func(_ *rand.Rand, _ *Run, events []simlog.NodeEvent) []simlog.NodeEvent {
				for i := range events {
					events[i].Time = model.Stamp(events[i].Time.Time().Truncate(time.Second).UnixNano())
				}
				return events
			}},
		{Name: "copies", Doc: "each file is duplicated", files: func(_ *rand.Rand, _ *Run, files []simlog.File) []simlog.File {
			n := len(files)
			for _, f := range files[:n] {
				f.Name = "copy/" + f.Name
				files = append(files, f)
			}
			return files
		}},
		{Name: "rotated", Doc: "each log is split into rotated files", files: rotate},
		{Name: "gzip", Doc: "the files are compressed", files: func(_ *rand.Rand, _ *Run, files []simlog.File) []simlog.File {
			for i := range files {
				files[i].Name += ".gz"
			}
			return files
		}},
		{Name: "crlf", Doc: "lines have Windows line endings", end: "\r\n"},
	}

	for _, n := range []int{5, 10, 20, 30, 50} {
		list = append(list, Damage{Name: "drop" + strconv.Itoa(n), Doc: fmt.Sprintf("%d %% of all lines are lost at random", n), IsLossy: true,
			lines: func(rng *rand.Rand, _ *Run, lines []simlog.Line) []simlog.Line {
				return slices.DeleteFunc(lines, func(simlog.Line) bool { return rng.IntN(100) < n })
			}})
	}

	for _, own := range simlog.OwnStyles {
		list = append(list, Damage{Name: own.Name, Doc: own.Doc, IsLossy: true,
			print: func(s *simlog.Stream, _ *rand.Rand, style *simlog.Style) []simlog.Line { return s.PrintOwn(own, style) }})
	}
	return append(list, VoiceDamages()...)
}

// VoiceDamages returns the damages that render a run in the voices cluster.Transport and cluster.Mixed. Each is named after
// its voice.
func VoiceDamages() []Damage {
	return []Damage{
		{Name: cluster.Transport.String(), IsLossy: true, print: (*simlog.Stream).PrintTransport,
			Doc: "each message where it is sent and received, and the errors there; no Ready loop and no progress"},
		{Name: cluster.Mixed.String(), print: (*simlog.Stream).PrintMixed,
			Doc: "the Ready loop with the lines of the library's logger, start lines included"},
	}
}

// DamageByName finds a damage.
func DamageByName(name string) (Damage, bool) {
	for _, d := range Damages() {
		if d.Name == name {
			return d, true
		}
	}
	return Damage{}, false
}

// Logs renders the run and damages it. The same run and damage give the same
// bytes.
func (r *Run) Logs(d Damage) []simlog.File {
	rng := source(r.Seed, "damage "+d.Name+" "+r.Case.Name)
	events := slices.Clone(r.Events)
	if d.events != nil {
		events = d.events(rng, r, events)
	}

	style := r.Style
	if d.style != nil {
		style = d.style(rng, style)
	}

	var lines []simlog.Line
	if d.print != nil {
		lines = d.print(&r.Stream, rng, &style)
	} else {
		lines = style.Print(events)
	}

	if d.lines != nil {
		lines = d.lines(rng, r, lines)
	}

	files := style.Lay(lines)
	if d.files != nil {
		files = d.files(rng, r, files)
	}

	end := cmp.Or(d.end, "\n")
	for i := range files {
		files[i].Bytes(end)
		if strings.HasSuffix(files[i].Name, ".gz") {
			var b bytes.Buffer
			z := gzip.NewWriter(&b)
			_, _ = z.Write(files[i].Data) // writing to a buffer cannot fail
			_ = z.Close()
			files[i].Data = b.Bytes()
		}
	}
	return files
}

// leader returns the leader at the time of the fault, falling back to the first leader.
func (r *Run) leader() uint64 {
	for _, f := range r.Truth.Faults {
		for _, s := range f.Then {
			if s.Role == raft.StateLeader {
				return s.Node
			}
		}
	}

	for _, m := range r.Truth.States {
		if m.Role == raft.StateLeader {
			return m.Node
		}
	}
	return r.Config.IDs[0]
}

// without removes logs: that of the "leader", that of one "follower", or those of all "others" but a random node.
func without(which string) func(*rand.Rand, *Run, []simlog.Line) []simlog.Line {
	return func(rng *rand.Rand, r *Run, lines []simlog.Line) []simlog.Line {
		lead := r.leader()
		var others []uint64
		for _, id := range r.Config.IDs {
			if id != lead {
				others = append(others, id)
			}
		}

		gone := map[uint64]bool{}
		switch which {
		case "leader":
			gone[lead] = true
		case "follower":
			if len(others) > 0 {
				gone[pick(rng, others...)] = true
			}
		case "others":
			kept := pick(rng, r.Config.IDs...)
			for _, id := range r.Config.IDs {
				gone[id] = id != kept
			}
		}
		return slices.DeleteFunc(lines, func(l simlog.Line) bool { return gone[l.Node] && len(r.Config.IDs) > 1 })
	}
}

// kindOf returns the kind of a line, including the type of a message.
func kindOf(l simlog.Line) string {
	switch l.Kind {
	case model.Sent, model.HandedOver, model.SendFailed, model.Received, model.StepFailed:
		return l.Kind.String() + " " + l.Event.Type.String()
	}
	return l.Kind.String()
}

func withoutKind(all bool) func(*rand.Rand, *Run, []simlog.Line) []simlog.Line {
	return func(rng *rand.Rand, r *Run, lines []simlog.Line) []simlog.Line {
		node := pick(rng, r.Config.IDs...)
		var kinds []string
		for _, l := range lines {
			if k := kindOf(l); (all || l.Node == node) && !slices.Contains(kinds, k) {
				kinds = append(kinds, k)
			}
		}
		if len(kinds) == 0 {
			return lines
		}
		kind := pick(rng, kinds...)
		return slices.DeleteFunc(lines, func(l simlog.Line) bool { return (all || l.Node == node) && kindOf(l) == kind })
	}
}

// survivesLevelFilter reports whether applications still log the kind at the warning level.
func survivesLevelFilter(k model.Kind) bool {
	switch k {
	case model.SendFailed, model.StepFailed, model.StorageFailed, model.ApplyFailed, model.Panicked,
		model.ProposalDropped, model.ProposalTimedOut, model.Slow, model.Misconfigured, model.Booted, model.Stopped:
		return true
	}
	return false
}

// indexesOf returns the indexes of a node's lines.
func indexesOf(lines []simlog.Line, node uint64) (list []int) {
	for i, l := range lines {
		if l.Node == node {
			list = append(list, i)
		}
	}
	return list
}

func deleteLines(lines []simlog.Line, indexes []int) []simlog.Line {
	gone := make(map[int]bool, len(indexes))
	for _, i := range indexes {
		gone[i] = true
	}
	i := -1
	return slices.DeleteFunc(lines, func(simlog.Line) bool { i++; return gone[i] })
}

func window(rng *rand.Rand, r *Run, lines []simlog.Line) []simlog.Line {
	mine := indexesOf(lines, pick(rng, r.Config.IDs...))
	if len(mine) < 10 {
		return lines
	}
	n := len(mine) / (4 + rng.IntN(8))
	at := rng.IntN(len(mine) - n)
	return deleteLines(lines, mine[at:at+n])
}

func ends(head bool) func(*rand.Rand, *Run, []simlog.Line) []simlog.Line {
	return func(rng *rand.Rand, r *Run, lines []simlog.Line) []simlog.Line {
		mine := indexesOf(lines, pick(rng, r.Config.IDs...))
		n := len(mine) * (10 + rng.IntN(60)) / 100
		if head {
			return deleteLines(lines, mine[:n])
		}
		return deleteLines(lines, mine[len(mine)-n:])
	}
}

func twice(rng *rand.Rand, _ *Run, lines []simlog.Line) []simlog.Line {
	var out []simlog.Line
	for _, l := range lines {
		out = append(out, l)
		if l.Number > 0 && rng.IntN(10) == 0 {
			out = append(out, l)
		}
	}
	return out
}

// oneStream switches to a single-file layout in which each line identifies its node.
func oneStream(rng *rand.Rand, l simlog.Style) simlog.Style {
	if l.Layout == simlog.FilePerNode {
		l.Layout = pick(rng, simlog.Compose, simlog.Kubectl)
	}
	return l
}

// shuffled interleaves the lines like a collector that reads each node's log in batches, with varying delays. The order is
// preserved within a node, but not across nodes.
func shuffled(rng *rand.Rand, r *Run, lines []simlog.Line) []simlog.Line {
	reach := int(between(rng, 4, 400)) // maximum delay of a batch, in lines
	due := make([]int, len(lines))
	for _, id := range r.Config.IDs {
		late, left := 0, 0
		for _, i := range indexesOf(lines, id) {
			left--
			if left < 0 {
				late, left = rng.IntN(reach), rng.IntN(1+reach/4)
			}
			due[i] = i + late
		}
		at := 0
		for _, i := range indexesOf(lines, id) {
			at = max(at, due[i])
			due[i] = at
		}
	}
	return byDue(lines, due)
}

// swapped reorders up to four lines that a node logged within one millisecond, like a log store that sorts unstably by
// millisecond timestamps.
func swapped(rng *rand.Rand, r *Run, lines []simlog.Line) []simlog.Line {
	due := make([]int, len(lines))
	for _, id := range r.Config.IDs {
		mine := indexesOf(lines, id)
		for from := 0; from < len(mine); {
			to := from + 1
			for to < len(mine) && to < from+4 && lines[mine[to]].Event.Time.Time().Sub(lines[mine[from]].Event.Time.Time()) < time.Millisecond {
				to++
			}

			order := make([]int, to-from)
			for k := range order {
				order[k] = k
			}

			if rng.IntN(4) == 0 {
				rng.Shuffle(len(order), func(i, j int) { order[i], order[j] = order[j], order[i] })
			}

			for k, o := range order {
				due[mine[from+k]] = mine[from+o]
			}
			from = to
		}
	}
	return byDue(lines, due)
}

// byDue sorts the lines by when they are due.
func byDue(lines []simlog.Line, due []int) []simlog.Line {
	order := make([]int, len(lines))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(i, j int) int { return cmp.Compare(due[i], due[j]) })
	out := make([]simlog.Line, len(lines))
	for k, i := range order {
		out[k] = lines[i]
	}
	return out
}

// warp distorts each node's clock, keeping it strictly increasing.
func warp(rng *rand.Rand, r *Run, events []simlog.NodeEvent) []simlog.NodeEvent {
	type distortion struct {
		offset time.Duration
		pace   []float64
	}

	distortions := map[uint64]distortion{}
	for _, id := range r.Config.IDs {
		b := distortion{offset: time.Duration(rng.Int64N(int64(20*time.Hour))) - 10*time.Hour}
		for range 8 {
			b.pace = append(b.pace, between(rng, 0.05, 20))
		}
		distortions[id] = b
	}

	piece := r.Config.Duration/8 + 1
	last, shown := map[uint64]time.Time{}, map[uint64]time.Time{}
	for i := range events {
		w := &events[i]
		b := distortions[w.Node]
		at := w.Time.Time()
		if was, ok := last[w.Node]; ok {
			k := int(at.Sub(r.Truth.Start)/piece) % len(b.pace)
			shown[w.Node] = shown[w.Node].Add(max(times(at.Sub(was), b.pace[max(k, 0)]), time.Microsecond))
		} else {
			shown[w.Node] = at.Add(b.offset)
		}
		last[w.Node] = at
		w.Time = model.Stamp(shown[w.Node].UnixNano())
	}
	return events
}

func rotate(rng *rand.Rand, _ *Run, files []simlog.File) []simlog.File {
	var out []simlog.File
	for _, f := range files {
		n := 2 + rng.IntN(3)
		for k := range n {
			piece := simlog.File{Name: f.Name, Lines: f.Lines[len(f.Lines)*k/n : len(f.Lines)*(k+1)/n]}
			if k < n-1 { // app.log.2 is older than app.log.1, and app.log is the newest
				piece.Name += "." + strconv.Itoa(n-1-k)
			}
			out = append(out, piece)
		}
	}
	return out
}
