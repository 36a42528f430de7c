package rules

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/template"
	"github.com/raftdiag/raftdiag/systems"
)

// A familySet is a bit set of dialects.
type familySet uint32

func (s familySet) has(d dialect.ID) bool { return s>>d&1 != 0 }

func familiesCalled(names []string) (s familySet) {
	for _, name := range names {
		if d, ok := familyCalled(name); ok {
			s |= 1 << d
		}
	}
	return s
}

// A systemMarker is a text, an envelope or a rule that identifies the system that wrote a log.
type systemMarker struct {
	system   model.System
	families familySet // the log's dominant dialect must be one of these
	text     string    // empty for the rules of the system's pack
	env      envelope.Kind
}

// A detector identifies the system that wrote a log.
type detector struct {
	envelopes []systemMarker
	markers   []systemMarker  // in order of priority; those with a text come first
	index     *template.Index // of their texts
	assumed   [dialect.Count]model.System
}

// newDetector orders the markers as the list detection of systems/order.yaml does.
func newDetector(entries []systems.Entry, order []string) *detector {
	d := &detector{}
	var byRules []systemMarker
	for _, e := range entries {
		families := familiesOf(&e, entries)
		for _, text := range e.Detect {
			d.markers = append(d.markers, systemMarker{system: e.Name, families: families, text: text})
		}

		if env := slices.Index(envelope.Names[:], e.Envelope); env > 0 {
			d.envelopes = append(d.envelopes,
				systemMarker{system: e.Name, families: cmp.Or(familiesCalled(e.Writes), ^familySet(0)), env: envelope.Kind(env)})
		}
		if e.Name != "" && slices.ContainsFunc(e.Dialects, func(d systems.Dialect) bool { return d.Family == "" }) {
			byRules = append(byRules, systemMarker{system: e.Name, families: families})
		}

		for _, name := range e.AssumedFor {
			family, _ := familyCalled(name)
			d.assumed[family] = cmp.Or(d.assumed[family], e.Name)
		}
	}

	ranks := map[[2]string]int{}
	for i, row := range order {
		system, text, _ := strings.Cut(row, " ")
		ranks[[2]string{system, text}] = i + 1
	}

	rank := func(m systemMarker) int {
		return cmp.Or(ranks[[2]string{string(m.system), m.text}], ranks[[2]string{string(m.system), ""}])
	}
	for _, list := range [][]systemMarker{d.markers, d.envelopes} {
		slices.SortStableFunc(list, func(a, b systemMarker) int { return cmp.Compare(rank(a), rank(b)) })
	}

	texts := make([]string, len(d.markers))
	for i, m := range d.markers {
		texts[i] = m.text
	}

	d.index, d.markers = template.NewIndex(texts), append(d.markers, byRules...)
	return d
}

// familiesOf returns the families of the lines in a system's logs.
func familiesOf(e *systems.Entry, all []systems.Entry) familySet {
	families := familiesCalled(e.Writes)
	if families != 0 {
		return families
	}
	if i := slices.IndexFunc(all, func(base systems.Entry) bool { return e.Runs != "" && base.Name == e.Runs }); i >= 0 {
		families = familiesOf(&all[i], nil)
	}

	for _, d := range e.Dialects {
		families |= 1 << familyOf(&d)
		if d.Family == "" { // lines that its rules miss may be parsed heuristically
			families |= 1<<dialect.Freeform | 1<<dialect.ReadyLoop
		}
	}
	return cmp.Or(families, ^familySet(0))
}

// markerOfRules returns the 1-based index of the marker that a match of the system's rules sets, or 0.
func (d *detector) markerOfRules(system model.System) uint16 {
	return uint16(1 + slices.IndexFunc(d.markers, func(m systemMarker) bool { return m.system == system && m.text == "" }))
}

// NoteMarker records that r matched a line of the current block.
func (p *Reader) NoteMarker(r *Rule) {
	if n := r.Marker(); n >= 0 && !slices.Contains(p.Markers, n) {
		p.Markers = append(p.Markers, n)
	}
}

// KeepLibraries returns those of some markers that identify a library.
func (s *PackSet) KeepLibraries(markers []int32) []int32 {
	return slices.DeleteFunc(slices.Clone(markers), func(n int32) bool { return !s.detector.markers[n].system.IsLibrary() })
}

// Detect returns the system that wrote a log. formats counts its lines by dialect and envelope, markers
// are the numbers of its markers in order, and statusSystem is that of the status outputs in it.
func (s *PackSet) Detect(formats *[dialect.Count][envelope.Count]int64, markers []int32, statusSystem model.System) model.System {
	markers, isEmbedded := s.detector.dropTransportMarker(markers)
	best, most := dialect.None, int64(0)
	var in [envelope.Count]int64
	isOfRaftRs := slices.ContainsFunc(markers, func(n int32) bool { return s.detector.markers[n].system == model.RaftRs })
	isOfEtcd := slices.ContainsFunc(markers, func(n int32) bool { return s.detector.markers[n].families.has(dialect.EtcdServer) })
	hasRecords := slices.Max(formats[dialect.Fields][:]) > 0
	hasEtcdRaft := slices.Max(formats[dialect.EtcdRaft][:]) > 0
	for d := range formats {
		sum := int64(0)
		for e, n := range formats[d] {
			sum += n
			in[e] += n
		}

		// The library's lines may outnumber those of the server that embeds it. The server needs a marker, since
		// other programs use its packages for the WAL and for snapshots.
		if dialect.ID(d) == dialect.EtcdServer && sum > 0 && best == dialect.EtcdRaft && isOfEtcd {
			best, most = dialect.EtcdServer, most+sum
			continue
		}
		switch id := dialect.ID(d); {
		case sum == 0, id == dialect.None, id == dialect.Custom, id == dialect.Fields, id == dialect.Status && best != dialect.None:
		case id == dialect.HashicorpRaft && (sum == formats[d][envelope.Tracing] || best == dialect.ReadyLoop && isOfRaftRs):
			// A Rust program has logged a common phrase, such as "shutdown complete".
		case best == dialect.None, best == dialect.ReadyLoop, sum > most: // any program's lines can read like those of a Ready loop
			best, most = dialect.ID(d), sum
		}
	}
	d := s.detector
	if best == dialect.Status || best == dialect.None && statusSystem != model.UnknownSystem {
		for _, n := range markers { // the paths in a typed command show the distribution
			if m := &d.markers[n]; statusSystem == model.Etcd && m.system.Info().Runs == statusSystem {
				return m.system
			}
		}
		return statusSystem
	}
	for _, m := range d.envelopes { // a system's own log format outweighs the library that it uses
		if best != dialect.None && in[m.env] >= most && m.families.has(best) {
			return m.system
		}
	}
	for _, n := range markers {
		m := &d.markers[n]
		if isPort := strings.HasPrefix(m.text, ":"); isPort && in[envelope.Hclog]+in[envelope.GoLog] == 0 {
			continue
		}
		// If no line has a dialect, as in a bare crash message, any marker decides.
		if best == dialect.None && !hasRecords || m.families.has(best) {
			return m.system
		}
	}

	// A product's Raft lines may be fewer than those of its WAL, or than its own lines in the family that all products share.
	if hasEtcdRaft && (best == dialect.EtcdServer || best == dialect.OtherRaft) {
		for _, n := range markers {
			if m := &d.markers[n]; m.families.has(dialect.EtcdRaft) {
				return m.system
			}
		}
	}
	if isEmbedded && best == dialect.EtcdServer {
		best = dialect.EtcdRaft
	}
	return d.assumed[best]
}

// The texts of two markers: etcd's transport, which other programs import too, and the start of a node of its library.
const (
	transportMarker = "rafthttp"
	raftStartMarker = "newRaft "
)

// dropTransportMarker returns the markers without that of a node's start, which identifies nothing by itself. If a node
// starts without any line of etcd's own, another program embeds the library, and the transport's marker is dropped too.
func (d *detector) dropTransportMarker(markers []int32) (kept []int32, isEmbedded bool) {
	hasText := func(text string) func(int32) bool { return func(n int32) bool { return d.markers[n].text == text } }
	if !slices.ContainsFunc(markers, hasText(raftStartMarker)) {
		return markers, false
	}

	kept = slices.DeleteFunc(slices.Clone(markers), hasText(raftStartMarker))
	others := slices.DeleteFunc(slices.Clone(kept), hasText(transportMarker))
	if slices.ContainsFunc(others, func(n int32) bool { return d.markers[n].families.has(dialect.EtcdServer) }) {
		return kept, false
	}
	return others, true
}
