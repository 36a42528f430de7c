package timeline

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"math"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// An extension holds the fields of tracers, and the hash of an applied entry, so that the records of other logs stay at 64 bytes.
// It is stored in its feed as a length and varints, about 10 bytes. The text of an extended record is its offset.
type extension [6]uint64

// The numbers of an extension.
const (
	extText = iota // the record's own text
	extSeq
	extRequest
	extHash
	extSite  // in Store.sites
	extValue // see extensionValue
)

// extensionValue returns the field of e that its record has no room for, or nil.
func extensionValue(e *model.Event) *uint64 {
	switch e.Kind {
	case model.LogRow:
		return (*uint64)(&e.LogTerm)
	case model.Applied:
		return (*uint64)(&e.Snapshot)
	}
	return nil
}

func needsExtension(e *model.Event) bool {
	if t := &e.Trace; t.Seq|t.Request|t.Hash != 0 || t.Site != nil {
		return true
	}
	value := extensionValue(e)
	return value != nil && *value != 0
}

// extend stores the extension of the packed record r. It reports false if there is no room.
func (f *sourceFeed) extend(r *record, e *model.Event) bool {
	offset := len(f.extensions)
	if uint64(offset) > math.MaxUint32 {
		return false
	}

	x := extension{extText: uint64(r.text), extSeq: e.Trace.Seq, extRequest: e.Trace.Request, extHash: e.Trace.Hash,
		extSite: f.internSite(e.Trace.Site)}
	if value := extensionValue(e); value != nil {
		x[extValue] = *value
	}

	// Append grows a long slice by a quarter at a time, which would copy it five times over.
	if most := 1 + len(x)*binary.MaxVarintLen64; cap(f.extensions)-offset < most {
		f.extensions = slices.Grow(f.extensions, offset+most)
	}

	f.extensions = append(f.extensions, 0)
	for _, n := range x {
		f.extensions = binary.AppendUvarint(f.extensions, n)
	}

	f.extensions[offset] = byte(len(f.extensions) - offset)
	r.text, r.set = uint32(offset), r.set|extendedBit
	return true
}

// internSite numbers locations by their content; nil is 0.
func (f *sourceFeed) internSite(site *model.Location) uint64 {
	if id, ok := f.sites[site]; ok || site == nil {
		return id
	}

	key := fmt.Sprintf("%q %d %q %q", site.File, site.Line, site.Function, site.Guards)
	s := f.store
	s.mu.Lock()
	defer s.mu.Unlock()

	id, ok := s.siteIDs[key]
	if !ok {
		id = uint64(len(s.sites))
		s.siteIDs[key], s.sites = id, append(s.sites, site)
	}
	if f.sites == nil || len(f.sites) == maxShared {
		f.sites = map[*model.Location]uint64{}
	}

	f.sites[site] = id
	return id
}

// encodedExtension returns the bytes of r's extension, which are equal for equal content in any source.
func (s *Store) encodedExtension(r *record) []byte {
	b := s.feeds[r.source()].extensions[r.text:]
	return b[1:b[0]]
}

func (s *Store) extensionOf(r *record) (x extension) {
	b := s.encodedExtension(r)
	for i := range x {
		n, size := binary.Uvarint(b)
		x[i], b = n, b[size:]
	}
	return x
}

// textOf returns the text field of r as pack has set it.
func (s *Store) textOf(r *record) uint32 {
	if r.isExtended() {
		return uint32(s.extensionOf(r)[extText])
	}
	return r.text
}

// textKey returns a number that is equal for records with the same text and extension.
func (s *Store) textKey(r *record) uint32 {
	if r.isExtended() {
		return crc32.ChecksumIEEE(s.encodedExtension(r))
	}
	return r.text
}

// unpackExtended is unpack for a record with an extension.
func (s *Store) unpackExtended(r *record, e *model.Event) {
	x, plain := s.extensionOf(r), *r
	plain.text = uint32(x[extText])
	unpack(&plain, e, s.nodes.list, s.texts.list)
	e.Trace = model.EventTrace{Seq: x[extSeq], Request: x[extRequest], Hash: x[extHash], Site: s.sites[x[extSite]]}
	if value := extensionValue(e); value != nil {
		*value = x[extValue]
	}
}
