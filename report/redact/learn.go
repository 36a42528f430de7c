package redact

import (
	"cmp"
	"crypto/sha256"
	"maps"
	"net"
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/model"
)

// Tap learns the names of nodes, groups and source files, and traced errors, from a source's events, and passes each event to next.
func (r *Redactor) Tap(next func(*model.Event)) func(*model.Event) {
	seen := map[string]bool{} // by this source, so that most events need no lock
	seenErrors := map[string]bool{}
	hear := func(w string, to map[string]bool) {
		if w == "" || seen[w] {
			return
		}
		w = strings.Clone(w) // it may alias the reader's buffer
		seen[w] = true
		r.mu.Lock()
		defer r.mu.Unlock()
		to[w], r.stale = true, true
	}

	node := func(n model.NodeID) {
		if n >= 1e9 && n != model.NodeZero {
			hear(n.String(), r.nodes)
		}
	}

	return func(e *model.Event) {
		r.TapCall(e)
		if text := errorOf(e); text != "" && !seenErrors[text] {
			text = strings.Clone(text)
			seenErrors[text] = true
			r.mu.Lock()
			r.learnError(text)
			r.mu.Unlock()
		}

		if names := e.Trace.Names; names != nil {
			for _, w := range *names {
				hear(w, r.nodes)
			}
		}
		hear(e.Writer, r.nodes)
		hear(e.Group, r.groups)
		node(e.Node)
		node(e.From)
		node(e.To)
		node(e.Peer)
		if site := e.Trace.Site; site != nil {
			hear(site.File, r.files)
		}

		if t := e.Trace.Tracer; t != nil {
			for _, site := range t.Sites {
				hear(site.File, r.files)
			}
		}

		if s := e.Symptom; s != nil {
			for _, list := range [][]string{s.Self, s.Peer} {
				for _, w := range list {
					hear(w, r.nodes)
				}
			}
			for _, m := range s.Members {
				for _, w := range m.Words {
					hear(w, r.nodes)
				}
			}
		}

		if s := e.Status; s != nil {
			for _, list := range [][]string{s.Self, s.Leader} {
				for _, w := range list {
					hear(w, r.nodes)
				}
			}
			for _, p := range s.Peers {
				for _, w := range p.Words {
					hear(w, r.nodes)
				}
			}
		}
		next(e)
	}
}

// Learn looks for names in a text that will be rewritten.
func (r *Redactor) Learn(s string) {
	f := &r.finds
	for _, find := range []*regexp.Regexp{f.context, f.address, f.flag, f.member} {
		for _, m := range find.FindAllStringSubmatch(s, -1) {
			r.LearnNode(m[1])
		}
	}

	for _, find := range []*regexp.Regexp{f.home, f.mail} {
		for _, m := range find.FindAllStringSubmatch(s, -1) {
			if !r.users[m[1]] {
				r.users[m[1]], r.stale = true, true
			}
		}
	}

	if m := f.syslog.FindStringSubmatch(s); m != nil {
		r.LearnNode(m[1])
	}

	for _, host := range secrets.FindHosts(s) {
		r.LearnNode(host)
	}

	for _, m := range f.url.FindAllStringSubmatch(s, -1) {
		if !isPublished(m[3]) {
			r.LearnNode(m[3])
		}
	}

	for _, m := range f.host.FindAllStringIndex(s, -1) {
		if isHost(s, m[0], m[1]) {
			r.LearnNode(s[m[0]:m[1]])
		}
	}
}

// LearnNode learns the name of a node or host.
func (r *Redactor) LearnNode(w string) {
	if !r.nodes[w] {
		r.nodes[w], r.stale = true, true
	}
}

// A word is a name that was learned, with its pseudonym. Both begin with the same
// character, or with the first letter or digit of theirs.
type word struct{ text, with string }

// buildIndex assigns pseudonyms to the learned names.
func (r *Redactor) buildIndex() {
	if !r.stale {
		return
	}

	r.stale, r.index, r.exact = false, map[string][]word{}, map[string]string{}
	derived := map[string]bool{} // IDs that NATS or a tracer made from names
	for w := range r.nodes {
		derived[natsID(w)], derived[model.HashName(w).String()] = true, true
	}

	for _, w := range slices.Sorted(maps.Keys(r.nodes)) {
		if !derived[w] {
			for _, name := range splitNode(w) {
				r.enter("node", name) // with its NATS ID
			}
		}
	}

	for _, w := range slices.Sorted(maps.Keys(r.users)) {
		r.enter("user", w)
	}

	for _, w := range slices.Sorted(maps.Keys(r.groups)) {
		for _, part := range strings.Split(w, " > ") {
			// Some lines print the topic and the number separately: __meta and 0 for __meta-0.
			base, _ := ordinal(part)
			if !isOrdinaryPhrase(bare(base)) && !r.isNumbered(part) {
				r.enter("group", part)
				r.enter("group", base)
			}
		}
	}

	for _, w := range slices.Sorted(maps.Keys(r.files)) {
		if p := r.Path(w); p != w {
			r.put(w, p)
		}
	}

	r.sortIndex()
	r.enterHashes(derived)
	r.sortIndex()
}

func (r *Redactor) sortIndex() {
	for _, list := range r.index {
		slices.SortFunc(list, func(a, b word) int {
			return cmp.Or(cmp.Compare(len(b.text), len(a.text)), cmp.Compare(a.text, b.text))
		})
	}
}

// enterHashes replaces the hash of each node's name by that of its pseudonym. A trace identifies the node by both, and they
// must still belong together.
func (r *Redactor) enterHashes(derived map[string]bool) {
	const smallest = 100_000 // a smaller hash is rare, and more likely stands for an index or a count

	for _, w := range slices.Sorted(maps.Keys(r.nodes)) {
		hash := model.HashName(w)
		if derived[w] || hash < smallest {
			continue
		}

		if p := r.pass(w, r.byForm()); p != w {
			r.put(hash.String(), model.HashName(p).String())
		}
	}
}

// bare strips the punctuation that some programs put around a name.
func bare(w string) string { return strings.Trim(w, " \t\"'`$_*@,;:()[]{}<>") }

// enter adds a name to the index if it must be hidden.
func (r *Redactor) enter(kind, w string) {
	w = bare(w)
	if host, _, err := net.SplitHostPort(w); err == nil {
		w = host
	}
	if _, err := netip.ParseAddr(w); err == nil || w == "" {
		return // it is recognised by its shape
	}

	// Replace the parts separately, because parsers recognise a node by its form, as in rabbit@mq1.
	if at := strings.IndexAny(w, "/@>"); at >= 0 {
		r.enter(kind, w[:at])
		r.enter(kind, w[at+1:])
		return
	}

	digits, letters, _ := classes(w)
	isTooShort := letters <= 2 && digits == 0
	switch {
	case isOrdinaryPhrase(w) || isTooShort || r.exact[w] != "":
		return
	case letters == 0 && digits < 10, w == strconv.FormatUint(uint64(model.NodeZero), 10):
		return // a Raft id
	case r.isNumbered(w):
		return
	}

	p := r.rename(kind, w)
	r.put(w, p)
	if kind == "node" {
		r.put(natsID(w), natsID(p))
		if first, _, ok := strings.Cut(w, "."); ok && letters > 0 {
			r.enter(kind, first)
		}
	}
}

// isNumbered reports whether the system generated the name from numbers. Such a name reveals nothing, and parsers need it
// unchanged. Outside CockroachDB, n1, s1 and r12 may be host names.
func (r *Redactor) isNumbered(name string) bool {
	hasCockroachForm := len(name) > 1 && strings.Contains("nsr", name[:1]) && strings.Trim(name[1:], "0123456789") == ""
	return r.hasCockroach && hasCockroachForm || r.finds.numbered.MatchString(name)
}

func (r *Redactor) put(text, with string) {
	if r.exact[text] != "" {
		return
	}
	r.exact[text] = with
	for text != "" && !isWordByte(text[0]) && strings.HasPrefix(with, text[:1]) {
		text, with = text[1:], with[1:]
	}
	if first := firstRun(text); first != "" {
		r.index[first] = append(r.index[first], word{text, with})
	}
}

func firstRun(s string) string {
	n := 0
	for n < len(s) && isWordByte(s[n]) {
		n++
	}
	return s[:n]
}

// rename returns the pseudonym of a name of any shape.
func (r *Redactor) rename(kind, w string) string {
	if p, ok := r.shaped(w); ok {
		return p
	}

	digits, letters, hex := classes(w)
	if digits == len(w) {
		return r.digits(w)
	}
	if hex && digits > 0 && letters > 0 && len(w) >= 4 {
		return r.hex(w)
	}

	if base, name, ok := strings.Cut(w, "-"); ok && (base == "S" || base == "C") { // a group of NATS: S-R3F-7PLt22RT
		if copies, id, ok := strings.Cut(name, "-"); ok && len(id) == 8 {
			return base + "-" + copies + "-" + r.mixed(id)
		}
	}

	if strings.Contains(w, ".") && kind != "user" && !strings.Contains(w, " ") {
		return r.host(w)
	}
	return r.name(kind, w)
}

// name returns the pseudonym of a user-chosen name. It keeps a trailing number, so that related names stay recognisable and
// raft-0 keeps its ordinal.
func (r *Redactor) name(kind, w string) string {
	base, number := ordinal(w)
	if base == "" {
		base, number = w, ""
	}
	return kind + "-" + r.letters("name", base) + number
}

// letters returns five consonants, which can be mistaken neither for an ID nor for a real word.
func (r *Redactor) letters(kind, w string) string {
	return r.pseudonym(kind, w, func(d *draw) string {
		var b [5]byte
		for i := range b {
			b[i] = d.from("bcdfghjklmnpqrstvwxz")
		}
		return string(b[:])
	})
}

// natsID returns the ID that a NATS server derives from its name, and by which its peers refer to it.
func natsID(name string) string {
	const digits = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
	sum := sha256.Sum256([]byte(name))
	id := make([]byte, 8)
	for i := range id {
		id[i] = digits[int(sum[i])%len(digits)]
	}
	return string(id)
}

// number parses a decimal ID: a number that is too long for a count and is not a timestamp.
func number(w string) (uint64, bool) {
	n, err := strconv.ParseUint(w, 10, 64)
	isUnixNano := len(w) == 19 && n >= 12e17 && n < 25e17
	isUnixMicro := len(w) == 16 && n >= 12e14 && n < 25e14
	isTime := isUnixNano || isUnixMicro
	return n, err == nil && n >= 1e15 && !isTime && n != uint64(model.NodeZero)
}
