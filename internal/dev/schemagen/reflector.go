package main

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/invopop/jsonschema"
)

// newReflector returns a reflector that takes its descriptions from the comments of package model.
func newReflector() (*jsonschema.Reflector, error) {
	r := &jsonschema.Reflector{Anonymous: true, Mapper: mapUnsigned, Namer: nameStruct}
	err := r.AddGoComments("github.com/raftdiag/raftdiag/internal/dev/schemagen", "../../../model", jsonschema.WithFullComment())
	if err != nil {
		return nil, fmt.Errorf("read the comments of package model: %w", err)
	}

	for path, comment := range r.CommentMap {
		r.CommentMap[path] = describe(path[strings.LastIndex(path, ".")+1:], comment)
	}
	return r, nil
}

// lead matches the start of a doc comment, and captures the name in it.
var lead = regexp.MustCompile(`^(?:An? )?(\w+) (?:is|are|has|have|holds|says?|counts|describes|shows) `)

// describe returns the first paragraph of the comment on a type or field, without a lead that has its name.
func describe(name, comment string) string {
	text, _, _ := strings.Cut(comment, "\n\n")
	text = strings.ReplaceAll(text, "\n", " ")
	if m := lead.FindStringSubmatch(text); m != nil && m[1] == name {
		text = strings.TrimSuffix(text[len(m[0]):], ".")
	}
	return text
}

// nameStruct gives structs a definition of their own, and no other type.
func nameStruct(t reflect.Type) string {
	if t.Kind() != reflect.Struct {
		return ""
	}
	return t.Name()
}

func mapUnsigned(t reflect.Type) *jsonschema.Schema {
	if t.Kind() != reflect.Uint64 {
		return nil
	}
	return &jsonschema.Schema{Type: "integer", Minimum: "0", Maximum: "18446744073709551615"}
}

func enumOf[T ~string](values ...T) (enum []any) {
	for _, v := range values {
		enum = append(enum, string(v))
	}
	return enum
}

// A property is a field of a struct, with its part of a schema.
type property struct {
	owner  reflect.Type
	field  reflect.StructField
	key    string
	schema *jsonschema.Schema
}

// reflectProperties returns the schema of a struct, and the properties of all structs in it. A field with the tag schema:"optional"
// is always written but not required, so that what older releases wrote still validates.
func reflectProperties(r *jsonschema.Reflector, root reflect.Type) (*jsonschema.Schema, []property) {
	// The reflector looks up the comment of each field that it encodes.
	var all []property
	r.LookupComment = func(t reflect.Type, name string) string {
		if name != "" {
			f, _ := t.FieldByName(name)
			key, _, _ := strings.Cut(f.Tag.Get("json"), ",")
			all = append(all, property{owner: t, field: f, key: key})
		}
		return ""
	}
	s := r.ReflectFromType(root)

	for i, p := range all {
		owner := s.Definitions[r.Namer(p.owner)]
		all[i].schema = owner.Properties.Value(p.key)
		if p.field.Tag.Get("schema") == "optional" {
			owner.Required = slices.DeleteFunc(owner.Required, func(key string) bool { return key == p.key })
		}
	}
	return s, all
}
