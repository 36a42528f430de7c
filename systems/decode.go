package systems

import (
	"errors"
	"reflect"
	"sync"

	"go.yaml.in/yaml/v4"
)

// ErrEmpty is the error of a file that has no YAML in it.
var ErrEmpty = errors.New("the file is empty")

// Decode reads YAML into a value, and rejects unknown keys. The error names each mistake with its file and line.
//
// A field with the tag required:"true" must be given. A field At gets the [Position] of its struct. If a value has a
// method Validate() error, it is called once the value's parts are valid.
func Decode(file string, content []byte, into any) error {
	content, err := plainYAML(file, content)
	if err != nil {
		return err
	}

	var doc yaml.Node
	if err := yaml.Unmarshal(content, &doc); err != nil {
		return syntaxError(file, content, err)
	}
	if len(doc.Content) == 0 {
		return Position{File: file, Line: 1}.Errorf("%w", ErrEmpty)
	}

	root := Position{file, doc.Content[0].Line, doc.Content[0]}
	t := reflect.TypeOf(into).Elem()
	dropUnread(root.node, t)
	if !expand(root.node, 16*len(content)+1<<16) {
		return root.Errorf("aliases repeat too much of the file")
	}

	root.node = adapt(*root.node, t)
	if err := root.node.Load(into, yaml.WithKnownFields()); err != nil {
		return valueErrors(file, reflect.TypeOf(into), err)
	}
	return complete(root, reflect.ValueOf(into).Elem())
}

// dropUnread empties the values that a file of the type t has only for their anchors. Those count only where an alias uses them.
func dropUnread(root *yaml.Node, t reflect.Type) {
	for i := 1; root.Kind == yaml.MappingNode && i < len(root.Content); i += 2 {
		if typeOfValue(t, root.Content[i-1].Value) == reflect.TypeFor[yaml.Node]() {
			root.Content[i] = &yaml.Node{Kind: yaml.MappingNode}
		}
	}
}

// expand replaces the aliases below root with their values, and reports whether that gives at most limit nodes.
func expand(root *yaml.Node, limit int) bool {
	nodes := []*yaml.Node{root}
	for i := 0; i < len(nodes) && len(nodes) <= limit; i++ {
		n := nodes[i]
		for j, child := range n.Content {
			if child.Kind == yaml.AliasNode {
				n.Content[j] = child.Alias
			}
		}
		nodes = append(nodes, n.Content...)
	}
	return len(nodes) <= limit
}

// complete gives positions to v, which has been read at a position, and to its parts, and validates them.
func complete(at Position, v reflect.Value) error {
	v = reflect.Indirect(v)

	var err error
	switch v.Kind() {
	case reflect.Struct:
		err = completeStruct(at, v)
	case reflect.Slice:
		err = completeList(at, v)
	case reflect.Map:
		for i := 0; i < len(at.node.Content); i += 2 {
			key, item := reflect.ValueOf(at.node.Content[i].Value).Convert(v.Type().Key()), reflect.New(v.Type().Elem()).Elem()
			item.Set(v.MapIndex(key))
			err = errors.Join(err, complete(at.to(at.node.Content[i+1]), item))
			v.SetMapIndex(key, item)
		}
	}

	if value, ok := v.Addr().Interface().(interface{ Validate() error }); ok && err == nil {
		if err = value.Validate(); err != nil {
			return at.Errorf("%w", err)
		}
	}
	return err
}

func completeList(at Position, v reflect.Value) (err error) {
	if isPairs(v.Type()) {
		for i := range v.Len() {
			v.Index(i).FieldByName("At").Set(reflect.ValueOf(at.to(at.node.Content[2*i])))
			err = errors.Join(err, complete(at.to(at.node.Content[2*i+1]), v.Index(i).FieldByName("Value")))
		}
		return err
	}

	// The rules of a draft may all be commented out. Elsewhere, a text that begins with # has become a comment.
	if v.IsNil() && v.Type().Elem() != reflect.TypeFor[MappingRule]() {
		return at.Errorf("expected a list, with - before each item")
	}
	for i := range v.Len() {
		err = errors.Join(err, complete(at.to(itemsOf(at.node)[i]), v.Index(i)))
	}
	return err
}

func completeStruct(at Position, v reflect.Value) (err error) {
	if field := v.FieldByName("At"); field.IsValid() && field.Type() == reflect.TypeFor[Position]() {
		field.Set(reflect.ValueOf(at))
	}

	for _, k := range keysOf(v.Type()) {
		field, i := v.FieldByIndex(k.Index), at.find(k.name)
		isMissing := i < 0 || field.Kind() != reflect.Slice && field.IsZero()
		if k.isRequired && isMissing {
			err = errors.Join(err, at.Errorf("the %s has no %s", nounOf(v.Type()), k.name))
		} else if i >= 0 {
			err = errors.Join(err, complete(at.to(at.node.Content[i+1]), field))
		}
	}
	return err
}

func isPairs(t reflect.Type) bool { return t.Implements(reflect.TypeFor[interface{ isPairs() }]()) }

// A key is a field of a struct that a file may set.
type key struct {
	reflect.StructField
	name       string
	isRequired bool
}

// knownKeys caches the results of keysOf by type, since each run reads some packs.
var knownKeys sync.Map

func keysOf(t reflect.Type) (keys []key) {
	if known, ok := knownKeys.Load(t); ok {
		return known.([]key)
	}

	for _, field := range reflect.VisibleFields(t) {
		if name := field.Tag.Get("yaml"); name != "" && name != "-" && !field.Anonymous {
			keys = append(keys, key{field, name, field.Tag.Get("required") != ""})
		}
	}

	knownKeys.Store(t, keys)
	return keys
}
