package meaning

import (
	"bytes"
	"cmp"
	"fmt"
	"hash/fnv"
	"slices"
	"strings"
	"unsafe"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// This file gives the records with a declared meaning their shapes. Neither words nor lessons have a part in those, except for
// the lessons on identity: which names are one node, which key has the group, and where indexes begin.

// MappedKeys returns the user's meanings of some keys. The caller must not change them.
func (r *Reading) MappedKeys() map[string]v.Field { return r.mapping.keys }

// TakeStated makes a record with a declared meaning the current line. It reports false if the user's mapping reads it otherwise.
func (p *Reader) TakeStated(r *record.Record, rec *envelope.Record) bool {
	if p.reading.mapping.overrides(r) {
		return false
	}
	p.record, p.level = r, rec.Level
	p.shape = p.shapeOf(r)
	return true
}

// appendStatedSignature appends all that decides the shape of a record with a declared meaning.
func appendStatedSignature(b []byte, r *record.Record) []byte {
	st := &r.Stated
	b = append(append(b, 0), st.Stage.Text...)
	b = append(b, byte(st.Type), flagByte(st.IsOfLibrary), flagByte(st.IsWhole), flagByte(r.IsCut))
	b = append(b, st.Learners, st.OutgoingVoters, st.EntryTerm, st.Hash, st.Done, st.PendingSnapshot)
	b = append(b, st.At[:]...)
	for i := range r.Slots {
		b = append(append(b, r.Slots[i].Key.Path...), 0, byte(r.Slots[i].Class))
	}

	if i := st.At[v.Type]; i != 0 {
		b = append(b, r.Slots[i-1].Value...)
	}
	for _, flaw := range listFlaws(r) {
		b = append(append(b, byte(flaw.Key)), flaw.Value...)
	}
	return b
}

func listFlaws(r *record.Record) (flaws []item.StatementFlaw) {
	for key, i := range r.Stated.Bad {
		if i != 0 {
			flaws = append(flaws, item.StatementFlaw{Key: stage.Key(key), Value: item.Quotable(stage.Key(key), r.Slots[i-1].Value)})
		}
	}
	return flaws
}

func (p *Reader) newStatedShape(r *record.Record) *shape {
	st := &r.Stated
	s := &shape{reading: p.reading, example: new(r.Clone()), used: make([]v.Field, len(r.Slots)), isSpecific: true}
	for f, i := range st.At {
		s.at[f] = slot(i)
	}
	s.at[v.Group] = p.reading.findGroupSlot(r)

	s.Text, s.wording, s.typeSlot = st.Stage.Text, st.Stage.Text, s.at[v.Type]
	if st.Stage.HasMessage() {
		s.Label, s.TypeName = string(s.slot(s.typeSlot).Value), v.TypeName{Type: st.Type, Naming: v.OfPaper}
	}
	if st.IsOfLibrary {
		s.Label, s.Naming = st.Type.String(), v.OfLibrary
	}

	s.Key = strings.TrimSpace(s.Text + " " + s.Label)
	s.id = fmt.Sprint("\x00", s.Key)
	_, isKnown := p.reading.statements[s.id]
	s.IsNew, s.IsDocumented, s.IsVerified, s.MentionsRaft = !isKnown, true, true, true

	s.plans = []*plan{s.planStated()}
	s.describeStated()
	return s
}

// findGroupSlot returns the slot of the group, or 0. Only messages define groups, so a synonym that they lack is none, and beside
// guessed messages a statement follows the key of those.
func (r *Reading) findGroupSlot(x *record.Record) slot {
	i := x.Stated.At[v.Group]
	if i == 0 {
		return slot(1 + slices.IndexFunc(x.Slots, func(o record.Slot) bool { return r.keys[o.Key.Path] == v.Group }))
	}

	k := x.Slots[i-1].Key
	if lesson, isLearned := r.keys[k.Path]; isLearned && lesson != v.Group && k.Spelling != stage.Group.String() {
		return 0
	}
	return slot(i)
}

// describeStated fills the statement for the user.
func (s *shape) describeStated() {
	st, p := &s.example.Stated, s.plans[0]
	s.Meaning, s.Stages, s.Flaws = p.name(), p.stages(), listFlaws(s.example)
	for range s.example.OtherKeys() {
		s.HasOtherKeys = true
	}
	if st.Stage.HasMessage() {
		s.Message = st.Type.String()
	}

	keys := slices.Concat([]stage.Key{stage.Node, stage.Group}, st.Stage.Keys, st.Stage.Optional)
	for _, t := range stage.Types {
		if st.Stage.HasMessage() && t.Message == st.Type {
			keys = slices.Concat(keys, t.Keys, t.Optional)
		}
	}

	for i, x := range s.example.Slots {
		use := item.FieldUse{Key: x.Key.Path}
		field := v.Field(max(slices.Index(s.at[:], slot(i+1)), 0))
		k := slices.IndexFunc(keys, func(k stage.Key) bool { return record.FieldOf(k) == field })
		apart := slices.IndexFunc(keys, func(k stage.Key) bool { return field == v.None && *st.SlotOf(k) == uint8(i+1) })
		switch {
		case apart >= 0 && keys[apart].Form() == stage.NodeList:
			use.Meaning, field = keys[apart].String(), v.Voters
		case apart >= 0:
			use.Meaning = keys[apart].String()
		case field == v.Time, field == v.None && (x.Key.Field == v.Ignored || x.Class == record.Tag):
			continue
		case st.IsOfLibrary && strings.Contains(strings.ToLower(use.Key)+".", "raft.") && field != v.Self && field != v.Group:
			use = item.FieldUse{Key: stage.Raft.String(), Meaning: stage.Raft.String()}
		case field == v.None && x.Key.Origin != record.InField: // the words of a value
			continue
		case field == v.None:
			use.Key = x.Key.Outermost().Path
		case k >= 0:
			use.Meaning = keys[k].String()
		default:
			use.Meaning = field.String()
		}

		s.used[i] = field
		if !slices.ContainsFunc(s.Fields, func(o item.FieldUse) bool { return o.Key == use.Key }) {
			s.Fields = append(s.Fields, use)
		}
	}
}

// planStated plans the event of a stage.
func (s *shape) planStated() *plan {
	st := &s.example.Stated
	p := &plan{shape: s, Shape: item.Shape{Statement: &s.Statement}}
	e := &p.event
	e.Kind = st.Stage.Kind
	take(p, &e.Group, 0, groupForm, v.Group)
	take(p, &e.Node, 0, statedWriterForm, v.Self)
	take(p, &e.Term, model.HasTerm, termForm, v.Term)

	switch st.Stage {
	case stage.Sending, stage.Received:
		p.IsMessage, p.IsCertain, p.IsOfLibrary, p.IsWhole = true, true, st.IsOfLibrary, st.IsOfLibrary
		p.IsOfRaftRs = st.IsOfRaftRs
		s.planStatedHeader(p)

	// These are no end of a link, so they take no part in pairing, or in what the reader learns from messages.
	case stage.Created, stage.Stepped:
		s.planStatedHeader(p)

	case stage.Starting, stage.MembershipChanged:
		take(p, &e.Last, model.HasLast, indexForm, v.LastIndex)
		if !take(p, &e.Config, model.HasConfig, statedVotersForm, v.Voters) {
			take(p, &e.Config, model.HasConfig, peersForm, v.Peers)
		}
		takeSlot(p, &e.Config, 0, learnersForm, st.Learners)
		takeSlot(p, &e.Config, 0, outgoingVotersForm, st.OutgoingVoters)

	case stage.Progress:
		take(p, &e.Peer, model.HasPeer, statedPeerForm, v.Peer)
		s.planIndexesOfPeer(p)
		takeSlot(p, &e.PendingSnapshot, model.HasPendingSnapshot, countForm, st.PendingSnapshot)
	case stage.Committed:
		take(p, &e.Commit, model.HasCommit, indexForm, v.Commit)
	case stage.RoleChanged:
		take(p, &e.Role, model.HasRole, roleForm, v.Role)

	case stage.SendFailed:
		take(p, &e.Peer, model.HasPeer, statedPeerForm, v.Peer, v.To)
		if s.typeSlot != 0 {
			e.Type, e.Set = st.Type, e.Set|model.HasType
		}
	default:
		take(p, &e.Index, model.HasIndex, indexForm, v.Index)
	}

	takeSlot(p, &e.EntryTerm, model.HasEntryTerm, termForm, st.EntryTerm)
	takeSlot(p, &e.Trace.Hash, 0, hashForm, st.Hash)
	take(p, &e.Text, 0, textForm, v.Error)
	if st.Stage.IsLoose {
		e.Set |= model.InferredOrder
	}
	return p
}

// takeSlot is [take] for a key that the vocabulary has no field for. at is its slot, or 0.
func takeSlot[T any](p *plan, to *T, bit model.Field, form form, at uint8) {
	if at != 0 {
		offset := uintptr(unsafe.Pointer(to)) - uintptr(unsafe.Pointer(&p.event))
		p.steps = append(p.steps, step{slot: slot(at), form: form, bit: bit, offset: offset})
	}
}

func (s *shape) planStatedHeader(p *plan) {
	st, e := &s.example.Stated, &p.event
	e.Type, e.Set = st.Type, model.HasType
	if st.IsWhole {
		e.Set |= header
	}
	if st.OfSnapshot {
		e.OfSnapshot, e.Set = true, e.Set|model.HasOfSnapshot
	}

	switch {
	case st.IsOfLibrary:
		take(p, &e.From, model.HasFrom, libraryEndForm, v.From)
		take(p, &e.To, model.HasTo, libraryEndForm, v.To)
	case e.Kind == model.Sent, e.Kind == model.Created:
		take(p, &e.To, model.HasTo, statedPeerForm, v.Peer, v.To)
	default:
		take(p, &e.From, model.HasFrom, statedPeerForm, v.Peer, v.From)
	}

	take(p, &e.Index, model.HasIndex, indexForm, v.Index, v.PrevIndex, v.LastIndex)
	take(p, &e.LogTerm, model.HasLogTerm, termForm, v.LogTerm, v.PrevTerm, v.LastTerm)
	take(p, &e.Commit, model.HasCommit, indexForm, v.Commit)
	take(p, &e.Entries, model.HasEntries, entriesForm, v.Entries)
	take(p, &e.Snapshot, model.HasSnapshot, indexForm, v.Snapshot)
	takeSlot(p, &e.Done, model.HasDone, flagForm, st.Done)

	// The match index of a rejection says where to try next, and acknowledges nothing.
	if !take(p, &e.Reject, model.HasReject, successForm, v.Success, v.Granted) {
		take(p, &e.Reject, model.HasReject, flagForm, v.Reject)
	}
	takeIf(p, v.Accepts, &e.Index, model.HasIndex, indexForm, v.Match)
	takeIf(p, v.Rejects, &e.Hint, model.HasHint, indexForm, v.Hint, v.Match)
}

// finishStated applies what depends on the values of a line.
func (p *Reader) finishStated(e *model.Event, st *stage.Stage) {
	switch st {
	case stage.Stepped:
		finishStep(e)
	case stage.ProposalFailed:
		finishFailedProposal(e)
	}
}

// noErrors are what languages print in the place of an error if there is none.
var noErrors = []string{"", "nil", "<nil>", "null", "None", "none", "undefined", "Ok(())", "ok", "OK"}

func finishStep(e *model.Event) {
	if slices.Contains(noErrors, e.Text) {
		e.Text, e.Set = "", e.Set&^model.HasText
	} else {
		e.Kind = model.StepFailed
	}
}

func finishFailedProposal(e *model.Event) {
	// Any other error may be a follower's redirect or the application's own, so it only ends the client's wait.
	switch {
	case isDropError([]byte(e.Text)):
	case isWaitError(e.Text):
		e.Kind = model.ProposalTimedOut
	default:
		e.Kind, e.Text, e.Set = model.Replied, cmp.Or(e.Text, stage.ProposalFailed.Text), e.Set|model.HasText|model.InferredOrder
	}
}

// isWaitError reports whether an error says that a client has waited in vain.
func isWaitError(text string) bool {
	return slices.ContainsFunc(v.Split([]byte(text)), func(word string) bool { return v.Words[word]&v.TimesOut != 0 })
}

// copyStatedMembers reads a list of voters or learners. Voters are empty before a bootstrap, which says nothing about the quorum.
func (p *Reader) copyStatedMembers(e *model.Event, x *record.Slot, form form) bool {
	var nodes []model.NodeID
	for name := range record.Names(x) {
		nodes = append(nodes, p.parseStatedNode(bytes.TrimSpace(name), asEnd, e))
	}
	slices.Sort(nodes)

	switch {
	case len(nodes) == 0:
	case form == statedVotersForm:
		e.Config = &model.Config{Voters: slices.Compact(nodes)}
	case e.Config == nil:
	case form == outgoingVotersForm:
		e.Config.VotersOutgoing = slices.Compact(nodes)
	default:
		e.Config.Learners = slices.Compact(nodes)
	}
	return e.Config != nil
}

// parseChecksum returns a number that is equal for equal checksums, or 0 for none. One that fits keeps its digits in an event line.
func parseChecksum(value []byte) uint64 {
	if n, ok := record.ParseHex(bytes.TrimPrefix(value, []byte("0x"))); ok {
		return n
	}
	if record.ClassOf(value) == record.Null {
		return 0
	}

	h := fnv.New64a()
	_, _ = h.Write(value) // never fails
	return h.Sum64()
}

// parseStatedNode returns the node that a statement names. Any name is one, and so is 0.
func (p *Reader) parseStatedNode(value []byte, use nodeUse, e *model.Event) model.NodeID {
	r := p.reading
	id, name := r.spell(value, use == asWriter && r.isSelfHex || use != asWriter && r.areEndsHex)

	// On a library, the statements may call a node by a name beside its ID.
	if len(r.writers)+len(r.aliases) > 0 {
		node, isJoined := r.writers[id]
		if use != asWriter && node == 0 {
			node, isJoined = r.aliases[id]
		}
		if isJoined {
			id, name = node, []byte(r.names[node])
		}
	}

	if len(name) > 0 {
		p.noteName(name, e)
	}
	return id
}

// showsRaft reports whether a shape is a statement that no other program logs. Many log "stopping node" or "send failed".
func (s *shape) showsRaft() bool {
	switch s.example.Stated.Stage {
	case nil, stage.Stopping, stage.SendFailed, stage.Applied, stage.ProposalDone, stage.ProposalFailed:
		return false
	case stage.Starting:
		return s.has(v.Term, v.Voters, v.Peers)
	}
	return true
}
