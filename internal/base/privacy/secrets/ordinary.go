package secrets

import (
	"regexp"
	"strings"
)

// A match is what a rule takes for a secret, with the text around it.
type match struct{ before, value, after string }

// context is how many bytes a match has on each side. The longest name below fits.
const context = 48

var (
	// noValue matches what stands for a missing secret, and the placeholders of a suggested command.
	noValue = regexp.MustCompile(`^(?:|\*+|(?i:true|false|null|nil|none|some)|<[\w -]+>?|\$[{(]?[A-Z_]+\}?|\$\(.*|` +
		`\{\w+\}?|[A-Z_]*(?:TOKEN|PASSWORD|SECRET|KEY))$`)

	// publicName matches the tokens that grant no access. Members with different cluster tokens form different clusters.
	publicName = regexp.MustCompile(`(?i)(?:initial.cluster|fenc(?:e|ing)|unexpected|unrecognized).?token\W*$`)

	// kafkaKey and kafkaRequest match the type of a request in Kafka's header: apiKey=VOTE, apiVersion=0.
	kafkaKey     = regexp.MustCompile(`\b(?:apiKey|api_key)=$`)
	kafkaRequest = regexp.MustCompile(`^(?:[A-Z][A-Z_]*|\d{1,3}), ?(?:apiVersion|api_version)=`)

	// urlFlag matches a -u that has a URL, and no user.
	urlFlag = regexp.MustCompile(`-u ["']?(?:rediss?|https?):$`)

	hash = regexp.MustCompile(`^[0-9a-f]{64}$`)

	// quotedObject matches what precedes the name of an object, as in Kubernetes' `secret "etcd-tls" not found`.
	quotedObject = regexp.MustCompile(`(?i)(?:^|[^\w-])(?:secret|cookie) \\*["']$`)

	// reason matches the words with which an error goes on after naming a credential.
	reason = regexp.MustCompile(`(?i)^(?:[a-z]+(?:ed|ing|tion|able)|is|was|has|must|not?|` +
		`and|or|to|of|in|on|for|with|from|the|an?|flag|file|auth|tokens?|` +
		`realm=?|error=?|eof|empty|(?:in)?valid|(?:in)?correct|wrong|bad|timeout|unknown|(?:un)?set|forbidden|mismatch|failure|[1-5]\d\d)$`)

	// word matches a word of prose, and errorName what may stand before the colon of a wrapped error.
	word      = regexp.MustCompile(`^(?:[A-Z]?[a-z]{1,14}(?:['/-][a-z]{1,14})?|[A-Z]{2,12})$`)
	errorName = regexp.MustCompile(`^(?:x509|http2|oauth2|base64|[\w.$]*(?:Exception|Error)|` +
		`[A-Z][a-z]+(?:[A-Z][a-z]{2,})+|\.?(?:/[a-z][a-z0-9_.-]*){2,})$`)

	// moreProse matches the rest of a sentence, and nextField what looks like that in a list of settings.
	moreProse = regexp.MustCompile(`^:? +[^\s(-]`)
	nextField = regexp.MustCompile(`^ +[\w.-]+=`)

	// firstField matches a key with a value, and not the padding of base64.
	firstField = regexp.MustCompile(`^[a-z][\w.-]{1,15}=(?:[\w\[{<*]|\\*"\w)`)

	pathBefore = regexp.MustCompile(`\w:$`)

	// namesValue matches a flag or a header, after which even a word is the value.
	namesValue = regexp.MustCompile(`(?:(?:^|\s)--?[\w.-]+|\bX-[\w-]+:|[A-Z]_[A-Z]+:) +$`)
)

// isNextField reports whether the match is the first field after a message, as in hclog's `cannot resolve token: err="EOF"`.
func (m match) isNextField() bool {
	return strings.HasSuffix(m.before, ": ") && firstField.MatchString(m.value+m.after)
}

// isInPath reports whether the match continues a path of names, as in Rust's token::refresh or pytest's TestToken::test_put.
func (m match) isInPath() bool {
	return pathBefore.MatchString(m.before) && strings.HasPrefix(m.value, ":")
}

// isOrdinary reports whether the match is no credential after all.
func (m match) isOrdinary() bool {
	switch {
	case noValue.MatchString(m.value), publicName.MatchString(m.before), quotedObject.MatchString(m.before):
		return true
	case kafkaKey.MatchString(m.before) && kafkaRequest.MatchString(m.value+m.after):
		return true
	case strings.TrimSpace(m.before) == "":
		return hash.MatchString(m.value) || errorName.MatchString(m.value)
	case urlFlag.MatchString(m.before) && strings.HasPrefix(m.value, "//"):
		return true
	case strings.HasSuffix(m.before, "://"):
		return m.isPublicPartOfURL()
	case strings.HasSuffix(m.before, " ") && !strings.HasSuffix(m.before, "= "):
		return m.isProse()
	}
	return false
}

// isPublicPartOfURL reports whether the match is a user without a password, as in akka://kv@n2, or an image before its digest.
func (m match) isPublicPartOfURL() bool {
	const longestUser = 15 // a longer one may be a token
	isUser := len(m.value) <= longestUser && !strings.ContainsAny(m.value, ":0123456789")
	return isUser || strings.HasPrefix(m.after, "@sha256:")
}

// isProse reports whether the match continues a sentence, as in "the password is too short" and "get token: dial tcp".
func (m match) isProse() bool {
	if reason.MatchString(m.value) {
		return true
	}
	if namesValue.MatchString(m.before) {
		return false
	}

	goesOn := moreProse.MatchString(m.after) && !nextField.MatchString(m.after)
	isOfPassword := strings.Contains(strings.ToLower(m.before), "pass") // which may consist of capitalised words too
	namesError := errorName.MatchString(m.value) && (goesOn || !isOfPassword)
	return word.MatchString(m.value) && goesOn || namesError
}
