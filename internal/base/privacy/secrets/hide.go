package secrets

import (
	"regexp"
	"slices"
	"strings"
	"sync"
)

// Hide masks the credentials in a text that people read for its diagnosis. [MaskCredentials] masks whatever may be a secret,
// whereas Hide keeps the reason of an error, and the identifiers that grant no access:
//
//	Post "https://bob:hunter2@n2/raft": EOF       Post "https://***@n2/raft": EOF
//	failed to renew token: permission denied      unchanged
//
// The text may have been cut short. One without a hint of a credential costs no regular expression.
func Hide(text string) string {
	// Colours would separate the names from their values.
	plain := text
	if strings.Contains(text, "\x1b") || strings.Contains(text, `\u001`) {
		plain = colour.ReplaceAllString(text, "")
	}

	hasURL := strings.Contains(plain, "://") || strings.Contains(plain, `\/`)
	isSuspect := hasHint(plain) || mayHaveBareSecret(plain)
	if !hasURL && !isSuspect {
		return text
	}

	hidden := plain
	for _, f := range slices.Concat(credentialFinders(), cutFinders()) {
		if !f.isIdentifier && (isSuspect || f.isInURL) {
			hidden = f.hide(hidden)
		}
	}

	if hidden == plain {
		return text
	}
	return hidden
}

// hints has a part of each match of a rule, in lower case, apart from the rules for URLs.
var hints = []string{"pass", "pwd", "secret", "token", "credential", "auth", "cookie", "encrypt", "key",
	"sig=", `sig"`, `sig\`, "signature", "@tcp(", "@unix(", "bearer", "basic",
	"-u ", "-u=", "fu ", "su ", "ku ", "lu ", "iu ", "vu ", "-user", " -a ", " -p",
	"xox", "xapp-", "glpat-", "github_pat_", "aiza", "ya29.", "npm_",
	"sk-", "k_live_", "asia", "akia", "slack", "hvs.", "hvb.", "hvr.", "swm", "ghp_", "gho_", "ghu_", "ghs_", "ghr_", "eyj", "k10", "=="}

// hintsByStart has the hints by their first two bytes, so that one pass over a text finds any of them.
var hintsByStart = sync.OnceValue(func() *[128][128][]string {
	table := new([128][128][]string)
	for _, hint := range hints {
		table[hint[0]][hint[1]] = append(table[hint[0]][hint[1]], hint)
	}
	return table
})

func hasHint(text string) bool {
	lower, table := strings.ToLower(text), hintsByStart()
	for i := 1; i < len(lower); i++ {
		for _, hint := range table[lower[i-1]%128][lower[i]%128] {
			if strings.HasPrefix(lower[i-1:], hint) {
				return true
			}
		}
	}
	return false
}

// mayHaveBareSecret reports whether text has a run of base64 that can be a secret without a hint: a line of a private key, a token
// of Vault after its "s.", or a seed of NATS. A long word among others, such as AppendEntriesReply, is none.
func mayHaveBareSecret(text string) bool {
	const (
		shortestLine = 17 // the last one of a key; one more than a member ID
		vaultToken   = 24
		natsSeed     = 58
	)

	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		run := 0
		for i, c := range []byte(line) {
			isLetter := 'a' <= c|0x20 && c|0x20 <= 'z'
			isDigit, isSign := '0' <= c && c <= '9', c == '+' || c == '/' || c == '='
			if isLetter || isDigit || isSign {
				run++
			} else {
				run = 0
			}

			if run == natsSeed || run == vaultToken && strings.HasSuffix(line[:i+1-run], "s.") {
				return true
			}
		}

		if run == len(line) && run >= shortestLine {
			return true
		}
	}
	return false
}

// maskedWord matches a secret that [HideInCommand] has masked, with the operator that follows it.
var maskedWord = regexp.MustCompile(`^\*\*\*'?[;&|<>)]`)

var colour = regexp.MustCompile(`(?:\x1b|\\u001[bB])\[[\d;]*m`)

// cutFinders find the credentials whose end, by which the rules know them, was cut off.
var cutFinders = compileOnce(func() []rule {
	const ellipsis = `…|\.\.\.`
	return []rule{
		// A port begins with a digit, and is followed by punctuation.
		{before: `://`, secret: `[A-Za-z0-9_.%-]*:([0-9]+[A-Za-z]|[0-9]{6}|[^0-9/@"\\[:space:].…<{$])[^/@"\\[:space:]…]*`,
			after: ellipsis + `|$`, isInURL: true},
		{before: `^|[^A-Za-z0-9_.-]`, secret: `(eyJ|hv[sbr]\.|gh[pousr]_|github_pat_|glpat-|xox[a-z]-|` +
			`[rs]k_live_|sk-|npm_|AIza|ya29\.|A[KS]IA|K10)` +
			`[A-Za-z0-9_.-]+`, after: ellipsis},
	}
})

// hide masks the matches that are no ordinary text.
func (f finder) hide(text string) string {
	find, group := f.compiled()
	var out strings.Builder
	written := 0
	for at := 0; ; {
		m := find.FindStringSubmatchIndex(text[at:])
		if m == nil {
			return out.String() + text[written:]
		}

		from, to := at+m[2*group], at+m[2*group+1]
		at = to
		if !strings.HasPrefix(text[to:], `"`) { // the punctuation of the sentence stays, and so does a closing quote
			to = from + len(strings.TrimRight(text[from:to], ":.…'"))
		}

		found := match{before: text[max(from-context, 0):from], value: text[from:to], after: text[to:min(to+context, len(text))]}
		switch {
		case (found.isNextField() || found.isInPath()) && m[2*group] > 0: // the search goes on there, since a secret may follow
			at = from
		case maskedWord.MatchString(found.value): // and here in the next command
			at = from + len(Mask)
		case !found.isOrdinary():
			out.WriteString(text[written:from] + Mask)
			written = to
		}
	}
}
