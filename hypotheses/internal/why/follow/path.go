package follow

import (
	"regexp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
)

// A fate is how a path ends.
type fate int

const (
	lastSeen  fate = iota // no probe saw it sent or dropped
	dropped               // a statement discards it, or returns without passing it on
	passedBy              // a loop over its slice does not get to it
	queued                // nothing takes it from a channel
	sent                  // it has left the user's code
	sendError             // the attempt to send it fails
	refused               // Step fails
)

// An end is where and how a message ends.
type end struct {
	fate
	site   *site
	result *site               // the return of a predicate that leads to site; may be nil
	err    *calltrace.OwnError // may be nil

	isSent    bool // it was given to the transport before, or has reached another process
	mayBeSent bool // its fields were written one by one
	isPending bool // nothing shows that the statement has finished
}

// isFinal reports whether the end is the program's decision, and does not depend on how fast a queue or a link is.
func (e end) isFinal() bool { return e.fate == dropped && e.site.Kind != calltrace.SiteFull }

// A path lists the sites that an item has reached, in order. An item is a message or a command, and a site is a statement
// with a probe. For a message to an unknown peer, this code gives the path range, bind, call, bind, exit:
//
//	for _, m := range rd.Messages { // range, bind
//		t.send(m) // call
//	}
//
//	func (t *transport) send(m raftpb.Message) { // bind
//		if t.queues[m.To] == nil {
//			return // exit, whose guard is the line of the if
//		}
//		t.queues[m.To] <- m // queue
//	}
//
// Each bind starts a scope: the sites that follow one variable. A hand-over, such as queue, passes the item on. This path has
// an exit and no hand-over, so the message is dropped at the return.
type path struct {
	sites   []*site
	errors  []calltrace.OwnError
	inbound int // the position at which the sites of the recipient's process start; negative if there are none
}

// newPath joins the records of two processes. The second may be nil.
func newPath(outbound, inbound *record) path {
	p := path{sites: inProgramOrder(outbound.Sites), errors: outbound.Errors, inbound: -1}
	if inbound != nil {
		p.inbound = len(p.sites)
		p.sites = append(p.sites, inProgramOrder(inbound.Sites)...)
		p.errors = slices.Concat(p.errors, inbound.Errors)
	}
	return p
}

// inProgramOrder corrects the order of a select's case. Its probe runs after the send, when the receiver may be far ahead.
func inProgramOrder(sites []*site) []*site {
	var ordered []*site
	for _, s := range sites {
		// Returning a message that the function has already sent is not another hand-over.
		if s.Kind == calltrace.SiteReturn && slices.ContainsFunc(ordered, func(o *site) bool { return isSendOrQueue(o) && o.IsInScopeOf(s) }) {
			continue
		}

		at := len(ordered)
		if s.Guard == s.Line && isSendOrQueue(s) {
			if i := lastIndex(ordered, s.IsInScopeOf); i >= 0 && ordered[i].Kind == calltrace.SiteReach {
				at = i + 1
			}
		}
		ordered = slices.Insert(ordered, at, s)
	}
	return ordered
}

func lastIndex(sites []*site, matches func(*site) bool) int {
	for i, s := range slices.Backward(sites) {
		if matches(s) {
			return i
		}
	}
	return -1
}

func is(kinds ...calltrace.SiteKind) func(*site) bool {
	return func(s *site) bool { return slices.Contains(kinds, s.Kind) }
}

var (
	isBinding     = is(calltrace.SiteBind, calltrace.SiteTake)
	isSendOrQueue = is(calltrace.SiteQueue, calltrace.SiteSend)
	isHandOver    = is(calltrace.SiteKeep, calltrace.SiteReturn, calltrace.SiteQueue, calltrace.SiteSend,
		calltrace.SiteStep, calltrace.SitePart)
	isError = is(calltrace.SiteError, calltrace.SiteIgnore)
	isExit  = is(calltrace.SiteExit, calltrace.SiteSkip, calltrace.SiteFull, calltrace.SiteDiscard)
)

// scopeStart returns the position at which the scope of a site begins.
func (p path) scopeStart(s *site) int { return slices.IndexFunc(p.sites, s.IsInScopeOf) }

// isOpaqueCall reports whether the site at i is a call, and the probes did not see what it called.
func (p path) isOpaqueCall(i int) bool {
	if p.sites[i].Kind != calltrace.SiteCall {
		return false
	}

	// A go statement may start its function later, and a function that is called twice is recorded once.
	return !slices.ContainsFunc(p.sites[i+1:], isBinding)
}

// findExit returns the position of the statement that drops the item, or -1. isDelivered reports whether items that did
// arrive have passed a site too, which rules that site out.
func (p path) findExit(isDelivered func(*site) bool) int {
	mayDrop := func(s *site) bool { return isExit(s) && !isDelivered(s) }

	// A discard counts even before a hand-over: what is handed over is the rest of the slice, or a message without a recipient.
	handOver := lastIndex(p.sites, isHandOver)
	if i := slices.IndexFunc(p.sites, is(calltrace.SiteDiscard)); i >= 0 && mayDrop(p.sites[i]) && p.staysInSlice(i+1) {
		return i
	}

	for i := handOver + 1; i < len(p.sites); i++ {
		if mayDrop(p.sites[i]) && !p.exitsAfterHandOver(i, handOver) && !p.isUsedAfter(i) && !p.isRetried(i, mayDrop) {
			return i
		}
	}
	return -1
}

// isRetried reports whether the exit at i has only ended one attempt.
func (p path) isRetried(i int, mayDrop func(*site) bool) bool {
	exit := p.sites[i]
	if exit.Kind != calltrace.SiteExit {
		return false
	}

	// A later exit of the same function, or of one that it had called, shows that the program came back.
	isLaterExit := func(s *site) bool { return mayDrop(s) && p.scopeStart(exit) <= p.scopeStart(s) && p.scopeStart(s) < i }
	if slices.ContainsFunc(p.sites[i+1:], isLaterExit) {
		return true
	}

	// The probes delete an error once a retry succeeds, so an error site without an error shows a retry. It concerns this exit
	// if a caller checked the error afterwards, or if it is the check that guards the exit.
	for j, s := range p.sites {
		wasRetried := s.Kind == calltrace.SiteError && len(p.errors) == 0
		if wasRetried && (j > i || s.IsInScopeOf(exit) && s.Guard == exit.Guard) {
			return true
		}
	}
	return false
}

// attemptStart returns the position from which errors concern the exit at i. If a caller has checked an error before, that was of
// an earlier call.
func (p path) attemptStart(i int) int {
	start := p.scopeStart(p.sites[i])
	check := lastIndex(p.sites[:i], func(s *site) bool { return isError(s) && p.scopeStart(s) < start })
	return max(start, check+1)
}

// exitsAfterHandOver reports whether the exit at i is that of a function that has handed the item on, or of one of its callers.
func (p path) exitsAfterHandOver(i, handOver int) bool {
	exit := p.sites[i]
	if handOver < 0 || p.scopeStart(exit) > handOver {
		return false
	}

	switch last := p.sites[handOver]; last.Kind {
	case calltrace.SiteReturn: // the caller has it back
		return exit.IsInScopeOf(last)
	case calltrace.SiteKeep: // the slice that has it can still be dropped
		return exit.Kind != calltrace.SiteFull
	}
	return true
}

// staysInSlice reports whether no new variable gets the item from a position on.
func (p path) staysInSlice(from int) bool { return !slices.ContainsFunc(p.sites[from:], isBinding) }

// isUsedAfter reports whether the program still works on the item after the exit at i.
func (p path) isUsedAfter(i int) bool {
	exit := p.sites[i]
	for j := i + 1; j < len(p.sites); j++ {
		s := p.sites[j]
		switch {
		case s.Kind == calltrace.SiteRange, s.Kind == calltrace.SiteEncode, p.isOpaqueCall(j) && exit.Kind != calltrace.SiteFull:
			return true
		case s.Kind == calltrace.SiteCall && s.IsInScopeOf(exit) && exit.Kind != calltrace.SiteFull:
			return true // the default of a select often calls a function that reports the loss
		}
	}
	return false
}

// errorBetween returns the first error at a site from the position first to last, or nil.
func (p path) errorBetween(first, last int) *calltrace.OwnError {
	for _, s := range p.sites[max(first, 0) : last+1] {
		if i := slices.IndexFunc(p.errors, func(e calltrace.OwnError) bool { return e.Site == s }); i >= 0 {
			return &p.errors[i]
		}
	}
	return nil
}

// networkError matches the errors of opening a connection. That is an attempt to send, although it takes no message.
var networkError = regexp.MustCompile(`(?i)dial|connect|refused|reset by|broken pipe|time(d )?out|deadline|unavailable|unreachable|` +
	`no such host|no route|handshake|\bEOF\b|\*(net|url|status|tls)\.`)

// findEnd returns the end of a message. Its site is nil if no statement has seen it.
func (p path) findEnd(isDelivered func(*site) bool) end {
	e := p.findFate(isDelivered)
	e.mayBeSent = slices.ContainsFunc(p.sites, is(calltrace.SitePart))
	return e
}

// findFate tries three explanations in turn: a statement dropped the item, the probes lost it, or it ended in its last hand-over.
func (p path) findFate(isDelivered func(*site) bool) end {
	if len(p.sites) == 0 {
		return end{}
	}
	p = p.confirmForwards()
	last := len(p.sites) - 1
	handOver := lastIndex(p.sites, isHandOver)
	send := slices.IndexFunc(p.sites, is(calltrace.SiteSend))
	isSentBefore := func(i int) bool { return send >= 0 && send < i || p.inbound >= 0 }

	if i := p.findExit(isDelivered); i >= 0 {
		e := end{fate: dropped, site: p.sites[i], isSent: isSentBefore(i), result: p.resultBefore(i)}
		e.err = p.errorBetween(max(handOver, p.attemptStart(i)), last)
		if e.err != nil && !e.isSent && networkError.MatchString(e.err.Text) {
			e.fate, e.isSent = sendError, true
		}
		return e
	}

	// No probe saw the message sent or dropped. Report the last statement that held it.
	if i := p.findLastHolder(handOver); i >= 0 {
		e := end{fate: lastSeen, site: p.sites[i], isSent: isSentBefore(i), isPending: i == last, err: p.errorBetween(i, last)}
		if e.site.Kind == calltrace.SiteRange {
			e.fate = passedBy
		}
		return e
	}

	e := end{site: p.sites[handOver], isSent: isSentBefore(handOver), isPending: handOver == last}
	switch e.site.Kind {
	case calltrace.SiteQueue:
		e.fate = queued
	case calltrace.SiteStep:
		e.err = p.errorBetween(handOver, last)
		if e.err != nil {
			e.fate = refused
		}
	case calltrace.SiteSend:
		e.fate, e.isSent = sent, true
		e.err = p.errorBetween(handOver, last)
		if e.err != nil {
			e.fate = sendError
		}
	}
	return e
}

// confirmForwards returns p with a send in place of each forward that is known to have had the message: nothing came between,
// or it was last put into a slice.
func (p path) confirmForwards() path {
	p.sites = slices.Clone(p.sites)
	for i := 1; i < len(p.sites); i++ {
		s, before := p.sites[i], p.sites[i-1]
		if s.Kind != calltrace.SiteForward {
			continue
		}

		last := lastIndex(p.sites[:i], func(s *site) bool { return isHandOver(s) || isExit(s) })
		isKept := last >= 0 && is(calltrace.SiteKeep, calltrace.SiteReturn)(p.sites[last])
		isStillKept := isKept && !slices.ContainsFunc(p.sites, is(calltrace.SiteDiscard))
		isDirect := before.IsInScopeOf(s) && (last < 0 || !isExit(p.sites[last]))
		if isStillKept || isDirect {
			p.sites[i] = s.AsSend()
		}
	}
	return p
}

// findLastHolder returns the position of the last statement that an item reaches after its last hand-over, or -1 if that hand-over
// is its end.
func (p path) findLastHolder(handOver int) int {
	rest := p.sites[handOver+1:]
	hasMoved := handOver < 0 || p.inbound > handOver
	if !hasMoved {
		switch p.sites[handOver].Kind {
		case calltrace.SiteQueue:
			hasMoved = slices.ContainsFunc(rest, is(calltrace.SiteTake))
		case calltrace.SiteKeep, calltrace.SiteReturn, calltrace.SitePart:
			hasMoved = slices.ContainsFunc(rest, is(calltrace.SiteBind, calltrace.SiteTake, calltrace.SiteForward))
		}
	}
	if !hasMoved {
		return -1
	}

	// Its callers go on to other work, so look only from the last variable that got it.
	from := max(lastIndex(p.sites, isBinding), handOver+1)
	holdsItem := func(s *site) bool {
		return s.IsInScopeOf(p.sites[from]) && !isError(s) || s.Kind == calltrace.SiteForward
	}
	if i := lastIndex(p.sites, is(calltrace.SiteRange)); i >= from {
		return i
	}
	return lastIndex(p.sites, holdsItem)
}

// resultBefore returns the conditional return of a predicate that the condition of the exit at i has called, or nil.
func (p path) resultBefore(i int) *site {
	exit := p.sites[i]
	call := lastIndex(p.sites[:i], exit.IsInScopeOf)
	if call < 0 || p.sites[call].Kind != calltrace.SiteCall || p.sites[call].Line != exit.Guard {
		return nil
	}

	between := p.sites[call:i]
	if j := lastIndex(between, is(calltrace.SiteResult)); j >= 0 {
		return between[j]
	}
	return nil
}
