package meaning

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
	"github.com/raftdiag/raftdiag/systems"
)

// A Mapping holds the user's corrections to the vocabulary. Its zero value has none.
type Mapping struct {
	keys  map[string]v.Field
	types map[string]v.Phrase
	texts map[string]mappedStage
	nodes map[string]string
}

// A mappedStage is the meaning of a text. It has a type only if it names a step of replication.
type mappedStage struct {
	name    string
	kind    model.Kind // NoKind for a text to ignore
	message model.MessageType
	outcome v.Class
	isEmpty bool
}

// stages are the meanings of a text by their names.
var stages = func() map[string]mappedStage {
	all := map[string]mappedStage{"ignore": {}}
	for name := range strings.FieldsSeq(`sent received send_failed step_failed state boot stop config progress log proposing proposed
		waiting replied proposal_dropped proposal_timeout committed applied`) {
		kind, _ := model.KindByName(name)
		all[name] = mappedStage{kind: kind}
	}

	for name, s := range map[string]mappedStage{
		"append":       {message: model.MsgApp},
		"empty_append": {message: model.MsgApp, isEmpty: true},
		"response":     {message: model.MsgAppResp},
		"accept":       {message: model.MsgAppResp, outcome: v.Accepts},
		"rejection":    {message: model.MsgAppResp, outcome: v.Rejects},
	} {
		for _, s.kind = range []model.Kind{model.Sent, model.Received} {
			all[name+"_"+s.kind.String()] = s
		}
	}
	return all
}()

// parseType reads the meaning of a type in a mapping.
func parseType(name string) v.Phrase {
	if outcome := map[string]v.Class{"accept": v.Accepts, "rejection": v.Rejects}[name]; outcome != 0 {
		return v.Phrase{TypeName: v.TypeName{Type: model.MsgAppResp, Naming: v.OfPaper}, Outcome: outcome}
	}

	f := v.Phrase{TypeName: v.Types[strings.ToLower(name)]}
	if f.Naming > 0 {
		f.Naming = max(f.Naming, v.OfPaper)
	}
	return f
}

// NewMapping joins the fields sections of format files, of which the first has precedence. The error names every mistake.
func NewMapping(sections []*systems.FieldMapping) (*Mapping, error) {
	m := &Mapping{keys: map[string]v.Field{}, types: map[string]v.Phrase{}, texts: map[string]mappedStage{}, nodes: map[string]string{}}

	var meanings []string
	for f := v.Ignored; f < v.NumFields; f++ {
		meanings = append(meanings, f.String())
	}

	var problems []error
	for _, s := range slices.Backward(sections) {
		check := func(ok bool, section, key, value string, valid ...string) {
			if !ok {
				err := s.At.Of(section).Errorf("%s: %q cannot mean %q (hint: use %s)", section, key, value, strings.Join(valid, ", "))
				problems = append(problems, err)
			}
		}

		for _, x := range s.Keys {
			i := slices.Index(meanings, x.Value)
			check(i >= 0, "keys", x.Key, x.Value, meanings...)
			m.keys[x.Key] = v.Ignored + v.Field(i)
		}
		for _, x := range s.Types {
			m.types[x.Key] = parseType(x.Value)
			check(m.types[x.Key].Naming > 0, "types", x.Key, x.Value,
				"a name such as MsgApp, MsgAppResp, AppendEntries or AppendEntriesResponse, or accept or rejection")
		}
		for _, x := range s.Texts {
			meaning, ok := stages[x.Value]
			check(ok, "texts", x.Key, x.Value, slices.Sorted(maps.Keys(stages))...)
			meaning.name = x.Value
			m.texts[x.Key] = meaning
		}
		for _, x := range s.Nodes {
			check(isNodeID([]byte(x.Value), record.ClassOf([]byte(x.Value))), "nodes", x.Key, x.Value, "a number, or a name without spaces")
			m.nodes[x.Key] = x.Value
		}
	}
	return m, errors.Join(problems...)
}

// overrides reports whether the mapping lists the text of a documented statement, or gives its type or one of its keys another meaning.
func (m *Mapping) overrides(r *record.Record) bool {
	st := &r.Stated
	if _, ok := m.texts[st.Stage.Text]; ok {
		return true
	}
	if i := st.At[v.Type]; i != 0 && len(m.types) > 0 {
		if mapped, ok := m.types[string(r.Slots[i-1].Value)]; ok && (mapped.Type != st.Type || mapped.Outcome != 0) {
			return true
		}
	}

	for i, x := range r.Slots {
		isNeutral := x.Key.Field == v.Ignored || x.Key.Field == v.Group || x.Key.Field == v.Time
		if !x.Key.IsMapped || isNeutral || st.At[x.Key.Field] == uint8(i+1) {
			continue
		}

		// A format file may map keys to their usual meanings.
		isUsual := x.Key.Field == v.KeyOf(v.Split([]byte(x.Key.Name))).Field
		if !isUsual || st.At[x.Key.Field] != 0 {
			return true
		}
	}
	return false
}
