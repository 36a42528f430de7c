package simlog

import (
	"fmt"
	"hash/fnv"
	"log/slog"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/internal/base/eventlog"
	"github.com/raftdiag/raftdiag/model"
)

// A Style is how an application logs events, and into which files. All its nodes share it.
// Unlike a Damage, it loses no information.
type Style struct {
	Voice  string // text, slog, slogtext, plain, spaced, shuffled
	Prefix string // of text lines: bare, tracing, ansi, lost, thread, json, docker, doc
	Grain  time.Duration
	Types  string // of messages in text: rs, etcd, number
	Msg    bool   // Msg[0]: instead of Message 0:
	Total  bool   // Outgoing prints total=
	Under  bool   // unstable_entries
	Topics bool   // Committed entries ready for application, with topic and partition
	Bare   bool   // ids are JSON numbers
	Layout Layout
	File   string // file name format: %d is the node's ID, %s its name
	seed   uint64
	names  map[uint64]string
}

// DrawStyle picks a random style. Like many applications, it formats each kind of line in one way throughout.
func DrawStyle(rng *rand.Rand, ids []uint64) Style {
	l := Style{
		Voice:  pick(rng, "text", "text", "text", "slog", "slog", "slogtext", "plain", "spaced", "shuffled"),
		Prefix: pick(rng, "bare", "tracing", "tracing", "tracing", "ansi", "lost", "thread", "json", "docker"),
		Grain:  pick(rng, time.Microsecond, time.Microsecond, time.Microsecond, time.Millisecond, time.Millisecond, time.Second),
		Types:  pick(rng, "rs", "etcd", "number"),
		Msg:    rng.IntN(3) == 0,
		Total:  rng.IntN(2) == 0,
		Under:  rng.IntN(2) == 0,
		Topics: rng.IntN(3) == 0,
		Bare:   rng.IntN(4) == 0,
		Layout: pick(rng, FilePerNode, FilePerNode, FilePerNode, FilePerNode, Compose, Kubectl, Merged),
		File:   pick(rng, "node%d.log", "raft-node%d.log", "n%d/raft.log", "node-%d.txt", "%s.log"),
		seed:   rng.Uint64(),
		names:  map[uint64]string{},
	}

	if l.Layout == Merged && l.Voice == "text" {
		l.Layout = FilePerNode // merged text lines would not identify their node
	}

	for i, id := range ids {
		l.names[id] = string(rune('a'+i)) + pick(rng, "", "-east", "lpha")
	}
	return l
}

func pick[T any](rng *rand.Rand, list ...T) T { return list[rng.IntN(len(list))] }

func oneIn(rng *rand.Rand, n int) bool { return rng.IntN(n) == 0 }

// As returns another style for the same nodes, which keep their names.
func (l *Style) As(other Style) Style {
	other.seed, other.names = l.seed, l.names
	return other
}

// Aliases returns the names that a report may use for a node.
func (l *Style) Aliases(node uint64) []string {
	return []string{model.NodeID(node).String(), strconv.FormatUint(node, 16), l.names[node]}
}

// Lay distributes lines over files, which are sorted by name. A node without lines has none.
func (l *Style) Lay(lines []Line) []File {
	var processes []process
	for _, line := range lines {
		if !slices.ContainsFunc(processes, func(p process) bool { return p.node == line.Node }) {
			processes = append(processes, l.processOf(line.Node))
		}
	}

	slices.SortFunc(processes, func(a, b process) int { return strings.Compare(a.file, b.file) })
	return l.Layout.lay(lines, processes)
}

func (l *Style) processOf(node uint64) process {
	var name any = node
	if strings.Contains(l.File, "%s") {
		name = l.names[node]
	}
	return process{node, fmt.Sprintf(l.File, name), fmt.Sprintf("raft-node%-3d", node), fmt.Sprintf("raft-%d/app", node)}
}

// Print renders the events of all nodes, preserving their order.
func (l *Style) Print(events []NodeEvent) (lines []Line) {
	if l.Voice == "text" {
		return l.printReadyLoop(events)
	}

	shufflers := map[uint64]*rand.Rand{}
	for i := range events {
		w := &events[i]
		if shufflers[w.Node] == nil {
			node := fnv.New64a()
			fmt.Fprint(node, w.Node)
			shufflers[w.Node] = rand.New(rand.NewPCG(l.seed, node.Sum64()))
		}

		text := l.formatEvent(w.Event, shufflers[w.Node])
		if l.Bare {
			text = quotedID.ReplaceAllString(text, "$1$2")
		}
		lines = append(lines, w.line(text))
	}
	return lines
}

var quotedID = regexp.MustCompile(`("(?:node|from|to|peer|lead|vote)": ?)"(\d+)"`)

// formatEvent returns an event line in one of the voices other than text.
func (l *Style) formatEvent(e model.Event, shuffler *rand.Rand) string {
	e.Time = model.Stamp(e.Time.Time().Truncate(l.Grain).UnixNano())

	var b strings.Builder
	switch l.Voice {
	case "plain":
		b.Write(e.AppendJSON(nil))
	case "slog":
		eventlog.Slog(slog.New(slog.NewJSONHandler(&b, nil))).Emit(&e)
	case "slogtext":
		eventlog.Slog(slog.New(slog.NewTextHandler(&b, nil))).Emit(&e)
	default:
		return l.respace(e.AppendJSON(nil), shuffler)
	}
	return strings.TrimSuffix(b.String(), "\n")
}

// respace prints a JSON object as another program would: with spaces, and its own order of keys.
func (l *Style) respace(object []byte, shuffler *rand.Rand) string {
	var members []string
	for key, value := range gjson.ParseBytes(object).ForEach {
		members = append(members, key.Raw+": "+value.Raw)
	}
	slices.Sort(members)
	if l.Voice == "shuffled" {
		shuffler.Shuffle(len(members), func(i, j int) { members[i], members[j] = members[j], members[i] })
	}
	return "{" + strings.Join(members, ", ") + "}"
}
