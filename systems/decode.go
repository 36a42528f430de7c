package systems

import (
	"encoding"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode"

	"go.yaml.in/yaml/v4"
)

// A Position is a line of a file. Decode fills in a field of this type with the line
// at which its struct begins.
type Position struct {
	File string
	Line int
	node *yaml.Node // the mapping that begins there
}

// Of returns the position of a key of the struct that begins at p, or p if the file does not give that key.
func (p Position) Of(key string) Position {
	if n := p.find(key); n != nil {
		return Position{File: p.File, Line: n.Line}
	}
	return p
}

// Has reports whether the file gives a key of the struct that begins at p.
func (p Position) Has(key string) bool { return p.find(key) != nil }

func (p Position) find(key string) *yaml.Node {
	for i := 0; p.node != nil && i < len(p.node.Content); i += 2 {
		if p.node.Content[i].Value == key {
			return p.node.Content[i]
		}
	}
	return nil
}

func (p Position) String() string { return p.File + ":" + strconv.Itoa(p.Line) }

// WithColumn returns FILE:LINE:COLUMN. A mapping has a whole rule on one line, so its errors need the column.
func (p Position) WithColumn() string {
	if p.node == nil {
		return p.String()
	}
	return p.String() + ":" + strconv.Itoa(p.node.Column)
}

// Errorf returns an error that begins with the position.
func (p Position) Errorf(format string, args ...any) error {
	return fmt.Errorf("%s: %w", p, fmt.Errorf(format, args...))
}

// Pairs are the entries of a mapping whose order matters.
type Pairs[V any] []Pair[V]

// A Pair is one entry of Pairs.
type Pair[V any] struct {
	At    Position
	Key   string
	Value V
}

func (Pairs[V]) isPairs() {}

// Unread is the type of a key whose value may be anything, and is not read.
type Unread struct{}

// ErrEmpty is the error of a file that has no YAML in it.
var ErrEmpty = errors.New("the file is empty")

// Decode reads YAML into a value, strictly. The error names every mistake with the
// file, the line and what is expected there.
//
// A struct has the keys that its fields' tags name: `yaml:"key"`, `yaml:"key,required"`, or
// `yaml:",inline"` for the keys of another struct. Errors call it by the name of its type.
// A value may be a string, an int, a bool, a time.Duration, an encoding.TextUnmarshaler,
// a list, a map or Pairs. A single scalar or Pairs is accepted as a list of one. If a value has a method
// Validate() error, it is called once the value has been read without a mistake.
func Decode(file string, content []byte, into any) error {
	content, err := plainYAML(file, content)
	if err != nil {
		return err
	}

	var doc yaml.Node
	if err := yaml.Unmarshal(content, &doc); err != nil {
		return yamlError(file, content, err)
	}
	if len(doc.Content) == 0 {
		return Position{File: file, Line: 1}.Errorf("%w", ErrEmpty)
	}

	d := &decoder{file: file, budget: 16*len(content) + 1<<16}
	d.decode(doc.Content[0], reflect.ValueOf(into).Elem())
	return errors.Join(d.problems...)
}

// A decoder is a file being read, with the mistakes found so far.
type decoder struct {
	file     string
	problems []error
	budget   int // values that may still be read; aliases can repeat a value without end

	hasColumns bool // its errors have them
}

func (d *decoder) at(n *yaml.Node) Position { return Position{d.file, n.Line, n} }

func (d *decoder) report(n *yaml.Node, format string, args ...any) {
	where := d.at(n).String()
	if d.hasColumns {
		where = d.at(n).WithColumn()
	}
	d.problems = append(d.problems, fmt.Errorf("%s: %w", where, fmt.Errorf(format, args...)))
}

func (d *decoder) decode(n *yaml.Node, v reflect.Value) {
	d.budget--
	if d.budget <= 0 {
		if d.budget == 0 {
			d.report(n, "aliases repeat too much of the file")
		}
		return
	}

	if n.Kind == yaml.AliasNode {
		n = n.Alias
	}
	if v.Kind() == reflect.Pointer {
		v.Set(reflect.New(v.Type().Elem()))
		v = v.Elem()
	}

	if v.Type() == reflect.TypeFor[Mapping]() {
		d.hasColumns = true
		defer func() { d.hasColumns = false }()
	}

	before := len(d.problems)
	switch {
	case v.Type() == reflect.TypeFor[Unread]():
	case isScalar(v.Type()):
		d.decodeScalar(n, v)
	case v.Kind() == reflect.Map || isPairs(v.Type()):
		d.decodeMapping(n, v)
	case v.Kind() == reflect.Slice:
		d.decodeList(n, v)
	default:
		d.decodeStruct(n, v)
	}

	if value, ok := v.Addr().Interface().(interface{ Validate() error }); ok && len(d.problems) == before && d.budget > 0 {
		if err := value.Validate(); err != nil {
			d.report(n, "%w", err)
		}
	}
}

func isScalar(t reflect.Type) bool {
	k := t.Kind()
	isComposite := k == reflect.Struct || k == reflect.Slice || k == reflect.Map
	return !isComposite || reflect.PointerTo(t).Implements(reflect.TypeFor[encoding.TextUnmarshaler]())
}

func isPairs(t reflect.Type) bool { return t.Implements(reflect.TypeFor[interface{ isPairs() }]()) }

func (d *decoder) decodeScalar(n *yaml.Node, v reflect.Value) {
	if n.Kind != yaml.ScalarNode {
		d.report(n, "expected a string (hint: quote a string that starts with { or [)")
		return
	}

	var err error
	switch to := v.Addr().Interface().(type) {
	case *Text:
		*to = Text{d.at(n), n.Value}
	case encoding.TextUnmarshaler:
		err = to.UnmarshalText([]byte(n.Value))
	case *time.Duration:
		if *to, err = time.ParseDuration(n.Value); err != nil || *to < 0 {
			err = fmt.Errorf("invalid duration %q (hint: 150ms, 5s)", n.Value)
		}
	case *bool:
		if *to, err = strconv.ParseBool(n.Value); err != nil {
			err = fmt.Errorf("%q is neither true nor false", n.Value)
		}
	case *int:
		if *to, err = strconv.Atoi(n.Value); err != nil {
			err = fmt.Errorf("%q is not an integer", n.Value)
		}
	default:
		v.SetString(n.Value)
	}

	if err != nil {
		d.report(n, "%w", err)
	}
}

func (d *decoder) decodeList(n *yaml.Node, v reflect.Value) {
	items, elem := n.Content, v.Type().Elem()
	if n.ShortTag() == "!!null" && elem == reflect.TypeFor[MappingRule]() { // a draft whose rules are all commented out
		return
	}

	isSingleScalar := n.Kind == yaml.ScalarNode && n.ShortTag() != "!!null" && isScalar(elem)
	if n.Kind == yaml.MappingNode && elem == reflect.TypeFor[Text]() { // an unquoted pattern that starts with a hole
		isSingleScalar = true
	}
	if isSingleScalar || n.Kind == yaml.MappingNode && isPairs(elem) {
		items = []*yaml.Node{n}
	} else if n.Kind != yaml.SequenceNode {
		d.report(n, "expected a list, with - before each item")
		return
	}

	v.Set(reflect.MakeSlice(v.Type(), len(items), len(items)))
	for i, item := range items {
		d.decode(item, v.Index(i))
	}
}

func (d *decoder) decodeMapping(n *yaml.Node, v reflect.Value) {
	if n.ShortTag() == "!!null" && v.Kind() != reflect.Struct { // a table whose entries are all comments
		return
	}
	if n.Kind != yaml.MappingNode {
		d.report(n, "expected a mapping (key: value)")
		return
	}
	if v.Kind() == reflect.Map {
		v.Set(reflect.MakeMap(v.Type()))
	}

	for i := 0; i+1 < len(n.Content); i += 2 {
		item := reflect.New(v.Type().Elem()).Elem()
		if v.Kind() == reflect.Map {
			key := reflect.New(v.Type().Key()).Elem()
			d.decode(n.Content[i], key)
			d.decode(n.Content[i+1], item)
			v.SetMapIndex(key, item)
			continue
		}
		item.FieldByName("At").Set(reflect.ValueOf(d.at(n.Content[i])))
		d.decode(n.Content[i], item.FieldByName("Key"))
		d.decode(n.Content[i+1], item.FieldByName("Value"))
		v.Set(reflect.Append(v, item))
	}
}

func (d *decoder) decodeStruct(n *yaml.Node, v reflect.Value) {
	keys := keysOf(v.Type())
	if n.Kind != yaml.MappingNode {
		d.report(n, "%s must be a mapping (valid keys: %s)", nounOf(v.Type()), listKeys(keys))
		return
	}
	if at := v.FieldByName("At"); at.IsValid() && at.Type() == reflect.TypeFor[Position]() {
		at.Set(reflect.ValueOf(d.at(n)))
	}

	seen := make([]bool, len(keys))
	for i := 0; i+1 < len(n.Content); i += 2 {
		name := n.Content[i]
		switch k := slices.IndexFunc(keys, func(k key) bool { return k.name == name.Value }); {
		case k < 0:
			d.report(name, "%s has no key %q (valid keys: %s)", nounOf(v.Type()), name.Value, listKeys(keys))
		case seen[k]:
			d.report(name, "duplicate key %q", name.Value)
		default:
			seen[k] = true
			v.FieldByIndex(keys[k].Index).SetZero()
			d.decode(n.Content[i+1], v.FieldByIndex(keys[k].Index))
		}
	}

	for i, k := range keys {
		field := v.FieldByIndex(k.Index)
		isMissing := !seen[i] || field.Kind() == reflect.String && field.Len() == 0
		if k.isRequired && isMissing {
			_, noun, _ := strings.Cut(nounOf(v.Type()), " ")
			d.report(n, "the %s has no %s", noun, k.name)
		}
	}
}

// A key is a field of a struct that a file may set.
type key struct {
	reflect.StructField
	name       string
	isRequired bool
}

// knownKeys caches the results of keysOf by type.
var knownKeys sync.Map

func keysOf(t reflect.Type) (keys []key) {
	if known, ok := knownKeys.Load(t); ok {
		return known.([]key)
	}

	for i := range t.NumField() {
		field := t.Field(i)
		switch name, option, _ := strings.Cut(field.Tag.Get("yaml"), ","); {
		case option == "inline":
			for _, k := range keysOf(field.Type) {
				k.Index = append([]int{i}, k.Index...)
				keys = append(keys, k)
			}
		case name != "":
			keys = append(keys, key{field, name, option == "required"})
		}
	}

	knownKeys.Store(t, keys)
	return keys
}

func listKeys(keys []key) string {
	names := make([]string, len(keys))
	for i, k := range keys {
		names[i] = k.name
	}
	slices.Sort(names)
	return strings.Join(names, ", ")
}

// nounOf turns the name of a type into words: EnvelopeSample is "an envelope sample".
func nounOf(t reflect.Type) string {
	var noun []rune
	for i, c := range t.Name() {
		if unicode.IsUpper(c) && i > 0 {
			noun = append(noun, ' ')
		}
		noun = append(noun, unicode.ToLower(c))
	}

	switch {
	case len(noun) == 0:
		return "an entry"
	case strings.ContainsRune("aeiou", noun[0]):
		return "an " + string(noun)
	}
	return "a " + string(noun)
}
