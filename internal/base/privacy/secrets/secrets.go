// Package secrets holds the one list of what analyze --redact and the script of collect
// take out of logs: passwords, tokens, keys, and the host names in DNS and x509 errors.
// The outputs for people use the same list by default, through [Hide].
//
// The patterns are POSIX extended expressions, which Go and every sed -E read alike.
package secrets

import (
	"fmt"
	"regexp"
	"strings"
	"sync"
	"unicode"
)

// Mask replaces a secret.
const Mask = "***"

// A rule finds a secret by the text before and after it.
type rule struct {
	before, secret, after string

	isIdentifier bool // it names an account or a machine, and grants no access
	isInURL      bool // it needs only the slashes of a URL as its hint
}

// name matches the end of the name of a secret: ETCD_ROOT_PASSWORD, secret_id, Unseal Key 1.
var name = `(` + anyCase("passwords?", "passwd", "passphrase", "pwd", "secret", "token", "credentials?", "authorization", "cookie", "encrypt") +
	`|[_.-]` + anyCase("pass") + `|` +
	anyCase("api", "access", "private", "secret", "unseal", "recovery", "encryption", "gossip", "master", "unlock",
		"certificate", "account", "shared", "signing", "license", "auth") + `[_. -]?` + anyCase("key") + `( [0-9]+)?)` +
	`([_-]?` + anyCase("id", "key", "hash", "value") + `)?`

// anyCase matches the words in any mix of lower and upper case.
func anyCase(words ...string) string {
	var b strings.Builder
	for _, c := range strings.Join(words, "|") {
		if unicode.IsLower(c) {
			fmt.Fprintf(&b, "[%c%c]", unicode.ToUpper(c), c)
		} else {
			b.WriteRune(c)
		}
	}
	return "(" + b.String() + ")"
}

const (
	assign = `[[:space:]]*(=>|:=|[=:]|%3[Dd])[[:space:]]*`
	flag   = `(^|[^A-Za-z0-9])--?[A-Za-z0-9_.-]*`
	// A bare value ends before a blank or a quote, and not with punctuation.
	bare = `[^"'\\[:space:]]([^"\\[:space:]]|\\+[^"\\[:space:]])*[^]"\\[:space:],;()}]`
	host = `[A-Za-z0-9*_]([A-Za-z0-9._-]*[A-Za-z0-9])?`
)

// Clients take a password behind short flags, which mean something else to other programs.
const (
	userFlag    = `(-[fsSkLiv]*u|--(proxy-)?user)` // USER:PASSWORD, also at the end of curl's switches
	redisClient = `(redis|valkey|keydb)-(cli|benchmark)`
	mysqlClient = `(mysql|mysqladmin|mysqlsh|mariadb|obclient)`
	otherClient = `(mongo|mongosh|y?cqlsh|cypher-shell|sshpass)`

	otherWords = `( [^|;&]*)? `
	clientFlag = `(` + redisClient + otherWords + `-a +|` + mysqlClient + otherWords + `-p|` + otherClient + otherWords + `-p +)`
)

// credentials lists passwords, tokens and keys.
func credentials() []rule {
	// What leads to a quoted value: password="x", "password": "x", PASSWORD 'x',
	// password: Some("x"), {password,<<"x">>} and "--password","x".
	quoted := `(` + name + `(\\*["']?` + assign + `(\[|Some\(|<<|b)?| +|, *<<)|(` + flag + name + `\\*["']|\{[a-z_]*` + name + `), *)`
	user := `(^|[ "'])` + userFlag + `[ =]`
	quoted = `(` + quoted + `|` + clientFlag + `)`
	return []rule{
		{before: `-----BEGIN [A-Z ]*PRIVATE KEY-----`, secret: `[^-"]+`},
		{before: `^[[:space:]]*`, secret: `[A-Za-z0-9+/]{64}|[A-Za-z0-9+/]{16,63}==?`, after: `[[:space:]]*$`}, // a line of a key
		{before: `:\\*/\\*/`, secret: `[^/"\\[:space:],]+`, after: `@`, isInURL: true},
		{before: `[A-Za-z0-9_]:`, secret: `[^:"[:space:]]+`, after: `@(tcp|unix)\(`},
		{before: user + `\\*"[^ :"]*:`, secret: `[^"\\]+`},
		{before: user + `'[^ :"']*:`, secret: `[^'"]+`},
		{before: user + `[^ :"']+:`, secret: bare},
		{before: clientFlag, secret: bare},
		{before: `(Bearer|bearer|Basic) +`, secret: `[A-Za-z0-9._~+/=-]+`},
		// A value is more than a comma or a brace: "msg":"bad token:","term":2 has none.
		{before: quoted + `"`, secret: `([,}]*([^",}\\]|\\.))+`},
		{before: quoted + `\\+"`, secret: `([,}]*([^",}\\]|\\+[^"\\]|\\\\\\"))+`}, // within a JSON string
		{before: quoted + `'`, secret: `[^'"]+`},
		{before: name + `\\*["']` + assign, secret: `[0-9]+`},
		{before: name + assign + `((Token|ApiKey|Negotiate) +)?|` + flag + name + ` +`, secret: bare},
		{before: `<[A-Za-z_-]*` + name + `>`, secret: `[^<"]+`},
		// These words name a secret only as a whole key: "auth: failed" and "bypass=true" have none.
		{before: `(^|[^A-Za-z0-9])` + anyCase("pass", "auth", "sig", "signature") + `(=\\*["']?|\\*": *\\*")`, secret: bare},
		{before: anyCase("password", "passphrase") + ` (is|was):? +\\*["']?`, secret: bare},
		// A token is more often described than quoted: "the token is invalid" has no digit.
		{before: anyCase("token", "secret", "key") + ` (is|was):? +\\*["']?`, secret: `[A-Za-z_.+/-]*[0-9][A-Za-z0-9_.+/=-]{5,}`},
		{before: `arn:aws[a-z-]*:[a-z0-9-]+:[a-z0-9-]*:`, secret: bare, isIdentifier: true},
		{before: `^|[^0-9A-Fa-f:]|[G-Zg-z"]:`, secret: `[0-9A-Fa-f]{2}(:[0-9A-Fa-f]{2}){5,}`, isIdentifier: true}, // a MAC or a fingerprint
		// Tokens of Slack, GitLab, GitHub, Google, npm and several APIs, and temporary keys of AWS.
		{before: `^|[^A-Za-z0-9_.-]`, secret: `(xox[a-z]|xapp|glpat)-[A-Za-z0-9_-]{10,}|(github_pat_|AIza|ya29\.|npm_|sk-|[rs]k_live_)[A-Za-z0-9_-]{24,}|` +
			`ASIA[A-Z0-9]{16}`},
		{before: `hooks\.slack\.com/services/`, secret: bare},
		// Tokens of Vault, Swarm, k3s, NATS, AWS and GitHub, and JSON web tokens.
		{before: `^|[^A-Za-z0-9_.]`, secret: `hv[sbr]\.[A-Za-z0-9_-]{20,}|s\.[A-Za-z0-9]{24}|SWM(TKN|KEY)-[A-Za-z0-9+/-]+|K10[0-9a-f]{64}::[A-Za-z0-9:._-]+|` +
			`S[UAON][A-Z2-7]{56}|AKIA[A-Z0-9]{16}|gh[pousr]_[A-Za-z0-9]{30,}|eyJ[A-Za-z0-9_-]+\.[A-Za-z0-9_-]+\.[A-Za-z0-9_-]*`},
	}
}

// hosts returns the rules for host names in DNS and certificate errors. One match may be a list of names. They must not
// match the name by which a parser identifies a line's peer: collect would mask all such peers alike, merging them.
func hosts() []rule {
	return []rule{
		{before: `(tcp|udp)[46]?: lookup `, secret: host},
		{before: `lookup `, secret: host, after: ` on [[0-9]|: (no such host|i/o timeout|server misbehaving|Temporary failure|Name or service|Try again)`},
		{before: `UnknownHostException: |([Cc]ould not|[Uu]nable to) resolve host:? |getaddrinfo E[A-Z_]+ |DNS resolution failed for |Failed to resolve '`, secret: host},
		{before: `certificate is valid for `, secret: host + `(, ` + host + `)*`, after: `, not `},
		{before: `certificate is valid for [^"]*, not |but wanted to match |No (subject alternative DNS )?name matching |[ "(/,]CN ?= ?`, secret: host},
		{before: `(ServerName |authority certificate |server-name\\*":)\\*"`, secret: `[^"\\]+`},
		{before: `(DNSNames |dns-names\\*":)\[\\*"`, secret: host + `(\\*"[, ]+\\*"` + host + `)*`},
	}
}

// compile returns the rule's expression, and the numbers of the groups for the secret and the text after it. Group 1 is the
// text before it.
func (r rule) compile() (find *regexp.Regexp, secret, after int) {
	secret = 2 + regexp.MustCompilePOSIX(r.before).NumSubexp()
	expr := "(" + r.before + ")(" + r.secret + ")"
	if r.after != "" {
		after = secret + 1 + regexp.MustCompilePOSIX(r.secret).NumSubexp()
		expr += "(" + r.after + ")"
	}
	return regexp.MustCompilePOSIX(expr), secret, after
}

// A finder is a compiled rule.
type finder struct {
	rule
	compiled func() (find *regexp.Regexp, group int) // the group is that of the secret
}

// compileOnce compiles each rule on its first use. All together take longer than the diagnosis of a small log.
func compileOnce(rules func() []rule) func() []finder {
	return sync.OnceValue(func() (list []finder) {
		for _, r := range rules() {
			list = append(list, finder{r, sync.OnceValues(func() (*regexp.Regexp, int) {
				find, secret, _ := r.compile()
				return find, secret
			})})
		}
		return list
	})
}

var credentialFinders, hostFinders = compileOnce(credentials), compileOnce(hosts)

// MaskCredentials replaces each password, token and key in text with Mask.
func MaskCredentials(text string) string {
	for _, f := range credentialFinders() {
		find, group := f.compiled()
		var out strings.Builder
		at := 0
		for _, m := range find.FindAllStringSubmatchIndex(text, -1) {
			out.WriteString(text[at:m[2*group]] + Mask)
			at = m[2*group+1]
		}
		text = out.String() + text[at:]
	}
	return text
}

// FindHosts returns the host names in the DNS and x509 errors of text. For a wildcard it returns the domain.
func FindHosts(text string) (names []string) {
	for _, f := range hostFinders() {
		find, group := f.compiled()
		for _, m := range find.FindAllStringSubmatch(text, -1) {
			for _, w := range strings.FieldsFunc(m[group], func(c rune) bool { return strings.ContainsRune(`, "\`, c) }) {
				names = append(names, strings.TrimLeft(w, "*."))
			}
		}
	}
	return names
}

// ShellFunction returns the shell function clean, which copies its input with Mask in the
// place of each secret.
func ShellFunction() string {
	var b strings.Builder
	fmt.Fprintf(&b, "# clean masks passwords, tokens, keys, and the host names in DNS and x509 errors.\nclean() {\n\tsecret='%s'\n\tsed -E", name)
	for _, r := range append(credentials(), hosts()...) {
		find, _, after := r.compile()
		with := `\1` + Mask
		if after > 0 {
			with += fmt.Sprintf(`\%d`, after)
		}
		expr := strings.NewReplacer(name, `'"$secret"'`, `'`, `'\''`).Replace(find.String())
		fmt.Fprintf(&b, " \\\n\t\t-e 's#%s#%s#g'", expr, with)
	}
	return b.String() + "\n}\n"
}
