package systems

import (
	"reflect"
	"slices"
	"strconv"

	"go.yaml.in/yaml/v4"
)

// adapt returns n as the YAML library needs it for the type t. Stored files rely on two rules that YAML does not have:
// the type of a field decides what a scalar is, and the last of a map's equal keys wins.
//
// It copies n, since aliases may give one node to fields of different types.
func adapt(n yaml.Node, t reflect.Type) *yaml.Node {
	isCollection := t.Kind() == reflect.Map || t.Kind() == reflect.Slice
	if isCollection && n.Kind == yaml.ScalarNode && n.ShortTag() == "!!null" {
		return &n
	}

	// A list may be given as its only item, so both have the item's type.
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice && !isPairs(t) {
		t = t.Elem()
	}

	parts := n.Content
	n.Content = make([]*yaml.Node, 0, len(parts))
	switch n.Kind {
	case yaml.ScalarNode:
		n.Tag, n.Value = resolve(n.Value, t.Kind())
	case yaml.SequenceNode:
		for _, item := range parts {
			n.Content = append(n.Content, adapt(*item, t))
		}
	case yaml.MappingNode:
		for pair := range slices.Chunk(parts, 2) {
			key, value := pair[0], pair[1]
			if i := (Position{node: &n}).find(key.Value); i >= 0 && t.Kind() == reflect.Map {
				n.Content = slices.Delete(n.Content, i, i+2)
			}
			n.Content = append(n.Content, adapt(*key, textType), adapt(*value, typeOfValue(t, key.Value)))
		}
	}
	return &n
}

// resolve returns the tag and the spelling of a scalar, with quotes or without. Logs have words such as null, ~ and <<.
func resolve(text string, kind reflect.Kind) (tag, value string) {
	switch kind {
	case reflect.Bool:
		if flag, err := strconv.ParseBool(text); err == nil {
			return "!!bool", strconv.FormatBool(flag)
		}
	case reflect.Int:
		if number, err := strconv.Atoi(text); err == nil {
			return "!!int", strconv.Itoa(number)
		}
	}
	return "!!str", text
}

var textType = reflect.TypeFor[string]()

// typeOfValue returns the type that a key's value has in a mapping of the type t. The library reports a key that t lacks.
func typeOfValue(t reflect.Type, name string) reflect.Type {
	switch {
	case t.Kind() == reflect.Map:
		return t.Elem()
	case isPairs(t):
		value, _ := t.Elem().FieldByName("Value")
		return value.Type
	case t.Kind() == reflect.Struct:
		for _, k := range keysOf(t) {
			if k.name == name {
				return k.Type
			}
		}
	}
	return textType
}
