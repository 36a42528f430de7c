package calltrace

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// These lines are about an instance without being its calls. They name it with "of", so only [Trace.CallsAndRecords] has them.
const (
	Probed     Op = "probed"      // the program has probes
	Followed   Op = "followed"    // the path of some messages through the user's code, or the use and the errors of some commands
	ApplyError Op = "apply_error" // FSM.Apply has returned an error as its result
)

func (op Op) isRecord() bool { return op == Probed || op == Followed || op == ApplyError }

// A SiteKind is what a statement does with a message or a command. A trace may have others, which are like SiteReach.
type SiteKind string

// The kinds of sites.
const (
	SiteBind   SiteKind = "bind"   // a variable gets it
	SiteTake   SiteKind = "take"   // a variable gets it from a channel
	SiteReach  SiteKind = "reach"  // the statement does not use it, but may block
	SiteRange  SiteKind = "range"  // a loop over its slice starts
	SiteCall   SiteKind = "call"   // it is passed to a function of the user's
	SiteEncode SiteKind = "encode" // it is marshalled or converted
	SiteResult SiteKind = "result" // a function returns a bool under some condition

	SiteKeep    SiteKind = "keep"    // it is stored, where probes may lose it
	SiteReturn  SiteKind = "return"  // a function returns it
	SiteQueue   SiteKind = "queue"   // it is sent to a channel
	SiteSend    SiteKind = "send"    // it is passed to a dependency, or its encoding is passed on
	SiteForward SiteKind = "forward" // something that was made from its slice is sent or used, perhaps without it
	SitePart    SiteKind = "part"    // some of its fields are written, which may be a send
	SiteStep    SiteKind = "step"
	SiteUse     SiteKind = "use" // the data of a command is read

	SiteExit    SiteKind = "exit"    // a conditional return, continue, break or goto
	SiteSkip    SiteKind = "skip"    // a branch that does not pass it on, although another does
	SiteFull    SiteKind = "full"    // the default of a select that offers it
	SiteDiscard SiteKind = "discard" // it is removed from its slice, or loses its recipient

	SiteError  SiteKind = "error"  // a check finds an error
	SiteIgnore SiteKind = "ignore" // an error is dropped
)

// A Site is a statement of the user's code that has a probe.
type Site struct {
	model.Location
	Kind  SiteKind
	Scope int // the line at which the variable is declared, which identifies it in its file
	Guard int // the line of the innermost condition within that scope; 0 if none

	asSend *Site
	number uint64 // in the dictionary of its trace
}

// AsSend returns the twin of a SiteForward that has the kind SiteSend. Equal sites have the same one.
func (s *Site) AsSend() *Site { return s.asSend }

// Text returns the site as a trace has it.
func (s *Site) Text() string {
	return fmt.Sprintf("%s %d %d %s %s:%d", s.Kind, s.Scope, s.Guard, s.Function, s.File, s.Line)
}

// IsInScopeOf reports whether both sites follow the same variable.
func (s *Site) IsInScopeOf(o *Site) bool { return s.File == o.File && s.Scope == o.Scope }

// parseSite returns nil for a malformed text.
func parseSite(text string) *Site {
	words := strings.SplitN(text, " ", 5)
	colon := strings.LastIndexByte(words[len(words)-1], ':')
	if len(words) < 5 || colon < 1 {
		return nil
	}

	var numbers [3]int
	for i, word := range []string{words[1], words[2], words[4][colon+1:]} {
		n, err := strconv.Atoi(word)
		if err != nil || n < 0 {
			return nil
		}
		numbers[i] = n
	}

	at := model.Location{File: words[4][:colon], Line: numbers[2], Function: words[3]}
	s := &Site{Location: at, Kind: SiteKind(words[0]), Scope: numbers[0], Guard: numbers[1]}
	if s.Kind == SiteForward {
		s.asSend = &Site{Location: at, Kind: SiteSend, Scope: s.Scope, Guard: s.Guard}
	}
	return s
}

// A Header is the fields by which the probes know a message.
type Header struct {
	From, To      model.NodeID
	Term, LogTerm model.Term
	Index, Commit model.Index
	Hint          model.Index
	Entries       uint64
	Data          uint64 // of the first entry of a proposal

	// These come last, so that a map hashes a header in one piece.
	Type   model.MessageType
	Reject bool
}

// Header returns how the probes know m.
func (m *Message) Header() Header {
	h := Header{Type: m.Type, From: m.From, To: m.To, Term: m.Term, LogTerm: m.LogTerm, Index: m.Index, Commit: m.Commit,
		Reject: m.Reject, Hint: m.Hint, Entries: m.Entries}
	if m.Type == model.MsgProp && len(m.Log) > 0 {
		h.Data = m.Log[0].Data
	}
	return h
}

// An OwnError is an error of the user's code. Its text may have a payload.
type OwnError struct {
	Site *Site
	Text string
}

// A Record is a line with one of the operations Probed, Followed and ApplyError.
type Record struct {
	*Call
	Of *Instance

	Unread []string // of Probed: the fields of Ready that no line reads

	// Of Followed. Without headers, commands and a stepped type, its errors kept the program from decoding a message.
	// Without errors too, a message has reached its site and was never identified.
	Sites     []*Site // in the order of their first visit
	Errors    []OwnError
	Headers   []Header
	Commands  []model.Index
	Stepped   string // the type of delivered messages that have reached the sites, which then are the new ones, last first
	IsInbound bool   // the messages come from another process
	IsShared  bool   // the commands may have been those of another node of the process

	// Unidentified counts the messages of the process that were never identified, up to this record of one. Older traces have 0.
	Unidentified uint64

	instance uint64 // Of, as its process numbers it
}

// IsInProcessOf reports whether both instances are of one process.
func (n *Instance) IsInProcessOf(o *Instance) bool { return n.process == o.process }
