package redact

import "strings"

// Path rewrites a file name or the path of a URL. It keeps standard directory names and file extensions.
func (r *Redactor) Path(path string) string {
	r.buildIndex()
	var b strings.Builder
	for path != "" {
		i := strings.IndexAny(path, `/\`)
		if i < 0 {
			i = len(path)
		}
		b.WriteString(r.part(path[:i]))
		if i < len(path) {
			b.WriteByte(path[i])
			i++
		}
		path = path[i:]
	}
	return b.String()
}

// part rewrites one part of a path.
func (r *Redactor) part(p string) string {
	if p == "" || ordinary[strings.ToLower(p)] {
		return p
	}

	stem, ends := splitFile(p)
	if q := r.exact[stem]; q != "" {
		return q + ends
	}
	if i := strings.LastIndexByte(stem, '.'); i > 0 && sourceFiles[stem[i:]] {
		return p
	}

	// Numbers are ordinary, unless they are an address. Java prints one as /10.0.0.1.
	hasAddress := r.finds.ipv4.MatchString(stem)
	if !hasAddress && (isOrdinary(stem) || r.isNumbered(stem)) {
		return p
	}
	if strings.ContainsAny(stem, ":%") || hasAddress {
		return r.pass(stem, []step{r.uuids, r.addresses, r.addresses6, r.hosts, r.names, r.ids}) + ends
	}

	if q, ok := r.shaped(stem); ok {
		return q + ends
	}

	if strings.Contains(stem, "_") { // as Kubernetes names the directories of pods
		list := strings.Split(stem, "_")
		for i, x := range list {
			list[i] = r.part(x)
		}
		return strings.Join(list, "_") + ends
	}

	if i := strings.LastIndexByte(stem, '-'); i > 0 && len(stem)-i > 32 { // and the logs of containers
		if q, ok := r.shaped(stem[i+1:]); ok {
			return r.part(stem[:i]) + "-" + q + ends
		}
	}

	if isHost(stem, 0, len(stem)) {
		return r.host(stem) + ends
	}

	kind := "dir"
	if ends != "" {
		kind = "file"
	}
	return r.name(kind, stem) + ends
}
