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

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/intake"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// Tools that save events again spell their values in other ways: "5" and 5.0 for 5,
// "true" for true, other separators in dates, keys and names in capitals. readRespelledEvent reads such an event.
// It is asked only about lines that decodeEvent refuses.
func (p *Reader) readRespelledEvent(s []byte, e *raftdiag.Event) bool {
	if !gjson.ValidBytes(s) {
		if s = scan.RepairObject(s); s == nil || !gjson.ValidBytes(s) {
			return false // cut: half a number would be another fact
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

// eventKeys are the keys of events by their letters.
var eventKeys = func() map[string]string {
	keys := map[string]string{}
	for key := range meanings {
		keys[plainKey(key)] = key
	}
	return keys
}()

// plainKey is a key in small letters, without the separators between its words.
func plainKey(key string) string {
	return strings.ToLower(keySigns.Replace(key))
}

var keySigns = strings.NewReplacer("_", "", "-", "", " ", "", "\u00a0", "", "\ufeff", "")

// wordsOf are the names that events use for message types, roles, states and entry
// types, by their small letters.
var wordsOf = func() map[form]map[string]string {
	all := map[form]map[string]string{asType: {}, asRole: {}, asState: {}, asEntryType: {}}
	for i := range 256 {
		all[asType][strings.ToLower(raftdiag.MessageType(i).String())] = raftdiag.MessageType(i).String()
	}
	for i := range 16 {
		all[asRole][strings.ToLower(raftdiag.Role(i).String())] = raftdiag.Role(i).String()
		all[asState][strings.ToLower(raftdiag.ProgressState(i).String())] = raftdiag.ProgressState(i).String()
		all[asEntryType][strings.ToLower(raftdiag.EntryType(i).String())] = raftdiag.EntryType(i).String()
	}
	all[asOldRole] = all[asRole]
	return all
}()

// plainValue spells a value as events do. ok is false if it cannot be told what the
// value was.
func (p *Reader) plainValue(key string, v *gjson.Result) (value json.RawMessage, ok bool) {
	raw := json.RawMessage(v.Raw)
	text := intake.PlainText(v.Str)
	if v.Type != gjson.String {
		text = v.Raw // with the digits that it has
		if strings.Contains(text, ".") && !strings.ContainsAny(text, "eE") {
			text = strings.TrimRight(text, "0") + "0" // no thousands: a number has none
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
	case asLine, asCounter: // of a logger, it is anything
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
		if !ok || f.Guess != stamp.Exact || f.From != 0 || f.To != len(text) {
			return nil, false
		}
		return json.RawMessage(strconv.Quote(f.Time.String())), true
	case asConfig, asSite, asTracer:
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

// wholeNumber is the number that 5, 5.0, 5E+00, 1,234,567 and -5 say. Where digits may be
// missing, as in 1.23457E+06, or where a character may separate thousands or a fraction, as in
// 5.000, it is none.
func wholeNumber(s string) (string, bool) {
	digits := strings.TrimPrefix(s, "-")
	sign := s[:len(s)-len(digits)]
	if mantissa, power, ok := strings.Cut(strings.ToLower(digits), "e"); ok {
		if digits, ok = writtenOut(mantissa, power); !ok {
			return "", false
		}
	} else if len(digits) > 4 && (strings.HasSuffix(digits, ".000") || strings.HasSuffix(digits, ",000")) &&
		strings.Count(digits, digits[len(digits)-4:len(digits)-3]) == 1 {
		return "", false
	} else if plain, ok := withoutGroups(digits); ok {
		digits = plain
	}
	whole, part, fraction := strings.Cut(digits, ".")
	n, err := strconv.ParseUint(whole, 10, 64)
	if err != nil || strings.Trim(part, "0") != "" || fraction && (part == "" || n > 1<<53) || n > math.MaxInt64 && sign != "" {
		return "", false
	}
	return sign + strconv.FormatUint(n, 10), true
}

// writtenOut writes a number with an exponent out. A spreadsheet rounds those that are
// long, so that the mantissa has to hold all digits, or one that is not rounded.
func writtenOut(mantissa, power string) (string, bool) {
	by, err := strconv.Atoi(power)
	whole, part, _ := strings.Cut(mantissa, ".")
	if err != nil || by < 0 || by > 10 || by > len(part) && strings.Trim(part, "0") != "" || len(part) > 0 && by > len(part) {
		return "", false
	}
	for len(part) < by {
		part += "0"
	}
	return whole + part[:by] + "." + part[by:] + "0", true
}

// withoutGroups is a number whose thousands are separated by commas, points, blanks or
// apostrophes, without these.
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

// decodeOdd is decodeEvent for such objects. Other programs have a kind too: an
// event names its node, its group or its line, and what Raft did. One whose kind is not
// known has to have all that events have.
func (p *Reader) decodeOdd(s []byte, e *raftdiag.Event) (bool, error) {
	kind, facts, seen := "", false, map[string]bool{}
	gjson.ParseBytes(s).ForEach(func(k, v gjson.Result) bool {
		key := eventKeys[plainKey(k.Str)]
		seen[key] = true
		switch key {
		case "kind":
			kind = strings.ToLower(intake.PlainText(v.Str))
		case "node", "line":
			value, ok := p.plainValue(key, &v)
			seen[key] = ok && string(value) != "null"
		}
		facts = facts || key != "" && meanings[key].bit&seenAlways == 0
		return true
	})
	if !facts || !seen["node"] || !seen["group"] && !seen["line"] {
		return false, nil
	}
	if _, ok := raftdiag.KindByName(kind); !ok {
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
