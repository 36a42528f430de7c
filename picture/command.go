package picture

import (
	"cmp"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/report/screen"
)

// maxCommandFiles is how many files a command lists. For more, it names their directory.
const maxCommandFiles = 6

// inArchive matches the name of a member of an archive, which a command cannot name. The group is the archive.
var inArchive = regexp.MustCompile(`^(.*?\.(?:zip|tgz|tar|tar\.\w+))/.*`)

// commandFor returns the command that follows a stuck entry. If that is nil, the command lists the events.
func (b *builder) commandFor(s *Stuck) string {
	if s == nil || s.Index == 0 {
		return b.timelineCommand()
	}
	return b.timelineCommand() + " --index " + number(s.Index)
}

// timelineCommand returns the command that lists the events of the page's group. It reveals no absolute path, so it may need to
// be run in the directory of the logs.
func (b *builder) timelineCommand() string {
	// Each run of a test has a trace of its own, and their nodes have the same names.
	var ofRun []string
	if b.Group.IsOfTest() {
		for _, n := range b.Group.Nodes {
			ofRun = append(ofRun, n.Sources...)
		}
	}

	shared := screen.SharedDir(b.Report.Inputs)
	var files []string
	for _, in := range b.Report.Inputs {
		if in.Events == 0 || len(ofRun) > 0 && !slices.Contains(ofRun, in.Source) {
			continue
		}

		file := inArchive.ReplaceAllString(in.Source, "$1")
		if rest, ok := strings.CutPrefix(file, shared); ok && filepath.IsAbs(file) {
			file = rest
		} else if filepath.IsAbs(file) { // an archive that holds all of them
			file = filepath.Base(file)
		}
		if !slices.Contains(files, file) {
			files = append(files, file)
		}
	}

	// Only the folder of a stress run has its journal, and so its faults and its witness.
	if len(files) > maxCommandFiles || b.Group.Stress != nil {
		files = []string{cmp.Or(shared, ".")}
		if filepath.IsAbs(shared) {
			files[0] = path.Base(filepath.ToSlash(shared)) + "/"
		}
	}
	return "raftdiag timeline " + shell.Files(files...)
}
