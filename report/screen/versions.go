package screen

import (
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// describeVersions lists the members by the version that their logs state. The text is empty if none does.
func describeVersions(members model.Members) (text string, differ bool) {
	var versions []string
	names := map[string][]string{}
	for _, m := range members {
		if m.Version != "" && names[m.Version] == nil {
			versions = append(versions, m.Version)
		}
		names[m.Version] = append(names[m.Version], m.Name)
	}
	if len(versions) == 0 {
		return "", false
	}

	var parts []string
	for _, version := range versions {
		parts = append(parts, version+" on "+phrase.Nodes(names[version]))
	}
	return strings.Join(parts, "; ") + ".", len(versions) > 1
}
