package parser

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/template"
	"github.com/raftdiag/raftdiag/systems"
)

// A familySet has a bit for each of some dialects.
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

// A systemMarker is a text, an envelope or a rule by which a log shows the system that wrote it.
type systemMarker struct {
	system   raftdiag.System
	families familySet // the log must be mostly of one of these
	text     string    // empty for the rules of the system's pack
	env      envelope.Kind
}

// A detector tells which system wrote a log.
type detector struct {
	envelopes []systemMarker
	markers   []systemMarker  // of those that a log has, the first one counts; those with a text come first
	index     *template.Index // of their texts
	assumed   [dialect.Count]raftdiag.System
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
			d.envelopes = append(d.envelopes, systemMarker{system: e.Name, families: cmp.Or(familiesCalled(e.Writes), ^familySet(0)), env: envelope.Kind(env)})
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
		if d.Family == "" { // the lines that its rules leave may be read by their words
			families |= 1<<dialect.Freeform | 1<<dialect.ReadyLoop
		}
	}
	return cmp.Or(families, ^familySet(0))
}

// markerOfRules is the number, from 1, of the marker that the lines of a system's rules prove; 0 if there is none.
func (d *detector) markerOfRules(system raftdiag.System) uint16 {
	return uint16(1 + slices.IndexFunc(d.markers, func(m systemMarker) bool { return m.system == system && m.text == "" }))
}

// Markers are looked for in the beginning of a source as a whole, and further
// on in the first bytes of each block: what runs a process shows all the time.
const (
	markedFrom = 4 * defaultBlock
	markedEach = 1 << 8
)

// findMarkers notes the texts of markers that the block holds.
func (b *block) findMarkers(p *reader) {
	data := b.data
	if b.offset >= markedFrom {
		data = data[:min(len(data), markedEach)]
	}
	b.ofServer = p.isServerText(data)
	p.markers = p.packs.detector.index.Find(data, nil)
}

// noteMarker notes that a rule has read a line of the block.
func (p *reader) noteMarker(set *ruleSet) {
	if n := int32(set.marker) - 1; n >= 0 && !slices.Contains(p.markers, n) {
		p.markers = append(p.markers, n)
	}
}

// addMarkers keeps the numbers of the markers of a source in order.
func (s *source) addMarkers(numbers []int32) {
	for _, n := range numbers {
		if i, found := slices.BinarySearch(s.markers, n); !found {
			s.markers = slices.Insert(s.markers, i, n)
		}
	}
}

// system is the system that wrote the source.
func (s *source) system() raftdiag.System {
	if s.restored != nil {
		return s.restored.system
	}
	best, most := dialect.None, int64(0)
	var in [envelope.Count]int64
	for d := range s.formats {
		sum := int64(0)
		for e, n := range s.formats[d] {
			sum += n
			in[e] += n
		}
		// The library's own lines can be more than those of the server around it.
		if dialect.ID(d) == dialect.EtcdServer && sum > 0 && best == dialect.EtcdRaft {
			best, most = dialect.EtcdServer, most+sum
			continue
		}
		switch {
		case sum == 0 || dialect.ID(d) == dialect.None || dialect.ID(d) == dialect.Custom || dialect.ID(d) == dialect.Status && best != dialect.None:
		case best == dialect.None, best == dialect.ReadyLoop, sum > most: // any program's lines can read like those of a Ready loop
			best, most = dialect.ID(d), sum
		}
	}
	d := s.described.packsInForce().detector
	if best == dialect.Status || best == dialect.None && s.statusSystem != raftdiag.UnknownSystem {
		for _, n := range s.markers { // the paths in a typed command show the distribution
			if m := &d.markers[n]; s.statusSystem == raftdiag.Etcd && m.system.Info().Runs == s.statusSystem {
				return m.system
			}
		}
		return s.statusSystem
	}
	for _, m := range d.envelopes { // whose library a program has does not matter, where its log has a form of its own
		if best != dialect.None && in[m.env] >= most && m.families.has(best) {
			return m.system
		}
	}
	for _, n := range s.markers {
		m := &d.markers[n]
		if isPort := strings.HasPrefix(m.text, ":"); isPort && in[envelope.Hclog]+in[envelope.GoLog] == 0 {
			continue
		}
		// In a source whose lines are of no dialect, such as the last words of a process, any marker tells.
		if best == dialect.None || m.families.has(best) {
			return m.system
		}
	}
	return d.assumed[best]
}

// SystemOf tells which system wrote an input.
func (r *Result) SystemOf(source string) raftdiag.System {
	if s := r.sources[source]; s != nil {
		return s.system()
	}
	return raftdiag.UnknownSystem
}

// System is the system that all inputs are of, as far as they tell; where one
// shows a distribution and others only what it runs, it is the distribution.
func (r *Result) System() raftdiag.System {
	var all, ofServers []raftdiag.System
	for _, in := range r.Inputs {
		if all = append(all, in.System); r.streams[r.sources[in.Source]].hasServer() {
			ofServers = append(ofServers, in.System)
		}
	}
	if _, agree := systems.Set(r.formats.Packs()).CommonSystem(all); !agree && len(ofServers) > 0 {
		all = ofServers // the other logs only have lines that any program may write
	}
	s, _ := systems.Set(r.formats.Packs()).CommonSystem(all)
	if s != raftdiag.Etcd {
		return s
	}
	// These files of raftdiag collect are no inputs if no command in them got an answer about
	// Raft. Their commands still have the paths and the namespace of the distribution.
	for name, src := range r.sources {
		if base := filepath.Base(name); base == "status.txt" || base == "around.txt" {
			all = append(all, src.system())
		}
	}
	distribution, _ := systems.Set(r.formats.Packs()).CommonSystem(all)
	return cmp.Or(distribution, s)
}
