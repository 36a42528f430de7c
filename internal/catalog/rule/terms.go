package rule

import (
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A spelling is what each library calls one thing. A field is empty if its library has no such thing.
type spelling struct{ raftRs, etcd, hashicorp string }

// apiTerms has the names in the libraries' APIs and documentation. The terms that the causes use too are in package causes.
//
// A name with parentheses needs a row only where it is more than the name without them, followed by "()".
var apiTerms = map[string]spelling{
	// The calls, which are named like their calltrace.Op.
	"new":                 {"RawNode::new", "StartNode or RestartNode", "NewRaft"},
	"bootstrap":           {etcd: "Bootstrap"},
	"tick":                {raftRs: "tick", etcd: "Tick"},
	"step":                {raftRs: "step", etcd: "Step"},
	"step_own":            {etcd: "Step"},
	"campaign":            {raftRs: "campaign", etcd: "Campaign"},
	"become_leader":       {raftRs: "become_leader"},
	"propose":             {etcd: "Propose"},
	"propose_conf_change": {etcd: "ProposeConfChange"},
	"read_index":          {raftRs: "read_index", etcd: "ReadIndex"},
	"transfer_leader":     {etcd: "TransferLeadership"},
	"has_ready":           {raftRs: "has_ready", etcd: "HasReady"},
	"ready":               {raftRs: "ready", etcd: "Ready"},
	"advance":             {raftRs: "advance", etcd: "Advance"},
	"advance_async":       {raftRs: "advance_append_async"},
	"persisted":           {raftRs: "on_persist_ready", etcd: "Step"},
	"persisted()":         {etcd: "Step() with the MsgStorageAppendResp"},
	"advance_apply":       {raftRs: "advance_apply", etcd: "Step"},
	"advance_apply()":     {etcd: "Step() with a MsgStorageApplyResp"},
	"apply_conf_change":   {raftRs: "apply_conf_change", etcd: "ApplyConfChange"},
	"report_snapshot":     {raftRs: "report_snapshot", etcd: "ReportSnapshot"},
	"report_unreachable":  {etcd: "ReportUnreachable"},

	// The calls that the documentation describes under their own heading.
	"RawNode":                   {raftRs: "RawNode", etcd: "Node"},
	"RawNode.step":              {raftRs: "RawNode::step", etcd: "Node.Step"},
	"RawNode.campaign":          {raftRs: "RawNode::campaign", etcd: "Node.Campaign"},
	"RawNode.ready":             {raftRs: "RawNode::ready", etcd: "Node.Ready"},
	"RawNode.advance_async":     {raftRs: "RawNode::advance_append_async"},
	"RawNode.advance_apply":     {raftRs: "RawNode::advance_apply", etcd: "Node.Step"},
	"RawNode.apply_conf_change": {raftRs: "RawNode::apply_conf_change", etcd: "Node.ApplyConfChange"},
	"RawNode.report_snapshot":   {raftRs: "RawNode::report_snapshot", etcd: "Node.ReportSnapshot"},

	// The parts of a Ready, which are named like their calltrace.Part. raft-rs has methods for them, and etcd's raft has fields.
	"Ready.entries":                {raftRs: "Ready::entries", etcd: "Ready.Entries"},
	"Ready.entries()":              {etcd: "Ready.Entries"},
	"Ready.hard_state":             {raftRs: "Ready::hs", etcd: "Ready.HardState"},
	"Ready.hard_state()":           {etcd: "Ready.HardState"},
	"Ready.snapshot":               {raftRs: "Ready::snapshot", etcd: "Ready.Snapshot"},
	"Ready.snapshot()":             {etcd: "Ready.Snapshot"},
	"Ready.persisted_messages":     {raftRs: "Ready::take_persisted_messages", etcd: "Ready.Messages"},
	"Ready.persisted_messages()":   {etcd: "Ready.Messages"},
	"Ready.messages":               {raftRs: "Ready::take_messages"},
	"Ready.committed_entries":      {raftRs: "Ready::take_committed_entries"},
	"Ready.read_states":            {raftRs: "Ready::take_read_states"},
	"LightReady.messages":          {raftRs: "LightReady::take_messages"},
	"LightReady.committed_entries": {raftRs: "LightReady::take_committed_entries"},

	// What the program supplies.
	"Storage.initial_state": {raftRs: "Storage::initial_state", etcd: "Storage.InitialState"},
	"Storage.entries":       {raftRs: "Storage::entries", etcd: "Storage.Entries"},
	"Storage.last_index":    {raftRs: "Storage::last_index", etcd: "Storage.LastIndex"},
	"Storage.term":          {raftRs: "Storage::term", etcd: "Storage.Term"},
	"Storage.snapshot":      {raftRs: "Storage::snapshot", etcd: "Storage.Snapshot"},
	"Config.applied":        {raftRs: "Config.applied", etcd: "Config.Applied"},
	"Config.id":             {raftRs: "Config.id", etcd: "Config.ID"},

	// Sections of the documentation.
	"doc.create": {raftRs: "Creating a Raft node", etcd: "Usage"},
	"doc.tick":   {raftRs: "Ticking the Raft node", etcd: "Usage"},
	"doc.ready":  {raftRs: "Processing the Ready State", etcd: "Usage"},
}

func (s spelling) in(library model.System) string {
	switch library {
	case model.RaftRs:
		return s.raftRs
	case model.EtcdRaft, model.UnknownSystem: // logs may show a Ready loop without naming its library
		return s.etcd
	case model.HashicorpRaft:
		return s.hashicorp
	}
	return ""
}

// findTerm returns a library's word for the name of a placeholder.
func findTerm(name string, library model.System) (term string, ok bool) {
	term = apiTerms[name].in(library)
	if term != "" {
		return term, true
	}
	if method, isCall := strings.CutSuffix(name, "()"); isCall {
		term, ok = findTerm(method, library)
		return term + "()", ok
	}

	p := "{" + name + "}"
	term = causes.Fill(p, library)
	return term, term != p
}

// isTerm reports whether any library has a word for the name of a placeholder.
func isTerm(name string) bool {
	_, inRust := findTerm(name, model.RaftRs)
	_, inGo := findTerm(name, model.EtcdRaft)
	return inRust || inGo
}
