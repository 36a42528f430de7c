package secrets

import (
	"regexp"
	"slices"
	"strings"
)

// Hide masks the credentials in a text that people read for its diagnosis. [MaskCredentials] masks whatever may be a secret,
// whereas Hide keeps the reason of an error, and the identifiers that grant no access:
//
//	Post "https://bob:hunter2@n2/raft": EOF       Post "https://***@n2/raft": EOF
//	failed to renew token: permission denied      unchanged
//
// The text may have been cut short. One without a hint of a credential costs no regular expression.
func Hide(text string) string {
	lower := strings.ToLower(text)
	hasHint := func(hint string) bool { return strings.Contains(lower, hint) }
	if !slices.ContainsFunc(hints, hasHint) && !mayBeLineOfKey(text) {
		return text
	}

	// Colours would separate the names from their values.
	plain := colour.ReplaceAllString(text, "")
	hidden := plain
	for _, f := range credentialFinders() {
		if !f.isIdentifier {
			hidden = f.hide(hidden)
		}
	}
	for _, f := range cutFinders() {
		hidden = f.hide(hidden)
	}

	if hidden == plain {
		return text
	}
	return hidden
}

// hints has a part of each match of a rule, in lower case.
var hints = []string{"pass", "pwd", "secret", "token", "credential", "auth", "cookie", "encrypt", "key",
	"sig=", `sig"`, `sig\`, "signature", "://", `\/`, "@tcp(", "@unix(", "bearer", "basic",
	"-u ", "-u=", "fu ", "su ", "ku ", "lu ", "iu ", "vu ", "-user", " -a ", " -p",
	"xox", "xapp-", "glpat-", "github_pat_", "aiza", "ya29.", "npm_",
	"sk-", "k_live_", "asia", "akia", "slack", "hvs.", "hvb.", "hvr.", "swm", "ghp_", "gho_", "ghu_", "ghs_", "ghr_", "eyj", "=="}

// mayBeLineOfKey reports whether text has a run of base64 as long as the shortest secret that has no hint.
func mayBeLineOfKey(text string) bool {
	const shortest = 17 // the last line of a private key; one more than a member ID

	run := 0
	for _, c := range []byte(text) {
		isLetter := 'a' <= c|0x20 && c|0x20 <= 'z'
		isDigit, isSign := '0' <= c && c <= '9', c == '+' || c == '/' || c == '='
		if isLetter || isDigit || isSign {
			run++
		} else {
			run = 0
		}
		if run == shortest {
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
			after: ellipsis + `|$`},
		{before: `^|[^A-Za-z0-9_.-]`, secret: `(eyJ|hv[sbr]\.|gh[pousr]_|github_pat_|glpat-|xox[a-z]-|` +
			`[rs]k_live_|sk-|npm_|AIza|ya29\.|A[KS]IA|K10)` +
			`[A-Za-z0-9_.-]+`, after: ellipsis},
	}
})

// hide masks the matches that are no ordinary text.
func (f finder) hide(text string) string {
	var out strings.Builder
	written := 0
	for at := 0; ; {
		m := f.find.FindStringSubmatchIndex(text[at:])
		if m == nil {
			return out.String() + text[written:]
		}

		from, to := at+m[2*f.group], at+m[2*f.group+1]
		at = to
		if !strings.HasPrefix(text[to:], `"`) { // the punctuation of the sentence stays, and so does a closing quote
			to = from + len(strings.TrimRight(text[from:to], ":.…'"))
		}

		found := match{before: text[max(from-context, 0):from], value: text[from:to], after: text[to:min(to+context, len(text))]}
		switch {
		case (found.isNextField() || found.isInPath()) && m[2*f.group] > 0: // the search goes on there, since a secret may follow
			at = from
		case maskedWord.MatchString(found.value): // and here in the next command
			at = from + len(Mask)
		case !found.isOrdinary():
			out.WriteString(text[written:from] + Mask)
			written = to
		}
	}
}
