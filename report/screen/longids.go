package screen

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// longID matches a UUID, or a longer hexadecimal ID than etcd's, which its own tools print whole.
var longID = regexp.MustCompile(`(?i)\b[0-9a-f]{8}(?:(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{16,})\b`)

// shortIDLength is that of the first part of a UUID, by which people search a log.
const shortIDLength = 8

// ShortIDs maps the long IDs in the names of a group's nodes to their first characters.
type ShortIDs map[string]string

// ShortenIDs returns the long IDs of a group that no other ID or name begins like. g may be nil.
func ShortenIDs(g *model.Group) ShortIDs {
	var names []string
	for _, n := range deref(g).Nodes {
		names = append(names, n.Node)
	}
	for _, m := range deref(g).Members {
		names = append(names, m.Name)
	}

	owners := map[string]map[string]bool{}
	for _, name := range slices.Concat(names, deref(g).Voters) {
		id := cmp.Or(longID.FindString(name), name)
		short := id[:min(len(id), shortIDLength)]
		if owners[short] == nil {
			owners[short] = map[string]bool{}
		}
		owners[short][id] = true
	}

	ids := ShortIDs{}
	for short, list := range owners {
		for id := range list {
			if len(list) == 1 && longID.FindString(id) == id {
				ids[id] = short
			}
		}
	}
	return ids
}

// Replace returns text with the short form of each ID.
func (ids ShortIDs) Replace(text string) string {
	if len(ids) == 0 {
		return text
	}
	return longID.ReplaceAllStringFunc(text, func(id string) string { return cmp.Or(ids[id], id) })
}

// useShortIDs shortens the IDs in the screen's sentences. Commands and last errors keep them whole.
func (s *Screen) useShortIDs(ids ShortIDs) {
	if len(ids) == 0 {
		return
	}

	quoted := slices.Clone(s.Evidence)
	for _, text := range s.sentences() {
		*text = ids.Replace(*text)
	}
	for i, x := range quoted {
		if x.IsLastError {
			s.Evidence[i].Text = x.Text
		}
	}

	whole := strings.Join(slices.Sorted(maps.Keys(ids)), ", ")
	s.Details = append(s.Details, Note{Kind: InputNote, Text: "Node IDs are shortened. In full: " + whole + "."})
}
