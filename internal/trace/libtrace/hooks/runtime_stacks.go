//go:build ignore

package hooks

import (
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

// raftdiagMostStacks is the size of one dump. With its escapes, it still fits the longest line of an ordinary log.
const raftdiagMostStacks = 200 << 10

// raftdiagGroupedStacks returns the stacks of all goroutines. The workers come first, so that a dump that is cut still has them.
func raftdiagGroupedStacks(workers map[uint64]bool) (text string, isWhole bool) {
	all, isWhole := host.AllStacks()
	dump := strings.ReplaceAll(string(all), "\t"+raftdiagRoot, "\t")
	if raftdiagModule != "/" {
		dump = strings.ReplaceAll(dump, "\t"+raftdiagModule, "\t")
	}

	var others []string
	for _, stack := range strings.Split(strings.TrimSpace(dump), "\n\n") {
		number, _, _ := strings.Cut(strings.TrimPrefix(stack, "goroutine "), " ")
		if id, _ := strconv.ParseUint(number, 10, 64); workers[id] {
			text += stack + "\n\n"
		} else {
			others = append(others, stack)
		}
	}

	// The arguments show to which node a goroutine belongs, so they are given up only for lack of room.
	grouped := raftdiagGroupStacks(others, true)
	if len(text)+len(grouped) > raftdiagMostStacks {
		grouped = raftdiagGroupStacks(others, false)
	}

	text += grouped
	if len(text) > raftdiagMostStacks {
		return text[:raftdiagMostStacks], false
	}
	return text, isWhole
}

// raftdiagGroupStacks keeps the first of equal stacks, and counts the others in its heading:
//
//	goroutine 7 [select, and 2499 more]:
func raftdiagGroupStacks(stacks []string, keepsArguments bool) string {
	type group struct {
		heading, frames string
		others          int
	}
	var groups []*group
	byKey := map[string]*group{}

	for _, stack := range stacks {
		heading, frames, _ := strings.Cut(stack, "\n")
		_, state, _ := strings.Cut(heading, "[")
		frames = raftdiagTrimFrames(frames, keepsArguments)

		if g := byKey[state+frames]; g != nil {
			g.others++
			continue
		}
		g := &group{heading: heading, frames: frames}
		byKey[state+frames] = g
		groups = append(groups, g)
	}

	var text strings.Builder
	for _, g := range groups {
		if g.others > 0 {
			g.heading = strings.Replace(g.heading, "]", ", and "+strconv.Itoa(g.others)+" more]", 1)
		}
		text.WriteString(g.heading + "\n" + g.frames + "\n\n")
	}
	return text.String()
}

// raftdiagTrimFrames removes what differs between goroutines that do the same.
func raftdiagTrimFrames(frames string, keepsArguments bool) string {
	lines := strings.Split(frames, "\n")
	for i, line := range lines {
		open := strings.LastIndexByte(line, '(')
		if strings.HasPrefix(line, "created by ") {
			lines[i], _, _ = strings.Cut(line, " in goroutine ")
		} else if !keepsArguments && open > 0 && strings.HasSuffix(line, ")") {
			lines[i] = line[:open] + "(...)"
		}
	}
	return strings.Join(lines, "\n")
}

// raftdiagExcerpt returns the fields for the stack of one goroutine. If that has exited, they have another stack and are not marked as
// partial, because its absence is the evidence.
func raftdiagExcerpt(stacks string, isWhole bool, goroutine uint64) raftdiagJSON {
	if i := strings.Index(stacks, "goroutine "+strconv.FormatUint(goroutine, 10)+" ["); i >= 0 {
		stacks = stacks[i:]
		isWhole = false
	}
	first, _, _ := strings.Cut(stacks, "\n\n")
	return raftdiagJSON(nil).flag("partial", !isWhole || goroutine == 0).text("stacks", first+"\n\n")
}
