package kinds

import (
	"cmp"
	"regexp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// The order of the lines says much about their meaning: which end logs a line, and which index is that of the entry.

// maxEarlyLines is how many lines of each log are searched for a write.
const maxEarlyLines = 1 << 12

// An earlyLine is one of those.
type earlyLine struct {
	time model.Stamp
	at   model.Position
	set  *wordSet
	text string
}

var (
	ofMessage = regexp.MustCompile(`(?i)append_?(entr|req|resp)|MsgApp|vote|heartbeat|prev`)

	// oncePerWrite match the kinds that occur once for each write, the best first.
	oncePerWrite = []*regexp.Regexp{regexp.MustCompile(`(?i)prop|client|submit`), regexp.MustCompile(`(?i)command`),
		regexp.MustCompile(`(?i)commit`), regexp.MustCompile(`(?i)appl[yi]`)}
)

// findWrite returns the first line of each kind about Raft from one line that looks like a write to the next, in the order of time.
func (c *Collector) findWrite(list []*Kind) (write []Sample) {
	kindOf := map[*wordSet]*Kind{}
	for _, k := range list {
		for _, s := range k.sets {
			kindOf[s] = k
		}
	}

	lines := slices.Concat(c.early[:]...)
	slices.SortStableFunc(lines, func(a, b earlyLine) int { return cmp.Compare(a.time, b.time) })

	const mostLines = 16
	shown := map[*Kind]bool{nil: true}
	for _, l := range betweenWrites(lines, list, kindOf) {
		if k := kindOf[l.set]; !shown[k] && k.mentionsRaft() && len(write) < mostLines {
			shown[k], write = true, append(write, Sample{At: l.at, Text: l.text, Lines: k.Lines})
		}
	}

	const fewLines = 3 // the kind was then none that occurs once for each write, or the times are too coarse
	if len(write) < fewLines {
		return nil
	}
	return write
}

// betweenWrites returns the lines from an early write to the next one of the same log, or nil.
func betweenWrites(lines []earlyLine, list []*Kind, kindOf map[*wordSet]*Kind) []earlyLine {
	const skipped = 2 // the first writes may wait for a leader
	for _, words := range oncePerWrite {
		for _, k := range list {
			isMessage := slices.ContainsFunc(k.words, ofMessage.MatchString) && !slices.Contains(k.words, "client")
			if isMessage || !slices.ContainsFunc(k.words, words.MatchString) {
				continue
			}

			var writes []int
			for i, l := range lines {
				if kindOf[l.set] == k && (len(writes) == 0 || l.at.Source == lines[writes[0]].at.Source) {
					writes = append(writes, i)
				}
			}
			if len(writes) > skipped+1 {
				return lines[writes[skipped]:writes[skipped+1]]
			}
		}
	}
	return nil
}
