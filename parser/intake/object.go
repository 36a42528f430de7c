package intake

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/tidwall/gjson"
)

// A field is a member of a JSON object.
type field struct {
	key   string
	value gjson.Result
}

// An object is the fields of a JSON object, in order.
type object []field

func objectOf(v gjson.Result) (o object) {
	for key, value := range v.ForEach {
		o = append(o, field{key.Str, value})
	}
	return o
}

// objectAt returns the object that has the cells with the given parent. A dot may also be part of a key.
func objectAt(v gjson.Result, parent string) gjson.Result {
	if parent == "" {
		return v
	}

	for _, f := range objectOf(v) {
		rest, ok := strings.CutPrefix(parent+".", f.key+".")
		if ok && f.value.IsObject() {
			return objectAt(f.value, strings.TrimSuffix(rest, "."))
		}
	}
	return gjson.Result{}
}

func (o object) keys() (keys []string) {
	for _, f := range o {
		keys = append(keys, f.key)
	}
	return keys
}

func (o object) json() string {
	text := []byte{'{'}
	for i, f := range o {
		if i > 0 {
			text = append(text, ',')
		}
		text = append(append(text, quoteJSON(f.key)...), ':')
		if f.value.Type == gjson.JSON {
			text = append(text, gjson.Get(f.value.Raw, "@ugly").Raw...)
		} else {
			text = append(text, f.value.Raw...)
		}
	}
	return string(append(text, '}'))
}

func stringField(key, value string) field {
	return field{key, gjson.Result{Type: gjson.String, Str: value, Raw: string(quoteJSON(value))}}
}

// maxNesting limits the objects that dotted names are turned into.
const maxNesting = 6

// nestCells returns the object that was flattened to the columns of a table, whose names have dots between the keys.
func nestCells(cells []cell, depth int) (o object) {
	var parents []string
	below := map[string][]cell{}
	for _, c := range cells {
		name := strings.TrimSpace(c.name)
		if name == "" || c.isEmpty() || strings.HasSuffix(name, ".keyword") { // Elasticsearch's second copy of a text
			continue
		}

		parent, rest, isNested := strings.Cut(name, ".")
		if !isNested || depth == maxNesting {
			o = append(o, typedField(name, c.value))
			continue
		}
		if below[parent] == nil {
			parents = append(parents, parent)
		}
		below[parent] = append(below[parent], cell{name: rest, value: c.value})
	}

	for _, parent := range parents {
		if !slices.Contains(o.keys(), parent) { // otherwise they come from a cell of JSON, which is there already
			o = append(o, field{parent, gjson.Parse(nestCells(below[parent], depth+1).json())})
		}
	}
	return o
}

var (
	plainNumber = regexp.MustCompile(`^-?(?:0|[1-9]\d*)(?:\.\d+)?$`)
	// scientificNumber needs the sign, without which it could be a hexadecimal ID. A spreadsheet rounds from 1E+11 on.
	scientificNumber = regexp.MustCompile(`^\d(?:\.\d+)?[Ee]\+(?:0?\d|10)$`)
)

// typedField restores the type that a value has lost in a table. Spreadsheets write Booleans in upper case.
func typedField(key, value string) field {
	text := strings.TrimSpace(value)
	switch {
	case strings.EqualFold(text, "true"), strings.EqualFold(text, "false"):
		return field{key, gjson.Parse(strings.ToLower(text))}
	case plainNumber.MatchString(text), isOneOf(text[0], "[{") && gjson.Valid(text):
		return field{key, gjson.Parse(text)}
	case scientificNumber.MatchString(text):
		return field{key, gjson.Parse(strconv.FormatFloat(gjson.Parse(text).Num, 'f', -1, 64))}
	}
	return stringField(key, value)
}
