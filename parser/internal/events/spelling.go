package events

import (
	"bytes"
	"encoding/json"
	"errors"
	"math"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/tidwall/gjson"
	"golang.org/x/text/width"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// readRespelledEvent reads an event that another tool has re-exported in its own notation: "5" or 5.0 for 5, "true" for
// true, other date separators, upper-case keys and names. It runs only on lines that decodeEvent rejects.
func (p *Reader) readRespelledEvent(s []byte, e *model.Event) bool {
	if !gjson.ValidBytes(s) {
		s = scan.RepairObject(s)
		if s == nil || !gjson.ValidBytes(s) {
			return false // truncated: a partial number would be misread
		}
	}

	fields, ok := map[string]json.RawMessage{}, true
	gjson.ParseBytes(s).ForEach(func(k, v gjson.Result) bool {
		key := eventKeys[plainKey(k.Str)]
		if key == "" {
			return true
		}
		value, known := p.plainValue(key, &v)
		if old, twice := fields[key]; !known || twice && !bytes.Equal(old, value) {
			ok = false
		}
		fields[key] = value
		return ok
	})

	if !ok {
		return false
	}

	line, err := json.Marshal(fields)
	return err == nil && e.UnmarshalJSON(line) == nil
}

// eventKeys maps normalised keys to event keys.
var eventKeys = func() map[string]string {
	keys := map[string]string{}
	for key := range meanings {
		keys[plainKey(key)] = key
	}
	return keys
}()

// plainKey normalises a key: lower case, without separators.
func plainKey(key string) string {
	return strings.ToLower(keySeparators.Replace(key))
}

var keySeparators = strings.NewReplacer("_", "", "-", "", " ", "", "\u00a0", "", "\ufeff", "")

// plainText trims white space from s, and converts full-width letters and digits to ASCII.
func plainText(s string) string { return strings.TrimSpace(width.Narrow.String(s)) }

// wordsOf maps the lower-case names of message types, roles, states and entry types to their canonical spelling.
var wordsOf = func() map[form]map[string]string {
	all := map[form]map[string]string{asType: {}, asRole: {}, asState: {}, asEntryType: {}}
	for i := range 256 {
		all[asType][strings.ToLower(model.MessageType(i).String())] = model.MessageType(i).String()
	}
	for i := range 16 {
		all[asRole][strings.ToLower(model.Role(i).String())] = model.Role(i).String()
		all[asState][strings.ToLower(model.ProgressState(i).String())] = model.ProgressState(i).String()
		all[asEntryType][strings.ToLower(model.EntryType(i).String())] = model.EntryType(i).String()
	}
	all[asOldRole] = all[asRole]
	return all
}()

// plainValue converts a value to its canonical JSON form. ok is false if the value is invalid or ambiguous.
func (p *Reader) plainValue(key string, v *gjson.Result) (value json.RawMessage, ok bool) {
	raw := json.RawMessage(v.Raw)
	text := plainText(v.Str)
	if v.Type != gjson.String {
		text = v.Raw // keep the original digits
		if strings.Contains(text, ".") && !strings.ContainsAny(text, "eE") {
			text = strings.TrimRight(text, "0") + "0" // in a JSON number, the point never separates thousands
		}
	}

	if v.Type == gjson.Null {
		return json.RawMessage("null"), true
	}

	switch meanings[key].how {
	case asNumber, asID, asDuration:
		if text == "" { // a cell without a value
			return json.RawMessage("null"), true
		}
		n, ok := wholeNumber(text)
		return json.RawMessage(n), ok
	case asLine, asCounter: // a logger may use the same key for any value
		n, ok := wholeNumber(text)
		if !ok {
			n = "null"
		}
		return json.RawMessage(n), true
	case asFlag:
		switch strings.ToLower(text) {
		case "":
			return json.RawMessage("null"), true
		case "true", "1", "1.0":
			return json.RawMessage("true"), true
		case "false", "0", "0.0":
			return json.RawMessage("false"), true
		}
		return nil, false
	case asKind:
		return json.RawMessage(strconv.Quote(strings.ToLower(text))), v.Type == gjson.String
	case asTime:
		if text == "" {
			return json.RawMessage("null"), true
		}
		if json.Unmarshal(raw, new(time.Time)) == nil { // even if no log has such a year, as under testing/synctest
			return raw, true
		}
		f, ok := p.Clock.Find([]byte(text), 0)
		if !ok || f.From != 0 || f.To != len(text) || f.Guess != stamp.Exact {
			return nil, false
		}
		return json.RawMessage(strconv.Quote(f.Time.String())), true
	case asConfig, asSite, asTracer, asCall:
		if v.Type == gjson.String && gjson.Valid(text) { // an object in a cell
			return json.RawMessage(text), true
		}
	case asType, asRole, asOldRole, asState, asEntryType:
		if text == "" {
			return json.RawMessage("null"), true
		}
		if name := wordsOf[meanings[key].how][strings.ToLower(text)]; name != "" {
			return json.RawMessage(strconv.Quote(name)), true
		}
	}
	return raw, true
}

// wholeNumber normalises an integer written as 5, 5.0, 5E+00, 1,234,567 or -5. It reports false if digits may have been
// rounded away, as in 1.23457E+06, or if the separator is ambiguous, as in 5.000.
func wholeNumber(s string) (string, bool) {
	digits := strings.TrimPrefix(s, "-")
	sign := s[:len(s)-len(digits)]
	if mantissa, power, ok := strings.Cut(strings.ToLower(digits), "e"); ok {
		if digits, ok = expandExponent(mantissa, power); !ok {
			return "", false
		}
	} else if hasAmbiguousSeparator(digits) {
		return "", false
	} else if plain, ok := withoutGroups(digits); ok {
		digits = plain
	}

	whole, part, fraction := strings.Cut(digits, ".")
	n, err := strconv.ParseUint(whole, 10, 64)
	isInteger := err == nil && strings.Trim(part, "0") == ""
	isInexact := fraction && (part == "" || n > 1<<53)
	if !isInteger || isInexact || n > math.MaxInt64 && sign != "" {
		return "", false
	}
	return sign + strconv.FormatUint(n, 10), true
}

// hasAmbiguousSeparator reports whether s is like 5.000 or 5,000, which may mean 5 or 5000.
func hasAmbiguousSeparator(s string) bool {
	endsInZeros := len(s) > 4 && (strings.HasSuffix(s, ".000") || strings.HasSuffix(s, ",000"))
	return endsInZeros && strings.Count(s, s[len(s)-4:len(s)-3]) == 1
}

// expandExponent converts scientific notation to a decimal. Spreadsheets round long numbers, so the mantissa must either
// hold all digits or have no fraction.
func expandExponent(mantissa, power string) (string, bool) {
	by, err := strconv.Atoi(power)
	whole, part, _ := strings.Cut(mantissa, ".")
	isValidPower := err == nil && by >= 0 && by <= 10
	mayBeRounded := part != "" && by > len(part)
	if !isValidPower || mayBeRounded {
		return "", false
	}

	for len(part) < by {
		part += "0"
	}
	return whole + part[:by] + "." + part[by:] + "0", true
}

// withoutGroups removes thousands separators: commas, points, spaces or apostrophes.
func withoutGroups(s string) (string, bool) {
	i := strings.IndexFunc(s, func(r rune) bool { return r < '0' || r > '9' })
	if i < 1 || i > 3 || s[0] == '0' {
		return "", false
	}

	r, size := utf8.DecodeRuneInString(s[i:])
	if !strings.ContainsRune(",. '\u00a0\u202f\u2009\u2019", r) {
		return "", false
	}

	groups := strings.Split(s, s[i:i+size])
	for _, g := range groups[1:] {
		if len(g) != 3 || !ascii.AllDigits(g) {
			return "", false
		}
	}
	return strings.Join(groups, ""), true
}

// mayBeRespelled reports whether an object may be an event whose key or name of the kind
// is spelled in another way.
func mayBeRespelled(s []byte) bool {
	return bytes.Contains(s, []byte(`ind"`)) || bytes.Contains(s, []byte(`IND"`))
}

// decodeRespelled is decodeEvent for such objects. Other programs log a "kind" too, so an event must also have a node, a
// group or line, and a Raft field. An unknown kind is an error only if time, source and line are present as well.
func (p *Reader) decodeRespelled(s []byte, e *model.Event) (bool, error) {
	kind, facts, seen := "", false, map[string]bool{}
	gjson.ParseBytes(s).ForEach(func(k, v gjson.Result) bool {
		key := eventKeys[plainKey(k.Str)]
		seen[key] = true
		switch key {
		case "kind":
			kind = strings.ToLower(plainText(v.Str))
		case "node", "line":
			value, ok := p.plainValue(key, &v)
			seen[key] = ok && string(value) != "null"
		}
		facts = facts || key != "" && meanings[key].bit&seenAlways == 0
		return true
	})

	hasOrigin := seen["node"] && (seen["group"] || seen["line"])
	if !facts || !hasOrigin {
		return false, nil
	}

	if _, ok := model.KindByName(kind); !ok {
		if kind != "" && seen["time"] && seen["source"] && seen["line"] {
			return false, errUnreadEvent
		}
		return false, nil
	}

	if !p.readRespelledEvent(s, e) {
		return false, errUnreadEvent
	}
	return true, nil
}

var errUnreadEvent = errors.New("an event with invalid values")
