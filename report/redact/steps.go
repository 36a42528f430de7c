package redact

import (
	"net/netip"
	"strings"
)

// payloads finds the keys and values of the application.
func (r *Redactor) payloads(s string) (int, int, string) {
	for at := 0; at < len(s); {
		m := r.finds.payload.FindStringSubmatchIndex(s[at:])
		if m == nil {
			break
		}

		var from, to int
		if m[2] >= 0 {
			from = at + m[3]
			to = from + quoted(s[from:], s[from-1], m[3]-m[2]-1)
		} else {
			from, to = at+m[4], at+m[5]
		}

		if !isTrivial(s[from:to]) {
			return from, to, "data-" + r.letters("data", s[from:to])
		}
		at = max(to, from)
	}
	return -1, 0, ""
}

// truncated finds a cut-off word that may be the start of a name, as in "node-eas...". The full name is unknown, so the
// fragment is removed.
func (r *Redactor) truncated(s string) (int, int, string) {
	for at := 0; ; {
		m := r.finds.cut.FindStringSubmatchIndex(s[at:])
		if m == nil {
			return -1, 0, ""
		}
		from, to := at+m[2], at+m[3]
		if w := s[from:to]; strings.ContainsAny(w, "0123456789@._-") || r.isNamePrefix(w) {
			return from, to, ""
		}
		at += m[1]
	}
}

// isNamePrefix reports whether a learned name begins with w.
func (r *Redactor) isNamePrefix(w string) bool {
	for name := range r.exact {
		if len(w) > 1 && strings.HasPrefix(name, w) {
			return true
		}
	}
	return false
}

// quoted returns the length of a quoted text up to its closing quote. In nested quoting, that quote follows depth
// backslashes.
func quoted(s string, quote byte, depth int) int {
	slashes := 0
	for i := range len(s) {
		switch {
		case s[i] == '\\':
			slashes++
			continue
		case s[i] == quote && depth == 0 && slashes%2 == 0:
			return i
		case s[i] == quote && depth > 0 && slashes <= depth:
			return i - slashes
		}
		slashes = 0
	}
	return len(s)
}

// isTrivial reports whether a value reveals nothing about the application: a boolean, a small number or a Raft keyword.
func isTrivial(v string) bool {
	switch strings.ToLower(v) {
	case "", "true", "false", "null", "nil", "none",
		"addvoter", "addnonvoter", "addstaging", "demotevoter", "promote", "removeserver": // commands of hashicorp/raft itself
		return true
	}
	digits, _, _ := classes(v)
	return digits == len(v) && digits <= 3
}

// lists finds values that are printed as lists of byte values.
func (r *Redactor) lists(s string) (int, int, string) {
	if m := r.finds.bytes.FindStringSubmatchIndex(s); m != nil {
		return m[2], m[3], "0"
	}
	return -1, 0, ""
}

func (r *Redactor) urls(s string) (int, int, string) {
	m := r.finds.url.FindStringSubmatchIndex(s)
	if m == nil {
		return -1, 0, ""
	}

	part := func(i int) string {
		if m[2*i] < 0 {
			return ""
		}
		return s[m[2*i]:m[2*i+1]]
	}

	host := part(3)
	if isPublished(host) {
		return m[0], m[1], s[m[0]:m[1]]
	}

	out := part(1)
	if user := part(2); user != "" {
		out += "user-" + r.letters("user", user) + "@"
	}

	path, query, asks := strings.Cut(part(5), "?")
	out += r.machine(host) + part(4) + r.Path(path)
	if asks {
		out += "?" + r.letters("data", query)
	}
	return m[0], m[1], out
}

// machine is the pseudonym of the host of an address.
func (r *Redactor) machine(host string) string {
	if host == "" || r.exact[host] != "" {
		return r.exact[host]
	}
	if _, letters, _ := classes(host); letters > 0 && !strings.ContainsAny(host, ":.") {
		if ordinary[strings.ToLower(host)] || strings.HasPrefix(host, "0x") {
			return host
		}
		return r.rename("node", host)
	}
	return r.pass(host, []step{r.addresses, r.addresses6, r.hosts, r.names, r.ids})
}

func (r *Redactor) mails(s string) (int, int, string) {
	for at := 0; ; {
		m := r.finds.mail.FindStringSubmatchIndex(s[at:])
		if m == nil {
			return -1, 0, ""
		}
		from, to := at+m[0], at+m[1]
		if domain := s[at+m[4] : at+m[5]]; !isPublished(domain) && !sourceFiles[domain[strings.LastIndexByte(domain, '.'):]] {
			user := s[at+m[2] : at+m[3]]
			if !isOrdinaryPhrase(user) {
				user = r.rename("user", user)
			}
			return from, to, user + "@" + r.host(domain) // it may be a node: rabbit@mq1.acme.com
		}
		at = to
	}
}

func (r *Redactor) uuids(s string) (int, int, string) {
	if m := r.finds.uuid.FindStringIndex(s); m != nil {
		return m[0], m[1], r.uuid(s[m[0]:m[1]])
	}
	return -1, 0, ""
}

func (r *Redactor) paths(s string) (int, int, string) {
	from, to := -1, 0
	if m := r.finds.path.FindStringSubmatchIndex(s); m != nil {
		from, to = m[2], m[3]
	}
	if m := r.finds.windows.FindStringSubmatchIndex(s); m != nil && (from < 0 || m[2] < from) {
		from, to = m[2], m[3]
	}
	if from < 0 {
		return -1, 0, ""
	}
	return from, to, r.Path(s[from:to])
}

func (r *Redactor) addresses(s string) (int, int, string) {
	for at := 0; ; {
		m := r.finds.ipv4.FindStringIndex(s[at:])
		if m == nil {
			return -1, 0, ""
		}
		from, to := at+m[0], at+m[1]
		at = to
		followsVersion := from > 0 && (s[from-1]|0x20 == 'v' || isDigit(s[from-1]))
		if isVersion := followsVersion || to < len(s) && isDigit(s[to]); isVersion {
			continue
		}
		if a, err := netip.ParseAddr(s[from:to]); err == nil {
			return from, to, r.address(a)
		}
	}
}

func (r *Redactor) addresses6(s string) (int, int, string) {
	for at := 0; ; {
		m := r.finds.ipv6.FindStringIndex(s[at:])
		if m == nil {
			return -1, 0, ""
		}

		from, to := at+m[0], at+m[1]
		at = to
		text := strings.TrimRight(s[from:to], ".")
		if strings.HasSuffix(text, ":") && !strings.HasSuffix(text, "::") {
			text = text[:len(text)-1]
		}

		to = from + len(text)
		followsWord, precedesWord := from > 0 && isWordByte(s[from-1]), to < len(s) && isWordByte(s[to])
		if followsWord || precedesWord || !strings.ContainsAny(text, "0123456789") {
			continue
		}
		if a, err := netip.ParseAddr(text); err == nil {
			return from, to, r.address(a)
		}
	}
}

// dashed finds addresses in names such as ip-10-0-3-17.
func (r *Redactor) dashed(s string) (int, int, string) {
	m := r.finds.dashed.FindStringSubmatchIndex(s)
	if m == nil {
		return -1, 0, ""
	}
	a, err := netip.ParseAddr(strings.ReplaceAll(s[m[2]+1:m[3]], "-", "."))
	if err != nil {
		return m[0], m[1], "node-" + r.letters("name", s[m[0]:m[1]])
	}
	return m[0], m[1], "ip-" + strings.ReplaceAll(r.address(a), ".", "-")
}

func (r *Redactor) hosts(s string) (int, int, string) {
	for at := 0; ; {
		m := r.finds.host.FindStringIndex(s[at:])
		if m == nil {
			return -1, 0, ""
		}
		from, to := at+m[0], at+m[1]
		w := s[from:to]
		if isHost(s, from, to) {
			if p := r.exact[w]; p != "" {
				return from, to, p
			}
			return from, to, r.host(w)
		}
		at = to
	}
}

// isHost reports whether a dotted name is that of a host rather than a file, a package or a function.
func isHost(s string, from, to int) bool {
	w := s[from:to]
	last := strings.ToLower(w[strings.LastIndexByte(w, '.')+1:])
	_, letters, _ := classes(last)
	isAlphabetic := last != "" && letters >= len(last)
	isExtension := sourceFiles["."+last] || plainFiles["."+last]
	if !isAlphabetic || isExtension || isPublished(w) {
		return false
	}

	port := 0
	if rest := s[to:]; strings.HasPrefix(rest, ":") {
		for port+1 < len(rest) && isDigit(rest[port+1]) {
			port++
		}
	}

	isLikelyDomain := ambiguousDomains[last] && (strings.Count(w, ".") > 1 || strings.ContainsAny(w, "0123456789"))
	return domains[last] || isLikelyDomain || port > 2
}

// names finds the names that were learned.
func (r *Redactor) names(s string) (int, int, string) {
	for i := 0; i < len(s); {
		run := firstRun(s[i:])
		if run == "" {
			i++
			continue
		}

		for _, w := range r.index[run] {
			if !strings.HasPrefix(s[i:], w.text) {
				continue
			}
			if end := i + len(w.text); end == len(s) || !isWordByte(s[end]) || !isWordByte(s[end-1]) {
				return i, end, w.with
			}
		}
		i += len(run)
	}
	return -1, 0, ""
}

// ids finds long ids.
func (r *Redactor) ids(s string) (int, int, string) {
	for at := 0; ; {
		m := r.finds.unit.FindStringIndex(s[at:])
		if m == nil {
			return -1, 0, ""
		}
		from, to := at+m[0], at+m[1]
		if p, ok := r.shaped(s[from:to]); ok {
			return from, to, p
		}
		at = to
	}
}
