package parser

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/parser/internal/dialect"
)

// mappingFormat is what reports call the format of lines that a mapping has read.
const mappingFormat = "mapping"

func (s *source) nameDialect(d dialect.ID) string {
	if d == dialect.Fields && s.mapped.Lines > 0 {
		return mappingFormat
	}
	return dialect.Names[d]
}

// mappingNotes returns the warnings about the user's mapping.
func (r *Result) mappingNotes(all []*source) []string {
	var sum mappedLines
	for _, s := range all {
		sum.add(s.mapped)
	}

	hasLines := slices.ContainsFunc(all, func(s *source) bool { return s.lines > 0 })
	switch rules := r.formats.mappedRules(); {
	case rules != nil && sum.Lines == 0 && hasLines:
		return []string{fmt.Sprintf("the mapping in %s matches no line, and was not used (hint: raftdiag check with the same "+
			"arguments shows how far each pattern matches)", rules.File)}
	case sum.IsSinceStart:
		return []string{"these logs have a time since their start and no clock; this report shows their start as midnight"}
	}
	return nil
}
