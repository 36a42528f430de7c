package meaning

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// Any program may log "applied index=5" or "sending heartbeat peer=2". Such lines count only in the log of a program on Raft.

// A census counts the lines of a log by the way in which they show Raft.
type census struct {
	inFields int // messages that only a Raft has, with keys for their values
	ofPaper  int // those that are not a library's
	library  int // other messages with a library's types
	inProse  int // any other messages
	unread   int

	stated    int // documented statements
	distinct  int // those that no other program logs
	read      int // lines with any meaning
	mapped    int // those that the user has named
	specific  int // those that no other program logs
	raft      int // those that mention Raft by name
	commits   int // lines with only a commit index
	elections int
	withTerm  int // messages

	ups, downs int // of the counters
}

// takeCensus counts the lines of each log, and notes which logs show a commit index.
func (s *sample) takeCensus() map[*Log]*census {
	counts := map[*Log]*census{}
	for _, log := range s.samples {
		counts[log] = &census{}
		s.logs[log.Order].hasCommits = log.Exact.HasCommits
	}
	for _, vo := range s.voices {
		counts[vo.log].addCounters(vo)
	}
	for _, l := range s.lines {
		s.keyed |= counts[l.voice.log].add(l, s.logs[l.voice.log.Order])
	}
	return counts
}

// chooseLogs decides how far each log is used.
func (s *survey) chooseLogs(previous *Reading) {
	counts := s.takeCensus()
	s.findLibrary()
	usesLibrary := s.IsOnLibrary || slices.ContainsFunc(s.samples, func(l *Log) bool { return l.Exact.UsesLibrary })

	// The logs of one program are read alike. A follower's may have too few statements on its own.
	for _, logs := range s.listPrograms() {
		use, keyed, others, ofPaper := OnlyCertain, 0, 0, 0
		for _, log := range logs {
			c := counts[log]
			use = max(use, c.choose(log), previous.UseOf(log.Order))
			keyed, others, ofPaper = keyed+c.inFields+log.Exact.Described, others+c.inProse+c.library, ofPaper+c.ofPaper
		}
		if use == AsRecords && !isStructured(keyed, others) && !usesLibrary {
			use = AsProse
		}

		for _, log := range logs {
			c, r := counts[log], s.logs[log.Order]
			if r.use = use; !use.IsOfProgram() || use == AsProse && log.Exact.UsesLibrary {
				r.use = min(c.choose(log), Listed)
			}
			r.hasCounter, r.hasRPCs = c.hasCounter(), ofPaper > 0 || r.use == AsProse
			r.hasOwnRaft = r.use.IsOfProgram() && r.hasRPCs && !usesLibrary
		}
	}
}

// isStructured reports whether nearly all messages have keys. If one of the four steps of an RPC is only in prose, they do not.
func isStructured(keyed, others int) bool {
	const stepsOfRPC = 4
	return keyed > 2*stepsOfRPC*others
}

// hasCounter allows a few falls, since threads may print out of order.
func (c *census) hasCounter() bool { return 50*c.downs < c.ups }

func (c *census) addCounters(vo *voice) {
	var last uint64
	for _, l := range vo.lines {
		if l.Counter > 0 {
			c.ups, c.downs, last = c.ups+int(flagByte(l.Counter > last)), c.downs+int(flagByte(l.Counter < last)), l.Counter
		}
	}
}

func (c *census) add(l *line, r *logReading) (keyed item.Stages) {
	e, p := &l.e, l.plan
	c.unread += int(flagByte(l.shape.IsUnread))
	if p == nil {
		return 0
	}

	c.read++
	c.stated += int(flagByte(p.IsDocumented))
	c.distinct += int(flagByte(l.shape.showsRaft()))
	c.mapped += int(flagByte(l.shape.mapped != nil))
	if !p.IsMessage && !p.isRemark() {
		keyed |= p.stages()
	}
	r.hasCommits = r.hasCommits || e.Kind != model.Booted && e.Has(model.HasCommit)
	hasTerm := e.Has(model.HasTerm)
	isSpecific := false
	switch {
	case p.IsMessage:
		c.addMessage(l)
		isSpecific = hasTerm || l.peer != 0 && (l.shape.isSpecific || e.Node != 0 && l.shape.has(v.Commit, v.LastIndex))
	case e.Kind == model.State && e.Has(model.HasRole):
		const longestRemark = 8 // words; other systems mention leaders and terms among many
		isSpecific = (hasTerm || e.Node != 0) && strings.Count(l.shape.Text, " ") < longestRemark
		c.elections += int(flagByte(hasTerm && e.Role == model.Leader))
	case e.Kind == model.ProgressRow, e.Kind == model.RuleBroken, e.Kind == model.SymptomSeen:
		isSpecific = true
	case l.shape.has(v.Commit, v.Applied, v.LastIndex), e.Kind == model.Committed:
		isSpecific = hasTerm || e.Node != 0 || l.shape.has(v.LogTerm)
		c.commits++
	}

	c.specific += int(flagByte(isSpecific))
	c.raft += int(flagByte(l.NamesRaft && (isSpecific || hasTerm || e.Node != 0)))
	return keyed
}

func (c *census) addMessage(l *line) {
	p := l.plan
	c.withTerm += int(flagByte(l.e.Has(model.HasTerm)))

	switch isKeyed := !p.isProse && !p.isImplied && (l.HasFields || l.shape.typeSlot != 0); {
	case p.IsFailure && !p.IsWhole: // servers log such failures, and no messages
	case isKeyed && (l.shape.isSpecific || l.shape.mapped != nil) && (p.namesPeer() || l.e.Type.IsResponse() || l.shape.lesson.notPeer != ""):
		c.inFields++
		c.ofPaper += int(flagByte(!p.IsOfLibrary))
	case p.IsOfLibrary && p.namesPeer():
		c.library++
	case !isKeyed:
		c.inProse++
	}
}

// choose returns the use of a log on its own.
func (c *census) choose(log *Log) Use {
	x := &log.Exact
	exact := c.inFields + x.Described
	hasRecords := isStructured(exact, c.inProse+c.library)
	if x.UsesLibrary || x.KnowsTypeNumbers {
		hasRecords = exact > 0 || c.library > x.Distinctive
	}

	// One line in ten must have a meaning, unless there is an election with its messages.
	const linesPerRaftLine = 10
	isAboutRaft := c.specific > 0 || c.commits > 2 || c.raft > 0 && 2*c.raft >= c.read
	isProse := c.elections > 0 && c.withTerm > 1 && x.Lines == 0 || c.withTerm > max(x.Lines, linesPerRaftLine) ||
		isAboutRaft && int64(c.read+c.unread)*linesPerRaftLine >= log.Total && 3*x.Lines < c.read

	switch {
	case hasRecords:
		return AsRecords
	case c.distinct > 0 && c.stated == c.read && !x.UsesLibrary:
		return AsRecords
	case (isProse || c.mapped > 0) && !x.UsesLibrary:
		return AsProse
	case c.distinct > 0 && !x.UsesLibrary:
		return AsRecords
	case c.unread > x.Distinctive, log.IsListed: // a server has a few such lines, and a program that logs every message far more
		return Listed
	}
	return OnlyCertain
}
