package digest

import (
	"bytes"
	"regexp"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report/redact"
)

// Limits on cardinality. The page only counts the lines beyond them.
const (
	maxSeries   = 50_000
	maxVariants = 16 // kinds with a common prefix; further ones are pooled
	maxGroups   = 8  // with series of their own
	maxNamed    = 1 << 20
)

// otherGroups is the name shared by the groups after the first maxGroups.
const otherGroups = "other groups"

// A node is one process, as its file or a prefix names it.
type node struct {
	nodeKey
	name  string
	runs  runs
	known int64 // lines that match a rule
	last  example

	relevance parser.Relevance
}

// raftShare grades how much of the node's log is about Raft: 0 for nothing, 1 for a few lines, 2 for a twentieth or more.
func (n *node) raftShare() int64 { return min(n.known, 1) + min(20*n.known/n.runs.count(), 1) }

type nodeKey struct {
	log, writer string
	isDated     bool
}

// An aggregator groups lines by kind.
type aggregator struct {
	since, until  model.Stamp
	group         string
	namesGroup    *regexp.Regexp
	offsets       map[string]model.Stamp // by source; see findClockOffsets
	redactor      *redact.Redactor       // may be nil
	showsPayloads bool
	masker        *parser.Masker

	nodes    []*node
	kinds    []*kind
	groups   []string // the first maxGroups
	nodeOf   map[nodeKey]*node
	kindOf   map[string]*kind
	variants map[string]int  // by the head of a key
	hasOwn   map[string]bool // by group: it is one of groups
	series   int

	unrelatedSeries int // of these, those of unrelated nodes

	isGroupNamed                        bool
	outsideWindow, outsideGroup, beyond int64 // lines

	pending   parser.Line // the newest line, which the next ones may continue; its slices are not valid
	shape     shape       // of pending
	isPending bool
}

func newAggregator(group string) *aggregator {
	return &aggregator{group: group,
		namesGroup: regexp.MustCompile(`(^|[^\w-])` + regexp.QuoteMeta(string(bytes.ToValidUTF8([]byte(group), nil))) + `($|[^\w-])`),
		nodeOf:     map[nodeKey]*node{}, kindOf: map[string]*kind{}, variants: map[string]int{}, hasOwn: map[string]bool{}}
}

// crash matches the first line of a panic or an exception, which has no timestamp and no level.
var crash = regexp.MustCompile(`^(?i:panic|fatal|error)\b|^thread '.*' panicked|^Exception in thread|^Traceback `)

// maxContinuedBytes is the length up to which a line absorbs the continuation lines after it.
const maxContinuedBytes = 500

func (f *aggregator) addLine(l *parser.Line) {
	if l.Level == model.UnknownLevel && crash.Match(l.Message[:min(len(l.Message), 80)]) {
		l.Level = model.Fatal
		if l.HasStamp && l.Message[0]|0x20 == 'e' {
			l.Level = model.Error // a logger without levels
		}
	}

	if l.Time != model.NoStamp {
		l.Time -= f.offsets[l.Pos.Source]
	}

	inheritsTime := !l.HasStamp && l.Time != model.NoStamp
	isBare := inheritsTime && !l.IsKnown && l.Level == model.UnknownLevel
	if continues := isBare && l.Pos.Source == f.pending.Pos.Source && l.Writer == f.pending.Writer; continues {
		if f.isPending && len(f.shape.text) < maxContinuedBytes {
			text := bytes.TrimSpace(l.Message[:min(len(l.Message), 200)])
			if f.redactor != nil { // a line of a private key is recognised only before it is joined
				text = []byte(secrets.MaskCredentials(string(text)))
			} else if !f.showsPayloads && !bytes.ContainsAny(text, " .:") {
				text = []byte(secrets.Hide(string(text)))
			}
			f.shape.addWords([]byte(" / "))
			f.shape.addWords(text)
		}
		return
	}

	f.flush()
	f.pending = *l
	isAfterWindow := f.until != model.NoStamp && l.Time > f.until
	if l.Time != model.NoStamp && (l.Time < f.since || isAfterWindow) {
		f.outsideWindow++
		return
	}

	f.shape.setLine(l)
	if f.group != "" {
		isNamed := l.Group == f.group || l.Group == "" && f.namesGroup.Match(f.shape.text)
		f.isGroupNamed = f.isGroupNamed || isNamed
		if !isNamed && (l.Group != "" || !l.IsKnown) {
			f.outsideGroup++
			return
		}
	}
	f.isPending = true
}

// flush counts the pending line.
func (f *aggregator) flush() {
	if !f.isPending {
		return
	}

	f.isPending = false
	l := &f.pending
	n, at := f.findNode(nodeKey{l.Log, l.Writer, l.Time != model.NoStamp}), int64(l.Time)
	n.relevance = l.Relevance
	if !n.isDated {
		at = l.Pos.Line
	}

	n.runs.add(at)
	if l.IsKnown {
		n.known++
	}
	if at >= n.last.at {
		n.last = example{node: n, at: at, pos: l.Pos, text: string(f.shape.text)}
	}

	k := f.findKind()
	if k == nil {
		f.beyond++
		return
	}

	key := seriesKey{n, f.findGroup(l.Group)}
	s := k.series[key]
	if s == nil {
		if len(k.series) > 0 && (f.series >= maxSeries || f.isUnrelatedFull()) {
			f.beyond++
			return
		}
		f.series++
		if n.relevance == parser.Unrelated {
			f.unrelatedSeries++
		}
		s = &series{seriesKey: key}
		k.series[key] = s
	}

	slots := f.shape.slots[:min(len(k.labels), len(f.shape.slots))]
	if e := &k.example; e.node == nil || len(slots) == len(k.labels) && e.isWorseThan(n, at) {
		*e = example{node: n, at: at, pos: l.Pos, text: string(f.shape.text)}
		for _, slot := range slots {
			e.slots = append(e.slots, span{slot.at, slot.at + len(slot.value)})
		}
	}
	s.add(at, slots)
}

// isUnrelatedFull reports whether the pending line comes from an unrelated program, and those have used up their series.
func (f *aggregator) isUnrelatedFull() bool {
	return f.pending.Relevance == parser.Unrelated && f.unrelatedSeries >= maxSeries/4
}

func (f *aggregator) findNode(key nodeKey) *node {
	n := f.nodeOf[key]
	if n == nil {
		n = &node{nodeKey: key}
		f.nodeOf[key], f.nodes = n, append(f.nodes, n)
	}
	return n
}

// findKind returns the kind of the pending line, or nil if there is no room for a new one. Half of the series are reserved
// for warnings and errors.
func (f *aggregator) findKind() *kind {
	key, head := f.shape.key, f.shape.head()
	if k := f.kindOf[string(key)]; k != nil {
		return k
	}

	k := &kind{level: f.pending.Level, isKnown: f.pending.IsKnown, variant: f.variants[string(head)]}
	k.isPooled = k.variant >= maxVariants
	if k.isPooled {
		key = append([]byte("pool "), head...)
		if pool := f.kindOf[string(key)]; pool != nil {
			return pool
		}
	}

	isFull := f.series >= maxSeries || f.series >= maxSeries/2 && k.level < model.Warn
	if isFull || f.isUnrelatedFull() {
		return nil
	}

	if !k.isPooled {
		f.variants[string(head)]++
		for _, s := range f.shape.slots {
			k.labels = append(k.labels, string(s.label))
		}
	}

	k.series = map[seriesKey]*series{}
	f.kindOf[string(key)], f.kinds = k, append(f.kinds, k)
	return k
}

// findGroup returns the name under which the lines of a group are counted.
func (f *aggregator) findGroup(group string) string {
	if group == "" {
		return ""
	}

	hasOwn, isSeen := f.hasOwn[group]
	if !isSeen && len(f.hasOwn) < maxNamed {
		hasOwn = len(f.groups) < maxGroups
		if hasOwn {
			f.groups = append(f.groups, group)
		}
		f.hasOwn[group] = hasOwn
	}

	if hasOwn {
		return group
	}
	return otherGroups
}
