package main

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"strings"

	"github.com/invopop/jsonschema"

	"github.com/raftdiag/raftdiag/model"
)

// eventBase has the keys of an event line for which no type has a field with a JSON tag: its head, and what the tracers add.
//
//go:embed event.json
var eventBase []byte

// eventSchema describes an event line. It allows keys that it does not name, since a logger adds its own.
func eventSchema() (*jsonschema.Schema, error) {
	s := new(jsonschema.Schema)
	if err := json.Unmarshal(eventBase, s); err != nil {
		return nil, fmt.Errorf("read event.json: %w", err)
	}

	for _, f := range model.FieldList() {
		s.Properties.Set(f.Key, fieldSchema(f))
	}
	s.Definitions["kind"] = kindSchema()

	r, err := newReflector()
	if err != nil {
		return nil, err
	}
	r.AllowAdditionalProperties = true
	r.Mapper = mapEventType
	r.Namer = func(t reflect.Type) string { return strings.ToLower(nameStruct(t)) }

	for _, t := range []reflect.Type{reflect.TypeFor[model.Config](), reflect.TypeFor[model.Symptom](), reflect.TypeFor[model.Status]()} {
		part, _ := reflectProperties(r, t)
		maps.Copy(s.Definitions, part.Definitions)
	}
	return s, nil
}

func fieldSchema(f model.FieldInfo) *jsonschema.Schema {
	var s *jsonschema.Schema
	switch {
	case f.Type == "integer" && f.Bit != model.HasDuration:
		s = mapUnsigned(reflect.TypeFor[uint64]())
	case f.Type == "integer", f.Type == "string", f.Type == "boolean":
		s = &jsonschema.Schema{Type: f.Type}
	default:
		s = &jsonschema.Schema{Ref: "#/$defs/" + f.Type}
	}

	s.Description = f.Doc
	return s
}

// mapEventType describes the numbers that an event line has as strings.
func mapEventType(t reflect.Type) *jsonschema.Schema {
	s := &jsonschema.Schema{Type: "string"}
	switch t {
	case reflect.TypeFor[model.NodeID]():
		return &jsonschema.Schema{Ref: "#/$defs/id"}
	case reflect.TypeFor[model.Sign]():
		for _, sign := range model.Signs() {
			addValue(s, sign.Name, sign.Doc)
		}
	case reflect.TypeFor[model.Trouble]():
		s.Enum = enumOf(model.Troubles()...)
	case reflect.TypeFor[model.Way]():
		s.Enum = enumOf(model.Outbound.String(), model.Inbound.String())
	case reflect.TypeFor[model.Level](): // any string
	default:
		return mapUnsigned(t)
	}
	return s
}

func kindSchema() *jsonschema.Schema {
	s := &jsonschema.Schema{Type: "string"}
	for _, k := range model.Kinds() {
		var keys []string
		for _, f := range model.FieldList() {
			if k.Fields.Has(f.Bit) {
				keys = append(keys, f.Key)
			}
		}

		if len(keys) > 0 {
			k.Doc += " (may set " + strings.Join(keys, ", ") + ")"
		}
		addValue(s, k.Name, k.Doc)
	}
	return s
}

// addValue adds a value with its description to the enum of s.
func addValue(s *jsonschema.Schema, name, doc string) {
	s.Enum = append(s.Enum, name)
	s.OneOf = append(s.OneOf, &jsonschema.Schema{Title: name, Description: doc, Const: name})
}
