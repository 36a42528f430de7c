package repo

import (
	"go/ast"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"
)

// lineLimits caps the lines of Go in each top-level folder, without tests and generated files. "." is the root package.
// Raise a limit in a commit of its own that says why, and lower it when code is deleted.
var lineLimits = map[string]int{
	".":            3677,
	"cluster":      7104,
	"cmd":          10774,
	"diagnose":     768,
	"diff":         520,
	"digest":       1402,
	"examples":     2934,
	"export":       1213,
	"fetch":        2659,
	"hypotheses":   40542,
	"intake":       3501,
	"internal":     47344,
	"parser":       32609,
	"picture":      2185,
	"raftdiagtest": 374,
	"raftlog":      2642,
	"rafttrace":    2733,
	"remedies":     1683,
	"report":       6772,
	"scale":        1056,
	"status":       4138,
	"steps":        2399,
	"systems":      1609,
	"timeline":     15341,
	"watch":        2632,
}

func TestSize(t *testing.T) {
	sizes, total := map[string]int{}, 0
	for _, file := range readSources(t) {
		if !ast.IsGenerated(file.File) {
			folder, _, _ := strings.Cut(path.Dir(file.path), "/")
			sizes[folder] += file.lines
			total += file.lines
		}
	}
	for _, folder := range slices.Sorted(maps.Keys(sizes)) {
		if sizes[folder] > lineLimits[folder] {
			t.Errorf("%s has %d lines, and its limit is %d (hint: delete code, or raise lineLimits)", folder, sizes[folder], lineLimits[folder])
		}
	}
	for folder := range lineLimits {
		if sizes[folder] == 0 {
			t.Errorf("%s has a limit but no Go source", folder)
		}
	}
	t.Logf("%d lines in all", total)
}
