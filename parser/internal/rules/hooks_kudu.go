package rules

import "strings"

// trimKuduIDs takes punctuation off the ends of ids.
func trimKuduIDs(l *line) bool {
	for _, list := range [...][]string{l.ev.Symptom.Self, l.ev.Symptom.Peer} {
		for i, w := range list {
			list[i] = strings.TrimRight(w, ":.,")
		}
	}
	return true
}
