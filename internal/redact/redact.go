// Package redact replaces what identifies people, machines and data in reports and
// log lines by pseudonyms, so that they can be shown in public.
//
// A [Redactor] first learns the names of a cluster: from the events that are read
// ([Redactor.Tap]) and from the texts that are to be rewritten ([Redactor.Learn]).
// Then it rewrites reports ([Copy]), log lines ([Redactor.Text]) and the names of files
// ([Redactor.Path]). Equal words get equal pseudonyms, of the same shape: an address stays
// an address and a hexadecimal id stays one, so that rewritten lines can be analysed.
package redact

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"regexp"
	"sync"

	"github.com/raftdiag/raftdiag/internal/secrets"
)

// A Redactor holds a key and the names that it learned. Only Tap may be used by several
// goroutines at once.
type Redactor struct {
	key   []byte
	made  map[string]string // kind and word to the pseudonym
	taken map[string]bool   // pseudonyms

	mu     sync.Mutex
	nodes  map[string]bool
	users  map[string]bool
	groups map[string]bool
	files  map[string]bool // names of inputs, which texts may mention

	commands     map[string]bool // texts of the report's remedies and questions
	hasCockroach bool            // an input is of CockroachDB

	stale bool              // names were learned since index was made
	index map[string][]word // by their first run of letters and digits, the longest first
	exact map[string]string

	finds finds
}

// New returns a Redactor. The same key gives the same pseudonyms; without one it is
// drawn at random, and nobody can find out what a pseudonym stands for by trying words.
func New(key string) *Redactor {
	r := &Redactor{key: []byte(key), made: map[string]string{}, taken: map[string]bool{}, nodes: map[string]bool{}, users: map[string]bool{}, groups: map[string]bool{}, files: map[string]bool{}, commands: map[string]bool{}, stale: true}
	if key == "" {
		r.key = make([]byte, 32)
		_, _ = rand.Read(r.key) // never fails
	}
	r.finds = patterns()
	return r
}

// Text rewrites a log line, or a sentence about it.
func (r *Redactor) Text(s string) string {
	if s == "" {
		return s
	}
	r.settle()
	return r.pass(secrets.MaskCredentials(s), r.all())
}

// command rewrites a command or another text of raftdiag's own, in which only names that
// were learned, addresses and ids can be of the logs.
func (r *Redactor) command(s string) string {
	if s == "" {
		return s
	}
	r.settle()
	return r.pass(s, []step{r.cuts, r.uuids, r.addresses, r.addresses6, r.dashed, r.names, r.ids})
}

func (r *Redactor) all() []step {
	return []step{r.cuts, r.payloads, r.lists, r.urls, r.mails, r.uuids, r.paths, r.addresses, r.addresses6, r.dashed, r.hosts, r.names, r.ids}
}

// A step finds the next words of one kind in a text: where they are, and what to put
// there. It returns from < 0 if there are none.
type step func(s string) (from, to int, with string)

// pass replaces what the first step finds, and lets the others look at the rest.
func (r *Redactor) pass(s string, steps []step) string {
	if len(steps) == 0 || s == "" {
		return s
	}
	out := []byte(nil)
	for s != "" {
		from, to, with := steps[0](s)
		if from < 0 {
			break
		}
		out = append(out, r.pass(s[:from], steps[1:])...)
		out = append(out, with...)
		s = s[to:]
	}
	return string(append(out, r.pass(s, steps[1:])...))
}

// A draw gives numbers that depend on the key and the word only.
type draw struct {
	key, seed []byte
	block     []byte
	count     uint32
}

func (d *draw) below(n int) int {
	if len(d.block) < 4 {
		m := hmac.New(sha256.New, d.key)
		m.Write(binary.BigEndian.AppendUint32(nil, d.count))
		m.Write(d.seed)
		d.block = m.Sum(nil)
		d.count++
	}
	x := binary.BigEndian.Uint32(d.block)
	d.block = d.block[4:]
	return int(x % uint32(n))
}

func (d *draw) from(letters string) byte { return letters[d.below(len(letters))] }

// pseudonym returns the pseudonym of a word, which form makes. No two words of a kind
// have the same, and none has itself.
func (r *Redactor) pseudonym(kind, word string, form func(d *draw) string) string {
	id := kind + "\x00" + word
	if p, ok := r.made[id]; ok {
		return p
	}
	d := &draw{key: r.key, seed: []byte(id)}
	p := form(d)
	for tries := 0; tries < 1000 && (p == word || r.taken[kind+"\x00"+p]); tries++ {
		p = form(d)
	}
	r.made[id], r.taken[kind+"\x00"+p] = p, true
	return p
}

// finds are the patterns by which words are known for what they are.
type finds struct {
	payload, bytes, url, mail, uuid, path, windows, ipv4, ipv6, dashed, host, unit *regexp.Regexp
	context, flag, member, syslog, home, cut, numbered                             *regexp.Regexp
}

var patterns = sync.OnceValue(func() finds {
	const value = `(?:key|keys|range_end|value|val|payload|data|body|content|command|cmd|entry|record|proposal|context|ctx)`
	return finds{
		payload: regexp.MustCompile(`(?i)(?:(?:^|[^a-z0-9_-])` + value + `\\*["']?\s*[:=]\s*|Entry(?:Normal|ConfChange|ConfChangeV2) +)(\\*["'])|(?:^|[^a-z0-9_-])(?:key|keys|value|val|payload|data)=([^\s"'\\,;()\[\]{}<>]+)`),
		bytes:   regexp.MustCompile(`(?i)(?:^|[^a-z0-9_-])` + value + `\\*["']?\s*[:=]\s*\[([0-9]+(?:[, ]+[0-9]+)*)\]`),
		url:     regexp.MustCompile(`\b([A-Za-z][A-Za-z0-9+.-]*://)([^\s/"'\\@,]*@)?(\[[^\]\s]*\]|[^\s/:"'\\,;()\[\]{}<>?#]*)((?::[0-9]+)?)([^\s"'\\,;()\[\]{}<>]*)`),
		mail:    regexp.MustCompile(`([A-Za-z0-9_.+-]+)@([A-Za-z0-9-]+(?:\.[A-Za-z0-9-]+)*\.[A-Za-z]{2,})\b`),
		uuid:    regexp.MustCompile(`\b[0-9A-Fa-f]{8}-[0-9A-Fa-f]{4}-[0-9A-Fa-f]{4}-[0-9A-Fa-f]{4}-[0-9A-Fa-f]{12}\b`),
		path:    regexp.MustCompile(`(?:^|[\s"'=:(\[,;|<>{])(~?(?:/[^\s"'\\,;:()\[\]{}<>|/=]+)+)`),
		windows: regexp.MustCompile(`\b[A-Za-z]:((?:\\+[^\s\\"':;,()\[\]{}<>|]+)+)`),
		ipv4:    regexp.MustCompile(`[0-9]{1,3}(?:\.[0-9]{1,3}){3}`),
		ipv6:    regexp.MustCompile(`[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*`),
		dashed:  regexp.MustCompile(`\bip((?:-[0-9]{1,3}){4})\b`),
		host:    regexp.MustCompile(`[A-Za-z0-9_][A-Za-z0-9_-]*(?:\.[A-Za-z0-9_-]+)+`),
		unit:    regexp.MustCompile(`[A-Za-z0-9]{8,}`),
		context: regexp.MustCompile(`(?i)(?:^|[^a-z0-9-])(?:_?host(?:_?name)?|node[_-]?name|pod(?:[_-]?name)?|instance|machine|initial-cluster-token)\\*["']?\s*[:=]\s*\\*["']?([^\s"'\\,;:=()\[\]{}<>|@]+)`),
		flag:    regexp.MustCompile(`--(?:name|hostname|initial-cluster-token|node[_-]?(?:name|id)|server-name)(?:[= ]|\\*["'],? *\\*["'])([^\s"'\\,;:=()\[\]{}<>|@-][^\s"'\\,;:=()\[\]{}<>|@]*)`),
		cut:     regexp.MustCompile(`([^\s"'=:/()\[\]{}<>,;…]*[^\s"'=:/()\[\]{}<>,;….])(?:\.\.\.|…)`),
		// Names that a system or raftdiag makes of numbers: region-3, and a group
		// of Ratis, whose id is replaced as one.
		numbered: regexp.MustCompile(`^(?:(?:store|broker|region|tikv-peer|space-[0-9]+-part)-[0-9]{1,9}|group-[0-9A-F]{12}(?:-.*)?)$`),
		member:   regexp.MustCompile(`([A-Za-z0-9_.-]+)=https?://`),
		syslog:   regexp.MustCompile(`^(?:<[0-9]+>[0-9]* ?)?(?:[A-Z][a-z]{2} +[0-9]+ [0-9:]{8}|[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]+(?:Z|[+-][0-9:]+)) ([A-Za-z0-9_.-]+) [A-Za-z0-9_./-]+(?:\[[0-9]+\])?: `),
		home:     regexp.MustCompile(`(?:/home/|/Users/|\\Users\\+|(?i:\buser(?:name)?\\*["']?[:=]\s*\\*["']?))([^\s"'\\,;:()\[\]{}<>|/=]+)`),
	}
})
