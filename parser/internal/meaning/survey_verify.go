package meaning

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A Verification says how far the counts of a sample bear out a reading.
type Verification struct {
	IsVerified bool
	Problem    string      // why it is not
	Untrusted  item.Stages // a missing line there is no missing message
	Generic    item.Stages // their statement logs several types, and so would log a missing message
	Exact      item.Stages // other readers take their lines
	Warnings   []string    // about the user's mapping

	agreeing item.Stages
}

// nothingAgrees is the one problem that a cluster which never works has too.
const nothingAgrees = "no two stages of a message have the same count, and no commit index rises"

// IsContradicted reports whether the reading is unverified for a reason that no fault of the cluster explains.
func (x *Verification) IsContradicted() bool {
	return !x.IsVerified && x.Problem != "" && x.Problem != nothingAgrees
}

// The stages of an exchange.
const (
	Sent     = item.Sent
	Received = item.Received
	Answered = item.Answered
	Heard    = item.Heard
)

var exchangeStages = [...]item.Stages{Sent, Received, Answered, Heard}

// stage returns the index of a message's stage in exchangeStages, or -1.
func (l *line) stage() int {
	if !l.isExchanged() || l.e.Kind == raftdiag.NoKind {
		return -1
	}
	return 2*int(flagByte(l.e.Type.IsResponse())) + int(flagByte(l.e.Kind == raftdiag.Received))
}

// A tally counts the lines of each stage, for one kind of exchange with one responder, or with any.
type tally [len(exchangeStages)]int

type tallyKey struct {
	responder raftdiag.NodeID
	requester v.Field
}

// count returns the tallies of a period. withEntries leaves out the appends that have none, for statements that do so too.
func (s *survey) count(from, until raftdiag.Stamp, withEntries bool) map[tallyKey]*tally {
	tallies := map[tallyKey]*tally{}
	for _, l := range s.lines {
		k := l.stage()
		isEmpty := l.e.Type == raftdiag.MsgHeartbeat || l.e.Type == raftdiag.MsgHeartbeatResp ||
			l.e.Type == raftdiag.MsgApp && l.e.Has(raftdiag.HasEntries) && l.e.Entries == 0
		if k < 0 || l.Time < from || l.Time > until || withEntries && isEmpty {
			continue
		}

		responder := l.peer
		if exchangeStages[k]&(Received|Answered) != 0 {
			responder = l.node
		}
		for _, n := range slices.Compact([]raftdiag.NodeID{0, responder}) {
			key := tallyKey{n, requester(l.e.Type)}
			if tallies[key] == nil {
				tallies[key] = &tally{}
			}
			tallies[key][k]++
		}
	}
	return tallies
}

// agree allows for messages in flight at both ends of the period, and for some loss.
func agree(a, b int) bool { return min(a, b) > 0 && max(a, b)-min(a, b) <= 1+max(a, b)/4 }

// findOverlap returns the period that the samples of all logs with messages span.
func (s *survey) findOverlap() (from, until raftdiag.Stamp) {
	first, last := map[*voice]raftdiag.Stamp{}, map[*voice]raftdiag.Stamp{}
	for _, l := range filter(s.lines, (*line).isExchanged) {
		first[l.voice], last[l.voice] = l.voice.start(), max(last[l.voice], l.Time)
	}

	until = math.MaxInt64
	for vo := range first {
		from, until = max(from, first[vo]), min(until, last[vo])
	}
	return from, until
}

// verify compares the counts of the stages while the commit index advances, over the elections, and in the whole sample.
func (s *survey) verify() {
	rises, progress := s.findProgress()
	from, until := s.findOverlap()
	var agreeing, electing item.Stages
	for _, period := range [][2]raftdiag.Stamp{{math.MinInt64, math.MaxInt64}, {from, until}, {from, min(until, progress)}} {
		for _, withEntries := range []bool{false, true} {
			for key, t := range s.count(period[0], period[1], withEntries) {
				if key.requester == v.Leader {
					agreeing |= t.agreeing()
				} else {
					electing |= t.agreeing()
				}
			}
		}
	}

	messages := filter(s.lines, (*line).isExchanged)
	isInferred := slices.ContainsFunc(messages, func(l *line) bool { return !l.plan.IsOfLibrary || !l.plan.IsCertain })
	isExact := (len(messages) > 0 || s.Exact&Sent != 0) && !isInferred
	busy := s.count(from, min(until, progress), false)[tallyKey{0, v.Leader}]
	if rises < fewLines || busy == nil || isExact {
		busy = &tally{}
	}

	s.findContradictions(busy, agreeing)
	s.agreeing |= agreeing
	isConsistent := agreeing|electing != 0 || isExact || s.hasRisingCommit || rises >= fewLines
	s.IsVerified = s.isFrozen || s.IsStated() || s.Problem == "" && isConsistent
	if !s.IsVerified && s.Problem == "" {
		s.Problem = nothingAgrees
	}
	if s.IsVerified {
		s.Problem = ""
	}

	s.markStatements(busy, agreeing, electing, isExact)
}

// agreeing returns the stages whose count agrees with that of another.
func (t *tally) agreeing() (stages item.Stages) {
	for i, a := range t {
		for k, b := range t[:i] {
			if agree(a, b) {
				stages |= exchangeStages[i] | exchangeStages[k]
			}
		}
	}
	return stages
}

// findContradictions looks for what no cluster does, however broken it is. busy is the tally while the commit index advances.
func (s *survey) findContradictions(busy *tally, agreeing item.Stages) {
	leaders := s.findLeaders()
	for _, st := range s.statements {
		first := st.lines[0]
		k := first.stage()
		if k < 0 || st.IsDocumented || !first.isReplication() || len(st.lines) < fewLines {
			continue
		}

		own := len(filter(st.lines, func(l *line) bool { return l.peer == l.node }))
		kind := findSide(st.lines, leaders)
		isUnagreed := agreeing&exchangeStages[k] == 0
		switch {
		case first.hasBothEnds() && st.mapped == nil:
		case isMost(own, len(st.lines)):
			s.contradict(st, "each node would exchange these messages with itself")
		case kind != raftdiag.NoKind && kind != first.e.Kind:
			s.contradict(st, "followers would send appends, or leaders respond to them")
		case k%2 == 1 && isUnagreed && busy[k-1] > 0 && busy[k] > 2*busy[k-1]+fewLines && st.mapped != nil:
			s.contradict(st, fmt.Sprintf("%d messages would be received, and only %d sent", busy[k], busy[k-1]))
		case st.mapped != nil && isUnagreed && slices.Max(busy[:]) > 2*busy[k]+fewLines:
			s.warn(st, fmt.Sprintf("it has %d lines while another stage has %d", busy[k], slices.Max(busy[:])))
		}
	}

	accepts, rejections := 0, 0
	var rejecting *statement
	rises, until := s.findProgress()
	for _, st := range s.statements {
		for _, l := range st.lines {
			if l.isExchanged() && l.e.Type == raftdiag.MsgAppResp && l.Time <= until {
				accepts += int(flagByte(!l.e.Reject))
				if l.e.Reject {
					rejections, rejecting = rejections+1, st
				}
			}
		}
	}
	if rises >= fewLines && accepts == 0 && rejections >= rises && !rejecting.lines[0].plan.isImplied && rejecting.isMapped() {
		s.contradict(rejecting, "the commit index would advance while every response rejects")
	}
}

// contradict stops the reading of a statement, and withholds the verification.
func (s *survey) contradict(st *statement, why string) {
	s.warn(st, why)
	s.learn(st, func(l *lesson) { l.problem = "the counts contradict its reading: " + why })
	if s.Problem == "" {
		s.Problem = fmt.Sprintf("the counts contradict the reading of %q: %s", st.Key, why)
	}
}

// warn names the lines of the user's mapping that apply to a statement, if any do.
func (s *survey) warn(st *statement, why string) {
	if entries := st.listMappings(); len(entries) > 0 {
		warning := fmt.Sprintf("the counts contradict the mapping %s: %s", strings.Join(entries, ", "), why)
		if !slices.Contains(s.Warnings, warning) {
			s.Warnings = append(s.Warnings, warning)
		}
	}
}

func (st *statement) isMapped() bool { return len(st.listMappings()) > 0 }

// listMappings returns the user's entries that change the meaning of a statement.
func (st *statement) listMappings() (entries []string) {
	if st.mapped != nil {
		entries = append(entries, fmt.Sprintf("%q: %s", st.Text, st.mapped.name))
	}
	for word := range strings.FieldsSeq(st.Key) {
		if _, ok := st.reading.mapping.types[word]; ok {
			entries = append(entries, fmt.Sprintf("of the type %q", word))
		}
	}
	for _, x := range st.example.Slots {
		if x.Key.IsMapped && x.Key.Field != v.KeyOf(v.Split([]byte(x.Key.Name))).Field && x.Key.Field != v.Ignored {
			entries = append(entries, fmt.Sprintf("%q: %s", x.Key.Path, x.Key.Field))
		}
	}
	return entries
}

// markStatements gives each statement and each stage its trust.
func (s *survey) markStatements(busy *tally, agreeing, electing item.Stages, isExact bool) {
	var found, showAll, ofAppends item.Stages
	var outcomes [len(exchangeStages)][2]bool
	for _, st := range s.statements {
		l := st.lines[0]
		k := l.stage()
		if k < 0 {
			continue
		}

		stage, isGeneric := exchangeStages[k], s.wordings[st.wording] || st.typeSlot != 0
		logsVotes := !l.isReplication() || isGeneric && !s.IsStated() // beside statements, its votes are repeats
		agrees := l.isReplication() && agreeing&stage != 0 || logsVotes && electing&stage != 0

		// The frames of a traceback agree in number too, and may have the words of a message. A message has a term or a peer.
		isBare := s.IsStated() && !l.e.Has(raftdiag.HasTerm) && l.peer == 0
		agrees = agrees && (st.IsDocumented || !isBare)
		if s.IsVerified && (agrees || isExact && !s.IsStated()) {
			s.learn(st, func(l *lesson) { l.isVerified = true })
		}
		if isGeneric && s.IsVerified && agrees {
			s.Generic |= stage
		}
		if !l.isReplication() {
			continue
		}

		// A statement for accepts alone is also missing if the follower rejects.
		found |= stage
		ofAppends |= l.plan.stages() & stage
		outcomes[k][flagByte(l.e.Reject)] = true
		if isGeneric || !l.e.Type.IsResponse() || !l.plan.hasFixedOutcome() || outcomes[k] == [2]bool{true, true} {
			showAll |= stage
		}
		if busy[k] > 0 && agreeing&stage == 0 && busy[k] < slices.Max(busy[:]) {
			s.Untrusted |= stage
		}
	}

	s.Untrusted |= found &^ showAll
	doubtful := (Sent | Received | Answered | Heard) &^ (ofAppends & agreeing) &^ s.statedStages()
	for _, st := range s.statements {
		// A statement with the fields of an append may be the stage that seems to be missing, whatever else it is read as.
		if !st.lines[0].isMessage() && !st.IsRepeat && st.has(v.PrevIndex) && st.has(v.Term) && len(st.lines) >= fewLines {
			s.Untrusted |= (Sent | Received) &^ ofAppends
		}
		if doubtful != 0 && st.namesUnreadMessage() {
			s.learn(st, func(l *lesson) {
				l.problem = "they name a type of message, and nothing shows its direction or its peer"
			})
		}
		if doubtful != 0 && s.mayBeMessage(st) && !s.isRareInServer(st) {
			s.Untrusted |= doubtful
			s.learn(st, func(l *lesson) { l.problem = "they name another node, and no word says what they are" })
		}
	}
	if !s.IsVerified && slices.ContainsFunc(s.lines, func(l *line) bool { return l.isExchanged() && !l.plan.IsCertain }) {
		s.Untrusted |= Sent | Received | Answered | Heard
	}
}

// namesUnreadMessage reports whether a regular statement has the name and a field of an append or its response, and no meaning.
func (st *statement) namesUnreadMessage() bool {
	isOfAppend := st.Naming > 0 && !st.IsLoose && requester(st.Type) == v.Leader
	hasField := st.hasOutcome() || st.has(v.Entries, v.PrevIndex)
	isUnread := len(st.plans) == 0 && !st.lesson.isIgnored && !st.IsRepeat && st.mapped == nil
	return isOfAppend && hasField && isUnread && len(st.lines) >= fewLines
}

// LinesPerOwnLine is how many lines of a library a program may log for each of its own. A server has a few that its pack lacks.
const LinesPerOwnLine = 100

// isRareInServer reports whether a statement has so few lines beside those of a pack that it logs no message.
func (s *survey) isRareInServer(st *statement) bool {
	ofPacks := 0
	for _, log := range s.sample {
		ofPacks += log.Exact.Lines
	}
	return len(st.lines) <= ofPacks/LinesPerOwnLine
}

// mayBeMessage reports whether a statement has no meaning and no word of Raft, and yet another node beside several values.
func (s *survey) mayBeMessage(st *statement) bool {
	values := 0
	for _, x := range st.example.Slots {
		values += int(flagByte(x.Key.Origin != record.InHead && s.fieldOf(x.Key) != v.Self &&
			(x.Class == record.Number || x.Class == record.Flag)))
	}
	isOfClient := (st.Says(v.Proposal|v.Write) || slices.Contains(st.allWords(), "entry")) && !st.hasPeer() // its values are a command
	if len(st.plans) > 0 || st.lesson.isIgnored || st.Naming > 0 || st.mapped != nil || values < 2 || len(st.lines) < fewLines || isOfClient {
		return false
	}

	isName := func(x *record.Slot) bool { return x.Class.IsToken() && x.Key.Origin != record.InHead }
	return slices.ContainsFunc(columns(st.lines, isName), func(c *column) bool {
		others := 0
		for i, x := range c.slots {
			n := s.reader.parseNode(x.Value, asEnd, &raftdiag.Event{})
			others += int(flagByte(s.nodes[n] && n != c.lines[i].node))
		}
		return isMost(others, len(st.lines))
	})
}

// withdrawStrangers stops the reading of the messages with a far end that may be a second name of a writer. It would be a
// member without a log.
func (s *survey) withdrawStrangers() {
	if len(s.unjoined) == 0 {
		return
	}

	problem := fmt.Sprintf("nothing shows which node has the name %s", s.describeNode(s.unjoined[0]))
	for _, st := range s.statements {
		if slices.ContainsFunc(st.lines, func(l *line) bool { return l.isMessage() && slices.Contains(s.unjoined, l.peer) }) {
			s.teach(st.id, func(l *lesson) { l.problem, l.isVerified = problem+`; map it under "nodes"`, false })
			s.IsVerified, s.Problem, s.isStale = s.isFrozen, problem, true
		}
	}
	for _, n := range s.unjoined {
		delete(s.nodes, n)
	}
}
