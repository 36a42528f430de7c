package instrument

import (
	"errors"
	"go/ast"
	"go/types"
	"slices"

	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// A limit is something that an untagged program may do and a trace cannot show. The rules would take its effects for bugs, so
// a test that does it gets no trace.
type limit int64

const (
	changesMembers limit = iota + 1
	servesOtherRPC
	starts // a limit only after the node has stopped
)

const membershipName = `^(propose)?(add|remove|promote|demote)(non)?(server|peer|node|member|voter|learner)s?$|` +
	`^(propose|submit)?(change(conf|member|peer|voter)\w*|(conf|config|configuration|membership)change|reconfigure)$`

// traceLimit notes the calls of a function that may reach a limit.
func (w *rewriter) traceLimit(f *function) {
	var l limit
	switch {
	case !w.isUntagged || w.ownerIn(f) == "" || w.isAdapter(f):
		return
	case matches(membershipName, f.Name.Name):
		l = changesMembers
	case matches(`^(start|restart|run)$`, f.Name.Name) && f != w.propose:
		l = starts
	case w.servesOtherRPC(f):
		l = servesOtherRPC
	default:
		return
	}

	w.first(f.Body, "raftdiagNote(raftdiagLimited, %d, %s, %d)", w.siteOf(f.Pos()), w.ownerIn(f), l)
}

// servesOtherRPC reports whether f changes the state on a peer's request that is not traced, such as a separate heartbeat.
func (w *rewriter) servesOtherRPC(f *function) bool {
	isOtherRequest := func(t types.Type) bool {
		isMessage := matches(`(req|request|args)$|heartbeat|timeoutnow`, typeName(t)) && !matches(replyName, typeName(t))
		return isMessage && w.hasTerm(t) && w.requests[deref(t)] == nil && !w.looksLikeRequest(t)
	}
	if !slices.ContainsFunc(paramTypes(f.signature), isOtherRequest) {
		return false
	}

	return w.reaches(f.Body, func(n ast.Node) bool {
		return slices.ContainsFunc(w.targets(n), func(e ast.Expr) bool { return w.maskOf(e) != 0 })
	})
}

// checkLimits returns the first limit that the test has reached.
func (r *run) checkLimits() error {
	hasMessages := false
	isStopped := map[int64]bool{} // by incarnation

	for _, e := range r.records {
		switch e.what {
		case probe.Stopped:
			isStopped[e.incarnation] = true

		case probe.Entered:
			hasMessages = true

		case probe.Limited:
			switch l := limit(e.values[0]); {
			case l == changesMembers && hasMessages: // before the first message, such calls only connect the nodes
				return errors.New("the call at " + r.where(e) + " changes the membership, which is not traced (hint: use rafttrace)")
			case l == servesOtherRPC:
				return errors.New("the RPC at " + r.where(e) + " is not RequestVote, AppendEntries or InstallSnapshot")
			case l == starts && isStopped[e.incarnation]:
				return errors.New("a stopped node starts again at " + r.where(e) + " (hint: create a new node for each restart)")
			}
		}
	}
	return nil
}
