package main

import (
	"reflect"
	"slices"
	"strings"

	"github.com/invopop/jsonschema"

	"github.com/raftdiag/raftdiag/model"
)

// reportSchema describes [model.Report].
func reportSchema() (*jsonschema.Schema, error) {
	r, err := newReflector()
	if err != nil {
		return nil, err
	}

	all, properties := reflectProperties(r, reflect.TypeFor[model.Report]())
	for _, p := range properties {
		constrain(p)
	}

	s := all.Definitions["Report"]
	delete(all.Definitions, "Report")
	s.Version, s.Definitions = all.Version, all.Definitions
	s.ID, s.Title = "https://github.com/raftdiag/raftdiag/docs/report.schema.json", "raftdiag report"
	return s, nil
}

// timestamps are the strings that have the format date-time, by type and key.
var timestamps = []string{"Input.first", "Input.last", "Input.last_line", "Episode.start", "Episode.end", "Quote.time",
	"Answer.since", "Answer.until", "Slowdown.since"}

// constrain adds what the reflector cannot tell from the type of a field.
func constrain(p property) {
	s, path := p.schema, p.owner.Name()+"."+p.key
	switch {
	case enums[path] != nil:
		s.Type, s.Enum = "", enums[path]
	case slices.Contains(timestamps, path):
		s.Format = "date-time"
	case p.field.Type == reflect.TypeFor[[]model.HypothesisResult](): // one for each hypothesis
		s.MinItems = new(uint64(len(hypotheses)))
		s.MaxItems = s.MinItems
	case s.Type == "integer" && !strings.HasSuffix(p.key, "_ns"): // only a duration may be negative
		s.Minimum = "0"
	case s.Type == "array" && s.Items.Type == "integer":
		s.Items.Minimum = "0"
	}

	if p.field.Type.Kind() == reflect.Pointer {
		value := *s
		value.Description = ""
		*s = jsonschema.Schema{Description: s.Description, AnyOf: []*jsonschema.Schema{&value, {Type: "null"}}}
	}
}
