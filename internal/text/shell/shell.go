// Package shell quotes values for the commands that raftdiag prints.
package shell

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// plain are the characters that need no quotes in sh, bash and zsh.
const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./:=,@%+"

// IsPlain reports whether s is one word that means itself in sh, bash and zsh,
// within quotes and outside them. zsh expands a word that begins with "=".
func IsPlain(s string) bool {
	return s != "" && s[0] != '=' && strings.Trim(s, plain) == ""
}

// Quote returns s as one word for sh, bash and zsh.
//
// The result is one line of printable text. A byte that cannot be printed is
// produced by printf, because a renderer that removed it could take a quote with
// it. Line breaks and NUL are lost: command substitution drops them.
func Quote(s string) string {
	if IsPlain(s) {
		return s
	}

	var b strings.Builder
	b.WriteByte('\'')
	for len(s) > 0 {
		r, size := utf8.DecodeRuneInString(s)
		switch {
		case r == '\'':
			b.WriteString(`'\''`)
		case r == utf8.RuneError || !unicode.IsPrint(r):
			b.WriteString(`'"$(printf '`)
			for _, c := range []byte(s[:size]) {
				fmt.Fprintf(&b, `\%03o`, c)
			}
			b.WriteString(`')"'`)
		default:
			b.WriteRune(r)
		}
		s = s[size:]
	}
	return b.String() + "'"
}

// Files returns names of files as arguments of a command: quoted, and written so
// that none is taken for a flag. A single "-" stays: it is the standard input.
func Files(names ...string) string {
	words := make([]string, len(names))
	for i, name := range names {
		if len(name) > 1 && name[0] == '-' {
			name = "./" + name
		}
		words[i] = Quote(name)
	}
	return strings.Join(words, " ")
}
