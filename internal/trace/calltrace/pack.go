package calltrace

import (
	"encoding/binary"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// A packed call is a sequence of varints. It has a fifth of the size of its line, and never leaves the process.
// The first varint has these bits: the call's booleans, and the groups of fields that follow.
const (
	hasState = 1 << iota
	hasMessage
	hasWork
	isLateBit
	isLightBit
	hasArguments
	hasDetails

	// Few calls have the others, so the varint of most takes one byte.
	hasStored
	hasConf
	hasBoot
	hasTrouble
	hasRaw
	hasRecord
	hasFailedBit
	isPanickingBit
	isPartialBit
	isPollingBit
	isCheckpointBit
)

func bitIf(isSet bool, bit uint64) uint64 {
	if isSet {
		return bit
	}
	return 0
}

// shapeOf returns the first varint of a call.
func shapeOf(c *Call) uint64 {
	lists := len(c.Messages) + len(c.PersistedMessages) + len(c.Entries) + len(c.Committed) + len(c.ReadStates) + len(c.Progress)
	names := len(c.Name) + len(c.Address) + len(c.Servers)
	numbers := uint64(c.Index) | uint64(c.Command) | uint64(c.Term) | uint64(c.Role) | c.Size

	return bitIf(c.State != nil, hasState) |
		bitIf(c.Message != nil, hasMessage) |
		bitIf(lists > 0 || c.HardState != nil || c.Snapshot != nil || c.First != 0, hasWork) |
		bitIf(*c.Arguments != Arguments{}, hasArguments) |
		bitIf(names > 0 || numbers != 0 || c.IsAnonymous || c.isTeardown, hasDetails) |
		bitIf(*c.Stored != Stored{}, hasStored) |
		bitIf(c.Conf != nil, hasConf) |
		bitIf(c.Boot != nil, hasBoot) |
		bitIf(*c.Trouble != Trouble{}, hasTrouble) |
		bitIf(c.raw != "", hasRaw) |
		bitIf(c.record != nil, hasRecord) |
		bitIf(c.isLate, isLateBit) |
		bitIf(c.IsLight, isLightBit) |
		bitIf(c.HasFailed, hasFailedBit) |
		bitIf(c.IsPanicking, isPanickingBit) |
		bitIf(c.IsPartial, isPartialBit) |
		bitIf(c.IsPolling, isPollingBit) |
		bitIf(c.IsCheckpoint, isCheckpointBit)
}

// A dictionary numbers the values that many calls share, from 1. Equal locations, and equal sites, are one value.
type dictionary struct {
	words     []string
	locations []*model.Location
	sites     []*Site

	wordNumbers     map[string]uint64
	locationNumbers map[locationKey]uint64
	sitesByText     map[string]*Site

	// These save most lookups in the maps. They have recent numbers, at an index that is cheap to compute.
	recentWords, recentLocations [256]uint32

	// The calls that lack a group of fields share these. Nothing may write to them.
	noArguments Arguments
	noWork      Work
	noStored    Stored
	noDetails   Details
	noTrouble   Trouble
}

type locationKey struct {
	file, function string
	line           int
}

// mostWords bounds the memory for a trace whose names never repeat.
const mostWords = 1 << 12

// numberWord returns 0 for a new word if the dictionary is full.
func (d *dictionary) numberWord(word string) uint64 {
	hash := uint8(len(word))
	if word != "" {
		hash += 5*word[0] + 11*word[len(word)-1]
	}

	n := &d.recentWords[hash]
	if *n == 0 || d.words[*n-1] != word {
		*n = uint32(d.addWord(word))
	}
	return uint64(*n)
}

func (d *dictionary) addWord(word string) uint64 {
	if n := d.wordNumbers[word]; n != 0 || len(d.words) == mostWords {
		return n
	}
	if d.wordNumbers == nil {
		d.wordNumbers = map[string]uint64{}
	}

	word = strings.Clone(word) // or it would keep its line
	d.words = append(d.words, word)
	d.wordNumbers[word] = uint64(len(d.words))
	return uint64(len(d.words))
}

// numberLocation returns 0 for nil.
func (d *dictionary) numberLocation(l *model.Location) uint64 {
	if l == nil {
		return 0
	}

	key := keyOfLocation(l)
	n := &d.recentLocations[uint8(l.Line)]
	if *n == 0 || keyOfLocation(d.locations[*n-1]) != key {
		*n = uint32(d.addLocation(l))
	}
	return uint64(*n)
}

func keyOfLocation(l *model.Location) locationKey { return locationKey{l.File, l.Function, l.Line} }

func (d *dictionary) addLocation(l *model.Location) uint64 {
	key := keyOfLocation(l)
	if n := d.locationNumbers[key]; n != 0 {
		return n
	}
	if d.locationNumbers == nil {
		d.locationNumbers = map[locationKey]uint64{}
	}

	d.locations = append(d.locations, l)
	d.locationNumbers[key] = uint64(len(d.locations))
	return uint64(len(d.locations))
}

// findSite returns nil for a malformed text.
func (d *dictionary) findSite(text string) *Site {
	if s := d.sitesByText[text]; s != nil {
		return s
	}

	text = strings.Clone(text)
	s := parseSite(text)
	if s == nil {
		return nil
	}
	if d.sitesByText == nil {
		d.sitesByText = map[string]*Site{}
	}

	d.sites = append(d.sites, s)
	d.sitesByText[text] = s
	s.number = uint64(len(d.sites))
	return s
}

// A packer appends calls to data. Each method has its counterpart in unpack.go.
type packer struct {
	*dictionary
	data []byte
}

func (p *packer) put(values ...uint64) {
	data := p.data
	for _, n := range values {
		data = binary.AppendUvarint(data, n)
	}
	p.data = data
}

// putIf records whether an optional value follows, and returns isPresent.
func (p *packer) putIf(isPresent bool) bool {
	p.put(bitIf(isPresent, 1))
	return isPresent
}

func (p *packer) text(s string) {
	p.put(uint64(len(s)))
	p.data = append(p.data, s...)
}

// word is text for a string that is likely to recur.
func (p *packer) word(s string) {
	n := p.numberWord(s)
	p.put(n)
	if n == 0 {
		p.text(s)
	}
}

func packNumbers[T ~uint64](p *packer, list []T) {
	p.put(uint64(len(list)))
	for _, n := range list {
		p.put(uint64(n))
	}
}

// call appends c. Its time is stored relative to previous, which is that of the call before it.
func (p *packer) call(c *Call, previous model.Stamp) {
	shape := shapeOf(c)
	p.put(shape, uint64(c.Time-previous), uint64(c.node), uint64(c.Pos.Line), p.numberLocation(c.Site), c.instance, c.Number)
	p.word(string(c.Op))

	if s := c.State; s != nil {
		p.put(uint64(s.Role), uint64(s.Term), uint64(s.Vote), uint64(s.Lead), uint64(s.Commit),
			uint64(s.Applied), uint64(s.Persisted), uint64(s.Last), s.Unstable, s.Queued)
	}
	if shape&hasMessage != 0 {
		p.message(c.Message)
	}
	if shape&hasWork != 0 {
		p.work(c.Work)
	}
	if shape&hasArguments != 0 {
		p.word(c.Method)
		p.word(string(c.Part))
		p.put(c.Polls, uint64(c.Peer))
	}
	if shape&hasDetails != 0 {
		p.details(c.Details)
	}
	if shape&hasStored != 0 {
		p.stored(c.Stored)
	}
	if shape&hasConf != 0 {
		p.conf(c.Conf)
	}
	if shape&hasBoot != 0 {
		p.boot(c.Boot)
	}
	if shape&hasTrouble != 0 {
		p.text(c.Error)
		p.text(c.Panic)
		p.text(c.Stacks)
		p.put(uint64(c.Waited), uint64(c.Goroutine))
	}
	if shape&hasRaw != 0 {
		p.text(c.raw)
	}
	if shape&hasRecord != 0 {
		p.record(c.record)
	}
}

func (p *packer) work(w *Work) {
	p.messages(w.Messages)
	p.messages(w.PersistedMessages)
	p.entries(w.Entries)
	p.entries(w.Committed)
	packNumbers(p, w.ReadStates)
	p.hardState(w.HardState)
	p.snapshot(w.Snapshot)

	p.put(uint64(w.First), uint64(len(w.Progress)))
	for _, row := range w.Progress {
		p.put(uint64(row.Peer), uint64(row.Match), uint64(row.Next), uint64(row.State), bitIf(row.Paused, 1))
	}
}

func (p *packer) messages(list []Message) {
	p.put(uint64(len(list)))
	for i := range list {
		p.message(&list[i])
	}
}

func (p *packer) message(m *Message) {
	p.word(m.Name)
	p.put(uint64(m.Type), uint64(m.From), uint64(m.To), uint64(m.Term), uint64(m.LogTerm), uint64(m.Index), uint64(m.Commit),
		uint64(m.CommitTerm), bitIf(m.Reject, 1), uint64(m.Hint), m.Context)
	p.entries(m.Log)
	p.snapshot(m.Metadata)
	p.data = binary.LittleEndian.AppendUint64(p.data, m.Key) // as a varint it would be longer
}

func (p *packer) entries(list []Entry) {
	p.put(uint64(len(list)))
	for _, e := range list {
		p.put(uint64(e.Index), uint64(e.Term), uint64(e.Type), e.Data, e.Context)
	}
}

func (p *packer) hardState(h *HardState) {
	if p.putIf(h != nil) {
		p.put(uint64(h.Term), uint64(h.Vote), uint64(h.Commit))
	}
}

func (p *packer) snapshot(s *Snapshot) {
	if p.putIf(s != nil) {
		p.put(uint64(s.Index), uint64(s.Term), s.Size, s.Data)
		p.conf(&s.Conf)
	}
}

func (p *packer) conf(c *Conf) {
	packNumbers(p, c.Voters)
	packNumbers(p, c.Learners)
	packNumbers(p, c.Outgoing)
}

func (p *packer) stored(c *Stored) {
	p.put(c.StoredFor)
	if l := c.StoredLog; p.putIf(l != nil) {
		p.put(uint64(l.First), uint64(l.Last), uint64(l.Term))
	}
	p.hardState(c.StoredHardState)
	if p.putIf(c.StoredConf != nil) {
		p.conf(c.StoredConf)
	}
}

func (p *packer) boot(b *Boot) {
	p.word(b.Library)
	p.word(b.Program)
	p.text(b.Thread)
	p.text(b.Test)
	p.put(uint64(b.Applied), uint64(b.Last), uint64(b.LastTerm), uint64(b.ElectionTick), bitIf(b.IsAsync, 1))
}

func (p *packer) details(d *Details) {
	p.word(d.Name)
	p.word(d.Address)
	p.put(uint64(d.Index), uint64(d.Command), uint64(d.Term), uint64(d.Role), d.Size, bitIf(d.IsAnonymous, 1), bitIf(d.isTeardown, 1))

	p.put(uint64(len(d.Servers)))
	for _, s := range d.Servers {
		p.put(uint64(s.ID))
		p.word(s.Name)
		p.word(s.Address)
	}
}

func (p *packer) record(r *Record) {
	p.put(r.instance, bitIf(r.IsInbound, 1), bitIf(r.IsShared, 1), r.Unidentified)
	p.word(r.Stepped)
	packNumbers(p, r.Commands)

	p.put(uint64(len(r.Unread)))
	for _, field := range r.Unread {
		p.word(field)
	}

	p.put(uint64(len(r.Sites)))
	for _, s := range r.Sites {
		p.put(s.number)
	}

	p.put(uint64(len(r.Errors)))
	for _, e := range r.Errors {
		p.text(e.Text)
		if p.putIf(e.Site != nil) {
			p.put(e.Site.number)
		}
	}

	p.put(uint64(len(r.Headers)))
	for _, h := range r.Headers {
		p.put(uint64(h.Type), uint64(h.From), uint64(h.To), uint64(h.Term), uint64(h.LogTerm), uint64(h.Index), uint64(h.Commit),
			bitIf(h.Reject, 1), uint64(h.Hint), h.Entries, h.Data)
	}
}
