package picture

import (
	"cmp"
	"encoding/binary"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// This file serialises a Recorder group by group, so that another process can load only the group that it draws.

// A Track records one node's events for one group.
type Track struct{ t *track }

// A Source records one input. Unlike with [Recorder.Tap], the caller finds the track of each event.
type Source struct{ f *feed }

// Source starts recording an input.
func (r *Recorder) Source(name string, order int) *Source { return &Source{r.feed(name, order)} }

// Track begins the track of a writer, group and node with its first event that has a
// time.
func (s *Source) Track(e *model.Event, writer, group string) *Track {
	return &Track{s.f.begin(trackKey{e.Node, writer, group}, e.Time)}
}

// Add records an event that has a time.
func (t *Track) Add(e *model.Event) { t.t.add(e) }

// AppendTo appends the encoded track to b.
func (t *Track) AppendTo(b []byte) []byte {
	b = text(b, t.t.writer)
	b = text(b, t.t.group)
	b = binary.AppendUvarint(b, uint64(t.t.node))
	b = binary.AppendUvarint(b, uint64(len(t.t.marks)))
	for _, m := range t.t.marks {
		b = binary.AppendVarint(b, int64(m.at))
		b = append(b, byte(m.what), byte(m.role))
		b = binary.AppendUvarint(b, uint64(m.term))
		b = binary.AppendVarint(b, int64(m.down.from))
		b = binary.AppendVarint(b, int64(m.down.to))
		b = text(b, m.word)
	}
	return b
}

// AppendVoices appends the activity of the source's writers to b: when each one logged. writers must list them all.
func (s *Source) AppendVoices(b []byte, writers []string) []byte {
	var authors []author
	for a := range s.f.activities {
		if a.node != 0 {
			authors = append(authors, a)
		}
	}
	slices.SortFunc(authors, func(x, y author) int { return cmp.Compare(x.encode(), y.encode()) })
	for _, w := range writers {
		authors = append(authors, author{writer: w})
	}

	b = binary.AppendUvarint(b, uint64(len(authors)))
	for _, a := range authors {
		v := s.f.activities[a]
		b = text(b, a.encode())
		b = binary.AppendVarint(b, int64(v.first))
		b = binary.AppendVarint(b, int64(v.last))
		b = binary.AppendUvarint(b, uint64(len(v.silences)))
		for _, x := range v.silences {
			b = binary.AppendVarint(b, int64(x.from))
			b = binary.AppendVarint(b, int64(x.to))
		}
	}
	return b
}

// nodeSeparator joins a writer and a node into one name, so that the encoding stays that of the releases which had only writers.
const nodeSeparator = "\x00node="

func (a author) encode() string {
	if a.node == 0 {
		return a.writer
	}
	return a.writer + nodeSeparator + strconv.FormatUint(uint64(a.node), 10)
}

func decodeAuthor(name string) author {
	writer, number, _ := strings.Cut(name, nodeSeparator)
	node, err := strconv.ParseUint(number, 10, 64)
	if err != nil {
		return author{writer: name}
	}
	return author{writer, model.NodeID(node)}
}

// ReadVoices reads what AppendVoices wrote.
func (s *Source) ReadVoices(b []byte) ([]byte, error) {
	r := &wire{b: b}
	for n := r.number(); n > 0 && !r.bad; n-- {
		w := r.text()
		v := &activity{first: r.stamp(), last: r.stamp()}
		for k := r.number(); k > 0 && !r.bad; k-- {
			v.silences = append(v.silences, silence{r.stamp(), r.stamp()})
		}
		s.f.activities[decodeAuthor(w)] = v
	}
	return r.end()
}

// ReadTrack decodes the output of AppendTo, and must follow ReadVoices. It keeps the track if it belongs to group or to no
// group.
func (s *Source) ReadTrack(b []byte, group string) ([]byte, error) {
	r := &wire{b: b}
	t := &track{source: s.f.source}
	t.writer, t.group, t.node = r.text(), r.text(), model.NodeID(r.number())
	for n := r.number(); n > 0 && !r.bad; n-- {
		m := mark{at: r.stamp(), what: change(r.byte()), role: model.Role(r.byte()), term: model.Term(r.number())}
		m.down = silence{r.stamp(), r.stamp()}
		m.word = r.text()
		t.marks = append(t.marks, m)
	}

	t.activity = cmp.Or(s.f.activities[author{t.writer, t.node}], s.f.activities[author{writer: t.writer}])
	if t.activity == nil {
		return nil, errDamaged
	}
	if t.group == "" || t.group == group {
		s.f.tracks[t.trackKey] = t
	}
	return r.end()
}

var errDamaged = errors.New("what was recorded for the diagram is damaged")

func text(b []byte, s string) []byte { return append(binary.AppendUvarint(b, uint64(len(s))), s...) }

// A wire decodes numbers and strings.
type wire struct {
	b   []byte
	bad bool
}

func (r *wire) end() ([]byte, error) {
	if r.bad {
		return nil, errDamaged
	}
	return r.b, nil
}

func (r *wire) number() uint64 {
	v, n := binary.Uvarint(r.b)
	if n <= 0 {
		r.b, r.bad = nil, true
		return 0
	}
	r.b = r.b[n:]
	return v
}

func (r *wire) stamp() model.Stamp {
	v := r.number()
	return model.Stamp(int64(v>>1) ^ -int64(v&1))
}

func (r *wire) byte() byte {
	if len(r.b) == 0 {
		r.bad = true
		return 0
	}
	c := r.b[0]
	r.b = r.b[1:]
	return c
}

func (r *wire) text() string {
	n := r.number()
	if n > uint64(len(r.b)) {
		r.b, r.bad = nil, true
		return ""
	}
	s := string(r.b[:n])
	r.b = r.b[n:]
	return s
}
