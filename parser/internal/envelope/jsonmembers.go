package envelope

import (
	"strings"
	"unsafe"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// A Member of a JSON object. Key and value are part of the line.
type Member struct {
	Key   string
	Value gjson.Result
}

// membersOf is ParseMembers, without a second pass over the line's own object.
func (p *Reader) membersOf(s []byte) ([]Member, bool) {
	if len(p.Walked) == len(s) && unsafe.SliceData(p.Walked) == unsafe.SliceData(s) {
		return p.members, true
	}
	return p.ParseMembers(s)
}

// ParseMembers returns the members of the JSON object s, valid until the next call. It allocates only for values with
// escapes. It reports false if s is not an object or has unusual syntax, such as escapes in a key; the caller then falls
// back to gjson. Numbers are left unparsed; see WithNumber.
func (p *Reader) ParseMembers(s []byte) ([]Member, bool) {
	p.Walked = nil
	members, ok := appendMembers(p.members[:0], s)
	p.members = members
	return members, ok
}

func appendMembers(members []Member, s []byte) ([]Member, bool) {
	i := scan.SkipBlanks(s, 0)
	if i == len(s) || s[i] != '{' {
		return members, false
	}

	i = scan.SkipBlanks(s, i+1)
	for {
		if i >= len(s) || s[i] != '"' {
			return members, false
		}

		start := i + 1
		i = scan.PlainEnd(s, start)
		for i < len(s) && s[i] >= 0x80 {
			i = scan.PlainEnd(s, i+1)
		}

		if i >= len(s) || s[i] != '"' {
			return members, false
		}

		key := unsafe.String(unsafe.SliceData(s[start:]), i-start)
		i = scan.SkipBlanks(s, i+1)
		if i >= len(s) || s[i] != ':' {
			return members, false
		}

		i = scan.SkipBlanks(s, i+1)
		from := i
		i = scan.SkipValue(s, i, 0)
		if i < 0 {
			return members, false
		}

		v := gjson.Result{Raw: unsafe.String(unsafe.SliceData(s[from:]), i-from)}
		switch s[from] {
		case '"':
			if strings.IndexByte(v.Raw, '\\') >= 0 {
				v = gjson.Parse(v.Raw)
			} else {
				v.Type, v.Str = gjson.String, v.Raw[1:len(v.Raw)-1]
			}
		case '{', '[':
			v.Type = gjson.JSON
		case 't':
			v.Type = gjson.True
		case 'f':
			v.Type = gjson.False
		case 'n':
			v.Type = gjson.Null
		default:
			v.Type = gjson.Number
		}

		members = append(members, Member{key, v})
		i = scan.SkipBlanks(s, i)
		if i >= len(s) {
			return members, false
		}

		switch s[i] {
		case '}':
			return members, scan.SkipBlanks(s, i+1) == len(s)
		case ',':
			i = scan.SkipBlanks(s, i+1)
		default:
			return members, false
		}
	}
}
