package fetch

import (
	"fmt"
	"strings"
	"unicode"
)

// FileNames returns the shortest file names that distinguish the writers, typically like etcd-0.log. The part that most
// often differs between nodes comes last, where raftdiag looks for a node's number.
func FileNames(writers []Writer) []string {
	ways := []func(Writer) []string{
		func(w Writer) []string { return []string{w.Name} },
		func(w Writer) []string { return []string{w.Container} },
		func(w Writer) []string { return []string{w.Container, w.Name} },
		func(w Writer) []string { return []string{w.Space, w.Name} },
		func(w Writer) []string { return []string{w.Space, w.Container, w.Name} },
	}

	names := make([]string, len(writers))
	for _, way := range ways {
		taken := map[string]bool{}
		apart := true
		for i, w := range writers {
			var parts []string
			for _, p := range way(w) {
				if p != "" {
					parts = append(parts, clean(p, false))
				}
			}
			names[i] = strings.Join(parts, "_")
			key := strings.ToLower(names[i]) // some file systems ignore case
			apart = apart && names[i] != "" && !taken[key]
			taken[key] = true
		}

		if apart {
			break
		}
	}

	// Names that collide after sanitising get a number.
	taken := map[string]bool{}
	for i := range names {
		name := names[i]
		for n := 2; taken[strings.ToLower(names[i])]; n++ {
			names[i] = fmt.Sprintf("%d_%s", n, name)
		}
		taken[strings.ToLower(names[i])] = true
	}

	for i := range names {
		names[i] += ".log"
	}
	return names
}

// longest is how many bytes of a name are kept.
const longest = 180

// clean returns a name that is safe as a file's name and on a terminal. Names come
// from whoever could write to the store.
func clean(name string, slashes bool) string {
	name = strings.Map(func(r rune) rune {
		switch {
		case r == '/' && slashes:
			return r
		case strings.ContainsRune(`/\:*?"<>|[]`, r), unicode.IsSpace(r), !unicode.IsPrint(r), r == unicode.ReplacementChar:
			return '_'
		}
		return r
	}, strings.ToValidUTF8(name, "_"))

	if len(name) > longest {
		name = strings.ToValidUTF8(name[len(name)-longest:], "")
	}
	if strings.HasPrefix(name, ".") { // hidden files are not read, and .. is another directory
		name = "_" + name[1:]
	}
	if name == "" {
		return "unnamed"
	}
	return name
}
