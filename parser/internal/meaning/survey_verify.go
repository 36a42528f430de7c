package meaning

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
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

	allStages = Sent | Received | Answered | Heard
)

var exchangeStages = [...]item.Stages{Sent, Received, Answered, Heard}

// verify decides how far the counts of the stages bear out the guesses.
func (s *survey) verify() {
	c := s.compareStages()
	s.findContradictions(c.busy, c.agreeing)
	s.agreeing |= c.agreeing

	isConsistent := c.agreeing|c.electing != 0 || c.isExact || s.hasRisingCommit || c.rises >= fewLines
	s.IsVerified = s.isFrozen || s.Problem == "" && isConsistent
	if !s.IsVerified && s.Problem == "" {
		s.Problem = nothingAgrees
	}
	if s.IsVerified {
		s.Problem = ""
	}

	s.markStatements(c)
}

// findContradictions looks for what no cluster does, however broken it is. busy is the tally while the commit index advances.
func (s *survey) findContradictions(busy *tally, agreeing item.Stages) {
	leaders := s.findLeaders()
	for _, st := range s.statements {
		first := st.lines[0]
		k := first.stage()
		isGuessedReplication := k >= 0 && !st.IsDocumented && first.isReplication()
		if !isGuessedReplication || len(st.lines) < fewLines {
			continue
		}

		own := len(filter(st.lines, func(l *line) bool { return l.peer == l.node }))
		kind := findSide(st.lines, leaders)
		isUnagreed := agreeing&exchangeStages[k] == 0
		switch {
		case first.hasBothEnds() && st.mapped == nil:
		case isMost(own, len(st.lines)):
			s.contradict(st, "each node would exchange these messages with itself")
		case kind != model.NoKind && kind != first.e.Kind:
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
			if l.isExchanged() && l.e.Type == model.MsgAppResp && l.Time <= until {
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
func (s *survey) markStatements(c stageCounts) {
	var found, showAll, ofAppends item.Stages
	var outcomes [len(exchangeStages)][2]bool
	for _, st := range s.statements {
		l := st.lines[0]
		k := l.stage()
		if k < 0 {
			continue
		}

		stage, isGeneric := exchangeStages[k], s.wordings[st.wording] || st.typeSlot != 0
		logsVotes := !l.isReplication() || isGeneric
		agrees := l.isReplication() && c.agreeing&stage != 0 || logsVotes && c.electing&stage != 0
		if s.IsVerified && (agrees || c.isExact) {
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
	}

	s.Untrusted |= found&^showAll | c.findSparse()
	doubtful := allStages &^ (ofAppends & c.agreeing) &^ c.covered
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
	for _, log := range s.samples {
		ofPacks += log.Exact.Lines
	}
	return len(st.lines) <= ofPacks/LinesPerOwnLine
}

// hasValuesOfMessage reports whether a statement has several numbers or flags that are not a client's command.
func (s *survey) hasValuesOfMessage(st *statement) bool {
	const fewestValues = 2 // a term, and an index or an outcome
	values := 0
	for _, x := range st.example.Slots {
		values += int(flagByte(x.Key.Origin != record.InHead && s.fieldOf(x.Key) != v.Self &&
			(x.Class == record.Number || x.Class == record.Flag)))
	}
	isOfClient := (st.Says(v.Proposal|v.Write) || slices.Contains(st.allWords(), "entry")) && !st.hasPeer()
	return values >= fewestValues && !isOfClient
}

// mayBeMessage reports whether a statement has no meaning and no word of Raft, and yet another node beside several values.
func (s *survey) mayBeMessage(st *statement) bool {
	hasMeaning := len(st.plans) > 0 || st.lesson.isIgnored || st.Naming > 0 || st.mapped != nil
	if hasMeaning || len(st.lines) < fewLines || !s.hasValuesOfMessage(st) {
		return false
	}

	isName := func(x *record.Slot) bool { return x.Class.IsToken() && x.Key.Origin != record.InHead }
	return slices.ContainsFunc(columns(st.lines, isName), func(c *column) bool {
		others := 0
		for i, x := range c.slots {
			n := s.reader.parseNode(x.Value, asEnd, &model.Event{})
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
