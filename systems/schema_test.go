package systems

import (
	"bytes"
	"encoding"
	"encoding/json"
	"flag"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"go.yaml.in/yaml/v4"

	"github.com/raftdiag/raftdiag/model"
)

var update = flag.Bool("update", false, "write the JSON Schemas in docs/ anew")

type object = map[string]any

// schemaTypes are the Go types of a pack's files.
var schemaTypes = map[string]reflect.Type{
	SystemFile:     reflect.TypeFor[System](),
	LinesFile:      reflect.TypeFor[FormatFile](),
	conditionsFile: reflect.TypeFor[map[string]NodeCondition](),
	RemediesFile:   reflect.TypeFor[[]Remedy](),
	bugsFile:       reflect.TypeFor[[]Bug](),
	messagesFile:   reflect.TypeFor[[]Message](),
}

func schemaName(file string) string { return strings.TrimSuffix(file, ".yaml") + ".schema.json" }

// valuesOf lists the values that editors offer for a key.
func valuesOf(key string) (names []string) {
	switch key {
	case "sign":
		for _, s := range model.Signs() {
			names = append(names, s.Name)
		}
	case "kind":
		for _, k := range model.Kinds() {
			names = append(names, k.Name)
		}
	case "trouble":
		return model.Troubles()
	case "way":
		return []string{model.Inbound.String(), model.Outbound.String()}
	}
	return names
}

func isScalar(t reflect.Type) bool {
	k := t.Kind()
	isComposite := k == reflect.Struct || k == reflect.Slice || k == reflect.Map
	return !isComposite || reflect.PointerTo(t).Implements(reflect.TypeFor[encoding.TextUnmarshaler]())
}

// schemaOf describes what Decode reads into a type. Structs go to defs, by their names.
func schemaOf(t reflect.Type, defs object) object {
	switch {
	case t == reflect.TypeFor[yaml.Node]():
		return object{}
	case t.Kind() == reflect.Pointer:
		return schemaOf(t.Elem(), defs)
	case t.Kind() == reflect.Bool:
		return object{"type": "boolean"}
	case isScalar(t):
		return object{"type": []string{"string", "number", "boolean"}}
	case isPairs(t):
		value, _ := t.Elem().FieldByName("Value")
		return object{"type": "object", "additionalProperties": schemaOf(value.Type, defs)}
	case t.Kind() == reflect.Map:
		return object{"type": "object", "additionalProperties": schemaOf(t.Elem(), defs)}
	case t.Kind() == reflect.Slice:
		item := schemaOf(t.Elem(), defs)
		list := object{"type": "array", "items": item}
		if isScalar(t.Elem()) || isPairs(t.Elem()) {
			return object{"anyOf": []object{item, list}}
		}
		return list
	}
	properties, required := object{}, []string{}
	for _, k := range keysOf(t) {
		property := schemaOf(k.Type, defs)
		if values := valuesOf(k.name); values != nil && t != reflect.TypeFor[Excuse]() {
			property = object{"enum": values}
		}
		property["description"] = k.Tag.Get("doc")
		properties[k.name] = property
		if k.isRequired {
			required = append(required, k.name)
		}
	}
	defs[t.Name()] = object{"type": "object", "properties": properties, "required": required, "additionalProperties": false}
	return object{"$ref": "#/$defs/" + t.Name()}
}

// The schemas in docs/ are those of the Go types, and each key has a description.
func TestSchemas(t *testing.T) {
	for file, typ := range schemaTypes {
		defs := object{}
		schema := schemaOf(typ, defs)
		schema["$schema"] = "https://json-schema.org/draft/2020-12/schema"
		schema["$id"] = "https://github.com/raftdiag/raftdiag/docs/" + schemaName(file)
		schema["title"], schema["$defs"] = file+" of a raftdiag pack", defs
		want, err := json.MarshalIndent(schema, "", "  ")
		if err != nil {
			t.Fatal(err)
		}
		want = append(want, '\n')
		path := "../docs/" + schemaName(file)
		if *update {
			if err := os.WriteFile(path, want, 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if got, err := os.ReadFile(path); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%s is stale: run go test ./systems -update", path)
		}
		if bytes.Contains(want, []byte(`"description": ""`)) {
			t.Errorf("a key of %s has no doc tag", file)
		}
	}
}

// An editor finds no mistake in a built-in pack, and finds one in a wrong file.
func TestSchemasFitPacks(t *testing.T) {
	for file := range schemaTypes {
		schema, err := jsonschema.NewCompiler().Compile("../docs/" + schemaName(file))
		if err != nil {
			t.Fatal(err)
		}
		validate := func(content []byte) error {
			var value any
			if err := yaml.Unmarshal(content, &value); err != nil {
				return err
			}
			return schema.Validate(value)
		}
		for _, name := range Names() {
			if content, err := Builtin(name).ReadFile(file); err == nil {
				if err := validate(content); err != nil {
					t.Errorf("%s/%s: %v", name, file, err)
				}
			}
		}
		if validate([]byte("dialects: [{name: x, rules: [{text: lost, sign: lost}]}]")) == nil {
			t.Errorf("the schema of %s takes a wrong file", file)
		}
	}
}
