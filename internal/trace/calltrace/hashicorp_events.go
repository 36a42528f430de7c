package calltrace

import (
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// hashicorpState is what a converter keeps to derive the events that package hashicorptrace would write.
type hashicorpState struct {
	hasStarted        bool
	unemittedMembers  members
	storing           entryRun
	applying          model.Index
	lastDispatch      Details
	declinedSnapshots int // errors of FSM.Snapshot since the last snapshot
}

type members struct {
	conf    *Conf // may be nil
	servers []Server
}

func (v *converter) convertHashicorp() {
	c, s := v.call, &v.state
	switch {
	case c.IsInTeardown():
	case c.Op == New && c.State != nil:
		*s = *c.State
	case c.Op == Start:
		v.convertStart()
	case !v.hasStarted: // also after its drop
	case c.IsCheckpoint && c.Op != Enter:
		v.convertCheckpoint()
	case c.Op.hasMessage():
		v.convertRPC()
	case c.Op == Enter:
		v.convertEnter()
	case c.Op == Return:
		v.convertReturn()
	default:
		v.convertChange()
	}

	v.emitMembers()
}

// emitMembers holds back the members of a muted call, without which the timeline would not know the voters.
func (v *converter) emitMembers() {
	m := v.unemittedMembers
	if m.conf == nil || v.isMuted {
		return
	}

	names := []string{v.call.Instance.Creation.Name}
	for _, server := range m.servers {
		names = append(names, server.Name)
	}
	v.emit(model.ConfigChanged, model.HasConfig, event{Config: m.conf.Config(), Trace: model.EventTrace{Names: &names}})
	v.unemittedMembers = members{}
}

func (v *converter) convertStart() {
	c, s := v.call, &v.state
	trace := model.EventTrace{Names: &[]string{c.Instance.Creation.Name}}
	if c.HasFailed {
		v.emit(model.Misconfigured, model.HasText, event{Text: strings.TrimSuffix("NewRaft failed: "+c.Error, ": "), Trace: trace})
		return
	}

	v.hasStarted = true
	v.unemittedMembers = members{c.Conf, c.Servers}
	s.Applied = c.Index

	if c.IsCheckpoint { // it is no restart
		return
	}

	v.emit(model.Booted, model.HasTerm|model.HasLast|model.HasApplied,
		event{Message: header{Term: s.Term}, Last: max(s.Last, c.Index), Applied: c.Index, Trace: trace})
	if s.Role == model.Leader { // Config.StartAsLeader
		v.emitRole(model.RoleChanged, s.Role)
	}
}

// convertCheckpoint emits the state that a checkpoint repeats, once its last part is known.
func (v *converter) convertCheckpoint() {
	c, s := v.call, &v.state
	switch c.Op {
	case Configure:
		v.unemittedMembers = members{c.Conf, c.Servers}
	case SetTerm:
		s.Term = c.Term
	case SetRole:
		s.Role = c.Role
	case SetCommit:
		s.Commit = c.Index
		v.emitState()
	case Dispatch:
		v.lastDispatch = *c.Details
	}
}

func (v *converter) convertChange() {
	c, s := v.call, &v.state
	switch c.Op {
	case Drop:
		v.emit(model.Stopped, 0, event{})
	case Configure:
		v.unemittedMembers = members{c.Conf, c.Servers}
	case Bootstrapped:
		v.emit(model.Appended, entryFields|model.HasCount, event{Message: header{Index: 1, Term: 1}, Count: 1})
	case SetRole:
		if c.Role == model.Candidate { // it is a candidate in the paper's sense once it has raised its term
			v.emitRole(model.RoleChanged, model.PreCandidate)
		} else if c.Role != s.Role {
			v.emitRole(model.RoleChanged, c.Role)
		}
	case SetTerm:
		if c.Term > s.Term {
			s.Term = c.Term
			v.emit(model.HardStateSaved, model.HasTerm, event{Message: header{Term: s.Term}})
			if s.Role == model.PreCandidate || s.Role == model.Candidate {
				v.emitRole(model.RoleChanged, model.Candidate)
			}
		}
	case Leaderless:
		v.emitRole(model.State, s.Role)
	case SetCommit:
		if c.Index > s.Commit {
			s.Commit = c.Index
			v.emit(model.Committed, model.HasCommit, event{Message: header{Commit: c.Index}})
		}
	case Dispatch:
		v.lastDispatch = *c.Details
		v.emitApplied(s.Applied)
	case Installed:
		v.emit(model.SnapshotInstalled, entryFields, event{Message: header{Index: c.Index, Term: c.Term}})
	}
}

func (v *converter) emitRole(kind model.Kind, role model.Role) {
	v.state.Role = role

	e := event{Role: role, Message: header{Term: v.state.Term}}
	set := model.HasRole | model.HasTerm | model.HasLead
	if role == model.Leader {
		e.Lead = v.call.Instance.ID
	} else if role == model.Follower && kind == model.RoleChanged {
		set &^= model.HasLead
	}
	v.emit(kind, set, e)
}

func (v *converter) emitApplied(index model.Index) {
	if index >= v.lastDispatch.Command {
		index = max(index, v.lastDispatch.Index)
	}
	if index > v.state.Applied {
		v.state.Applied = index
		v.emit(model.Applied, model.HasIndex, event{Message: header{Index: index}})
	}
}

var rpcKinds = map[Op]model.Kind{
	Send: model.Sent, Step: model.Received, SendFailed: model.SendFailed, StepFailed: model.StepFailed,
}

func (v *converter) convertRPC() {
	if v.skip(1) {
		return
	}

	c := v.call
	e := event{Message: c.Message.Message, Text: c.Error}
	set := model.HasType | model.HasTerm
	addIf := func(has bool, fields model.Field) {
		if has {
			set |= fields
		}
	}

	addIf(e.From != 0, model.HasFrom)
	addIf(e.To != 0, model.HasTo)
	addIf(e.Text != "", model.HasText)
	addIf(e.Type.IsResponse(), model.HasReject)
	switch e.Type {
	case model.MsgApp:
		set |= model.HasLogTerm | model.HasIndex | model.HasEntries
		addIf(e.Index > 0 || e.Entries > 0, model.HasCommit) // a heartbeat has none
	case model.MsgAppResp:
		set |= model.HasIndex
		if !e.Reject {
			e.Hint = 0
		}
		addIf(e.Reject, model.HasHint)
	case model.MsgVote, model.MsgPreVote:
		set |= model.HasLogTerm | model.HasIndex
	case model.MsgSnap:
		// The trace has the last entry of the snapshot where an append has its previous one.
		e.Snapshot = e.Index
		e.Index = 0
		e.LogTerm = 0
		set |= model.HasSnapshot
	}
	v.emit(rpcKinds[c.Op], set, e)
}

func (v *converter) convertEnter() {
	switch c := v.call; c.Method {
	case StoreLogs:
		v.storing = runOf(c.Entries)
		if v.state.Role != model.Leader {
			return
		}
		for _, e := range c.Entries { // a leader stores each proposal as soon as it accepts it
			if e.Type == model.EntryNormal && e.Data != 0 {
				v.emit(model.Proposing, 0, event{})
			}
			v.emit(model.Proposed, entryFields, event{Message: header{Index: e.Index, Term: e.Term}})
		}
	case FSMApply:
		for _, e := range c.Committed {
			v.applying = e.Index
			v.emit(model.EntryCommitted, entryFields, event{Message: header{Index: e.Index, Term: e.Term}})
		}
	case FSMRestore:
		v.emit(model.SnapshotRestoring, model.HasIndex, event{Message: header{Index: c.Index}})
	}
}

func (v *converter) convertReturn() {
	c := v.call
	e := event{Text: c.Error}

	switch {
	case c.Method == GetLog:
	case c.Error != "" && c.Method == FSMRestore:
		e.Index = c.Index
		v.emit(model.ApplyFailed, model.HasIndex|model.HasText, e)
	case c.Error != "" && c.Method == FSMSnapshot:
		// An FSM may decline a snapshot with an error, so only a repeated one is a failure.
		v.declinedSnapshots++
		if v.declinedSnapshots > 1 {
			v.emit(model.SnapshotFailed, model.HasText, e)
		}
	case c.Error != "" && strings.Contains(c.Method, "Snapshot"):
		v.emit(model.SnapshotFailed, model.HasText, e)
	case c.Error != "":
		v.emit(model.StorageFailed, model.HasText, e)
	case c.Method == StoreLogs && v.storing.count > 0:
		last := v.storing.last
		v.state.Last = last.Index
		e.Index = last.Index
		e.Term = last.Term
		e.Count = v.storing.count
		v.emit(model.Appended, entryFields|model.HasCount, e)
	case c.Method == FSMApply:
		v.emitApplied(v.applying)
	case c.Method == FSMRestore:
		v.state.Applied = c.Index
		v.lastDispatch = Details{}

		e.Index = c.Index
		e.Snapshot = c.Index
		v.emit(model.Applied, model.HasIndex|model.HasSnapshot, e)
	case c.Method == Persist:
		v.declinedSnapshots = 0
		e.Index = c.Index
		v.emit(model.SnapshotCreated, model.HasIndex, e)
	}
}
