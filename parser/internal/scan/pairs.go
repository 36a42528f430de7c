package scan

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// CutPair takes the next key=value of s. A key is the word before the =; a
// value ends at a comma or a space outside of brackets and quotes. A remark
// after an arrow ends the list.
func CutPair(s []byte) (key, val, rest []byte) {
	// Fast path for the usual ", word=word".
	i := 0
	for i < len(s) && IsPairSeparator(s[i]) {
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
		if v == len(s) || v > k+1 && IsPairSeparator(s[v]) {
			return s[i:k], s[k+1 : v], s[v:]
		}
	}
	return cutAnyPair(s)
}

// IsPairSeparator reports whether c separates key=value pairs.
func IsPairSeparator(c byte) bool { return c == ',' || c == ' ' }

// precedesKey marks the bytes after which a key starts.
var precedesKey = ascii.NewSet(" ,\t\"([{")

// cutAnyPair is CutPair for all other spellings.
func cutAnyPair(s []byte) (key, val, rest []byte) {
	for {
		eq := bytes.IndexByte(s, '=')
		if eq < 0 {
			return nil, nil, nil
		}

		k := eq
		for k > 0 && (!precedesKey[s[k-1]] || ascii.HasPrefix(s[k-1:], "()")) { // data.len() is one key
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
			if c > ',' && c < '[' || ascii.IsLower(c) {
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
			case c == ',' || c == '"' || ascii.IsBlank(c):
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

// hasArrow reports whether s contains an arrow, which starts a remark that was added to the log.
func hasArrow(s []byte) bool {
	if len(s) < 3 {
		return false
	}

	for i, c := range s {
		switch c {
		case 0xe2:
			if ascii.HasAnyPrefix(s[i:], "→", "←", "⇐", "⟵") {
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

// BareValue strips Some(...) and quotes from a value.
func BareValue(v []byte) []byte {
	for len(v) > 1 {
		switch {
		case ascii.HasPrefix(v, "Some(") && v[len(v)-1] == ')':
			v = v[5 : len(v)-1]
		case ascii.IsQuote(v[0]) && v[len(v)-1] == v[0]:
			v = v[1 : len(v)-1]
		case ascii.HasPrefix(v, `\"`) && ascii.HasSuffix(v, `\"`) && len(v) >= 4:
			v = v[2 : len(v)-2]
		default:
			return v
		}
	}
	return v
}

// IsPlaceholder reports whether v carries no value: it is a null, a placeholder, or an ellipsis in a shortened log.
func IsPlaceholder(v []byte) bool {
	switch string(v) {
	case "", "...", "…", "None", "nil", "null", "<nil>", "?", "-", "_", "N", "{}", "N/A":
		return true
	}
	return v[0] == '.' || v[0] == '{' || v[0] == '<'
}
