package kinds

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A Table has the kinds of line of some logs. Its texts quote them, and are neither masked nor sanitised.
type Table struct {
	Logs    []string // the names of those that are counted apart; the last may stand for all further ones
	Kinds   []*Kind  // the most telling first
	Dropped int64    // lines for whose kinds there was no room
	Write   []Sample // see findWrite; may be empty

	end model.Stamp
}

// A Kind has the lines that one log statement prints.
type Kind struct {
	Label   string
	Lines   int64
	ByLog   []int64
	Samples []Sample // the usual line, and then its variants

	tally  tally
	sets   []*wordSet
	words  []string // of its commonest lines, without the rare ones
	common []string // that all its lines have
}

// minLikeness is the share of their words that two lines of one kind have in common. It allows for an optional field or a flag.
const minLikeness = 0.8

// maxNeighbours limits the kinds with which a set of words is compared, and so the time. Further ones differ in their payloads.
const maxNeighbours = 256

// setsApart matches the words that tell two statements apart, however alike their fields are.
var setsApart = regexp.MustCompile(`(?i)sen[dt]|rec[ev]|^(in|out)(bound|coming|going)?$|^([rt]x|got)$|writ|handl|^[<>=-]|^[←→]$|` +
	`req|resp|repl|result|app|vote|heartbeat|fail`)

// Table returns the kinds. logs has the name of each log.
func (c *Collector) Table(logs []string) *Table {
	t := &Table{Logs: slices.Clone(logs[:min(len(logs), maxLogs)]), Dropped: c.dropped, end: c.end}
	if len(logs) > maxLogs {
		t.Logs[maxLogs-1] = "others"
	}

	isKept := remember(func(w string) bool { return c.lines[w] > rareLines || ofRaft.MatchString(w) })
	t.join(c.sets, isKept)
	for _, k := range t.Kinds {
		k.Lines, k.ByLog, k.Samples = k.tally.lines, k.tally.byLog[:len(t.Logs)], chooseSamples(k.sets, isKept)
	}

	t.rank()
	t.Write = c.findWrite(t.Kinds)
	return t
}

func remember(test func(string) bool) func(string) bool {
	known := map[string]bool{}
	return func(word string) bool {
		is, ok := known[word]
		if !ok {
			is = test(word)
			known[word] = is
		}
		return is
	}
}

// join gives each set of words a kind.
func (t *Table) join(sets []*wordSet, isKept func(string) bool) {
	isApart := remember(setsApart.MatchString)
	neighbours := map[string][]*Kind{}
	for _, s := range slices.SortedStableFunc(slices.Values(sets), func(a, b *wordSet) int { return cmp.Compare(b.lines, a.lines) }) {
		words := slices.DeleteFunc(slices.Clone(s.words), func(w string) bool { return !isKept(w) })
		apart := s.label + "\x00" + strings.Join(slices.DeleteFunc(slices.Clone(words), func(w string) bool { return !isApart(w) }), " ")

		near := neighbours[apart]
		i := slices.IndexFunc(near, func(k *Kind) bool { return Likeness(k.words, words) >= minLikeness })
		if i < 0 && len(near) == maxNeighbours {
			t.Dropped += s.lines
			continue
		}
		if i < 0 {
			k := &Kind{Label: s.label, words: words, common: slices.Clone(s.words)}
			i, near, t.Kinds = len(near), append(near, k), append(t.Kinds, k)
			neighbours[apart] = near
		}

		k := near[i]
		k.sets, k.common = append(k.sets, s), slices.DeleteFunc(k.common, func(w string) bool { return !slices.Contains(s.words, w) })
		k.tally.join(&s.tally)
	}
}

// topics share a page in proportion to their weights, so that frequent chatter does not push a rare stage off it.
var topics = []struct {
	words  *regexp.Regexp
	weight float64
}{
	{regexp.MustCompile(`(?i)fail|refused|unreach|timed? ?out`), 1},
	{regexp.MustCompile(`(?i)vote`), 2},
	{regexp.MustCompile(`(?i)succe|reject|append\w*(resp|reply|result)|AppResp`), 3},
	{regexp.MustCompile(`(?i)append_?(entr|req)|MsgApp|prev|heartbeat`), 3},
	{regexp.MustCompile(`(?i)match|progress`), 1},
	{regexp.MustCompile(`(?i)commit`), 1},
	{regexp.MustCompile(`(?i)prop|client|command|append`), 2},
	{regexp.MustCompile(`(?i)bec[oa]m|convert|transition|candidate`), 1},
	{regexp.MustCompile(`(?i)sen[dt]|rec[ev]|term|index|leader`), 1},
	{regexp.MustCompile(``), 0.5},
}

// rank takes the topics in turn, and the most frequent kind of each first.
func (t *Table) rank() {
	slices.SortStableFunc(t.Kinds, func(a, b *Kind) int { return cmp.Compare(b.Lines, a.Lines) })

	turns, taken := map[*Kind]float64{}, make([]float64, len(topics))
	for _, k := range t.Kinds {
		i := 0
		for !topics[i].words.MatchString(k.Samples[0].Text) {
			i++
		}
		turns[k] = taken[i] / topics[i].weight
		taken[i]++
	}
	slices.SortStableFunc(t.Kinds, func(a, b *Kind) int { return cmp.Compare(turns[a], turns[b]) })
}

// mentionsRaft reports whether the kind has a word of messages, elections or writes.
func (k *Kind) mentionsRaft() bool { return slices.ContainsFunc(k.words, ofRaft.MatchString) }

// Others returns a line for each of the further sets of words that the kind has, the most frequent first.
func (k *Kind) Others() (lines []Sample) {
	const most = 12
	for _, s := range k.sets[1:min(len(k.sets), most)] {
		lines = append(lines, s.samples[0].Sample)
	}
	return lines
}

// A Stop is a kind of line that was regular, and stops well before the logs end.
type Stop struct {
	Lines  int64
	Last   model.Position
	Before time.Duration // from the last of its lines to the end
}

// Stops returns the kinds that have stopped, the last to stop first. Those that only occur while a cluster starts are left out.
func (t *Table) Stops() (stops []Stop) {
	// A kind is regular with this many lines, and has stopped once as many more are overdue.
	const regularLines = 5

	start := t.end
	for _, k := range t.Kinds {
		start = min(start, cmp.Or(k.tally.first, start))
	}

	for _, k := range t.Kinds {
		x := &k.tally
		lasted, wait := x.last-x.first, t.end-x.last
		isOfStart := lasted < (t.end-start)/10
		if x.lines >= regularLines && !isOfStart && wait > regularLines*lasted/model.Stamp(x.lines-1) && wait > lasted/10 {
			stops = append(stops, Stop{x.lines, x.lastAt, time.Duration(wait)})
		}
	}

	slices.SortStableFunc(stops, func(a, b Stop) int { return cmp.Compare(a.Before, b.Before) })
	return stops
}
