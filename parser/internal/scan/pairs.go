package scan

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// CutPair takes the next key=value of s. A key is the word before the =; a
// value ends at a comma or a space outside of brackets and quotes. A remark
// after an arrow ends the list.
func CutPair(s []byte) (key, val, rest []byte) {
	// Nearly all are ", word=word".
	i := 0
	for i < len(s) && (s[i] == ' ' || s[i] == ',') {
		i++
	}
	k := i
	for k < len(s) && ascii.InIdentifier[s[k]] {
		k++
	}
	if k > i && k < len(s) && s[k] == '=' {
		v := k + 1
		for v < len(s) && ascii.InIdentifier[s[v]] {
			v++
		}
		if v == len(s) || v > k+1 && (s[v] == ',' || s[v] == ' ') {
			return s[i:k], s[k+1 : v], s[v:]
		}
	}
	return cutAnyPair(s)
}

// cutAnyPair is CutPair for all other spellings.
func cutAnyPair(s []byte) (key, val, rest []byte) {
	for {
		eq := bytes.IndexByte(s, '=')
		if eq < 0 {
			return nil, nil, nil
		}
		k := eq
		for k > 0 && s[k-1] != ' ' && s[k-1] != ',' && (s[k-1] != '(' || s[k] == ')') && s[k-1] != '{' && s[k-1] != '\t' && s[k-1] != '"' && s[k-1] != '[' {
			k--
		}
		if k > 1 && hasArrow(s[:k]) {
			return nil, nil, nil
		}
		key = s[k:eq]
		i := eq + 1
		depth := 0
		var quote byte
	scan:
		for ; i < len(s); i++ {
			c := s[i]
			if c > ',' && c < '[' || c >= 'a' && c <= 'z' {
				continue
			}
			switch {
			case quote != 0:
				if c == '\\' {
					i++
				} else if c == quote {
					quote = 0
				}
			case c == '"' && i == eq+1:
				quote = c
			case c == '(' || c == '{' || c == '[':
				depth++
			case c == ')' || c == '}' || c == ']':
				if depth == 0 {
					break scan
				}
				depth--
			case c == ',' || c == ' ' || c == '\t' || c == '"':
				if depth == 0 {
					break scan
				}
			}
		}
		i = min(i, len(s))
		if len(key) == 0 {
			s = s[i:]
			continue
		}
		return key, s[eq+1 : i], s[i:]
	}
}

// hasArrow reports whether somebody's arrow is in s.
func hasArrow(s []byte) bool {
	if len(s) < 3 {
		return false
	}
	for i, c := range s {
		switch c {
		case 0xe2:
			if ascii.HasPrefix(s[i:], "→") || ascii.HasPrefix(s[i:], "←") || ascii.HasPrefix(s[i:], "⇐") || ascii.HasPrefix(s[i:], "⟵") {
				return true
			}
		case '<':
			if ascii.HasPrefix(s[i:], "<-") || ascii.HasPrefix(s[i:], "<=") {
				return true
			}
		case '-':
			if ascii.HasPrefix(s[i:], "->") || ascii.HasPrefix(s[i:], "-->") {
				return true
			}
		}
	}
	return false
}

// BareValue takes Some( ) and quotes off a value.
func BareValue(v []byte) []byte {
	for len(v) > 1 {
		switch {
		case ascii.HasPrefix(v, "Some(") && v[len(v)-1] == ')':
			v = v[5 : len(v)-1]
		case (v[0] == '"' || v[0] == '\'' || v[0] == '`') && v[len(v)-1] == v[0]:
			v = v[1 : len(v)-1]
		case ascii.HasPrefix(v, `\"`) && ascii.HasSuffix(v, `\"`) && len(v) >= 4:
			v = v[2 : len(v)-2]
		default:
			return v
		}
	}
	return v
}

// IsPlaceholder reports whether a value stands for nothing: the log was shortened by
// hand, or the value is a placeholder.
func IsPlaceholder(v []byte) bool {
	switch string(v) {
	case "", "...", "…", "None", "nil", "null", "<nil>", "?", "-", "_", "N", "{}", "N/A":
		return true
	}
	return v[0] == '.' || v[0] == '{' || v[0] == '<'
}
