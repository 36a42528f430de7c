package redact

import (
	"regexp"
	"slices"
	"strings"
)

// shellSyntax matches what gives a command its structure: an expansion, an escape, a quote, an operator or a wildcard. It ignores
// quoting, since a quoted word may be a command itself, as after sh -c.
var shellSyntax = regexp.MustCompile("\\$\\{?[#!]?(?:\\w+|[@*?$-])?|\\\\(?:[0-7]{3}|(?s:.))|" +
	"[0-9]?[<>]+&?[0-9]?\\b|[\\n`'\";&|<>(){}\\[\\]*?~#]")

// rewriteShell applies change to the text between the syntax of a command, so that the result is the same command with other names.
// It returns "" if a name has brought syntax of its own, since no command is better than a wrong one.
func rewriteShell(command string, change func(string) string) string {
	var b strings.Builder
	at := 0
	for _, token := range shellSyntax.FindAllStringIndex(command, -1) {
		b.WriteString(change(command[at:token[0]]) + command[token[0]:token[1]])
		at = token[1]
	}

	rewritten := b.String() + change(command[at:])
	if !slices.Equal(listSyntax(rewritten), listSyntax(command)) {
		return ""
	}
	return rewritten
}

// listSyntax leaves out the stars, since a mask has some.
func listSyntax(command string) []string {
	return slices.DeleteFunc(shellSyntax.FindAllString(command, -1), func(token string) bool { return token == "*" })
}

var quotedWord = regexp.MustCompile(`'(?:[^']|'\\'')*'`)

// shellCommand redacts a command. A learned name in quotes is replaced first, since it may have any character.
func (r *Redactor) shellCommand(command string, change func(string) string) string {
	r.buildIndex()

	var b strings.Builder
	at := 0
	for _, word := range quotedWord.FindAllStringIndex(command, -1) {
		name := strings.ReplaceAll(command[word[0]+1:word[1]-1], `'\''`, `'`)
		if r.exact[name] != "" && shellSyntax.MatchString(name) {
			b.WriteString(command[at:word[0]] + "'" + r.name("file", name) + "'")
			at = word[1]
		}
	}
	return rewriteShell(b.String()+command[at:], change)
}
