package events

import (
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
)

// maxTicks separates tick counts from Unix times: in seconds it is September 2001.
const maxTicks = 1e9

// readSimulated reads an event whose node IDs are names, or whose time is a number:
//
//	{"time":120,"node":"n1","kind":"sent","type":"MsgVote","from":"n1","to":"n2","term":1}
//
// A name becomes its hash, and a tick a millisecond since 1970.
func (p *Reader) readSimulated(s []byte, e *model.Event) bool {
	if !gjson.ValidBytes(s) {
		return false
	}

	object := gjson.ParseBytes(s)
	node, at := object.Get("node"), object.Get("time")
	hasNumericTime := at.Type == gjson.Number && at.Num >= 0
	if !isName(node) && !hasNumericTime {
		return false
	}

	h := nameHasher{line: []byte{'{'}}
	object.ForEach(func(k, v gjson.Result) bool {
		h.line = append(append(h.line, k.Raw...), ':')
		switch how := meanings[k.Str].how; {
		case how == asTime && hasNumericTime:
			h.line = append(h.line, "null"...)
		case isName(node) && (how == asID || how == asConfig): // beside a numeric node, a name is a mistake
			h.add(v, 2) // a configuration is an object of lists
		default:
			h.line = append(h.line, v.Raw...)
		}
		h.line = append(h.line, ',')
		return true
	})

	h.close('}')
	if ok, _ := p.decodeEvent(h.line, e); !ok && !p.readRespelledEvent(h.line, e) {
		return false
	}
	if len(h.names) > 0 {
		e.Trace.Names = new(h.names)
	}

	if hasNumericTime {
		e.Time = p.envelopes.JSONStamp(&at)
		if at.Num < maxTicks {
			e.Time = max(model.Stamp(at.Num*float64(time.Millisecond)), 1)
		}
	}
	return true
}

// isName reports whether an ID is a name or an address, and not a number in some notation.
func isName(id gjson.Result) bool {
	_, err := strconv.ParseFloat(id.Str, 64)
	isAddress := strings.Contains(id.Str, ":") || strings.Count(id.Str, ".") == 3
	return err != nil && (isAddress || strings.ContainsFunc(id.Str, unicode.IsLetter))
}

// A nameHasher copies JSON values with hashes in the place of names.
type nameHasher struct {
	line  []byte
	names []string
}

func (h *nameHasher) add(v gjson.Result, depth int) {
	switch {
	case v.Type == gjson.JSON && depth > 0:
		h.line = append(h.line, v.Raw[0])
		v.ForEach(func(k, item gjson.Result) bool {
			if v.IsObject() {
				h.line = append(append(h.line, k.Raw...), ':')
			}
			h.add(item, depth-1)
			h.line = append(h.line, ',')
			return true
		})
		h.close(v.Raw[len(v.Raw)-1])
	case v.Raw == `""`: // no vote, or no leader
		h.line = append(h.line, '0')
	case isName(v):
		h.line = append(h.line, model.HashName(v.Str).String()...)
		if !slices.Contains(h.names, v.Str) {
			h.names = append(h.names, strings.Clone(v.Str))
		}
	default:
		h.line = append(h.line, v.Raw...)
	}
}

func (h *nameHasher) close(bracket byte) {
	if last := len(h.line) - 1; h.line[last] == ',' {
		h.line = h.line[:last]
	}
	h.line = append(h.line, bracket)
}

// findNode returns the node of an event that has an invalid field, or 0. Its log then lacks a line.
func findNode(s []byte) model.NodeID {
	node := gjson.GetBytes(s, "node")
	switch {
	case !gjson.ValidBytes(s):
		return 0
	case isName(node):
		return model.HashName(node.Str)
	case node.String() == "0":
		return model.NodeZero
	}
	return model.NodeID(node.Uint())
}
