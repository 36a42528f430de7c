//go:build unix

package repo

import (
	"archive/zip"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var (
	ciArtifacts = regexp.MustCompile(`(?m)^  env: \{RAFTDIAG_ARTIFACTS: (\w+)\}`)
	ciUpload    = regexp.MustCompile(`(?m)^  with: \{path: (\w+)\}`)
	reproduce   = regexp.MustCompile("\\*\\*Reproduce:\\*\\* `(.*)`\n")
)

// summaryFile stands in for the job summary.
const summaryFile = "summary.md"

// ciCommand returns the command of a workflow's step, with the variables that it has on GitHub.
func ciCommand(workflow string) string {
	variables := "export GITHUB_STEP_SUMMARY=" + summaryFile
	if m := ciArtifacts.FindStringSubmatch(workflow); m != nil {
		variables += " RAFTDIAG_ARTIFACTS=" + m[1]
	}
	return variables + "; " + ciStep.FindStringSubmatch(workflow)[1]
}

// checkFailedJob runs the workflow on the program in dir, which still has its bug. The job summary must be one page, and both
// its command and the artifact must give the answer that the tutorial shows.
func checkFailedJob(t *testing.T, dir, workflow, answer string, run func(command, shown string)) {
	run(ciCommand(workflow), answer+"::error file=...raft.go,line=103,")

	summary := readPage(t, filepath.Join(dir, summaryFile))
	page, fold, _ := strings.Cut(summary, "<details>")
	if lines := strings.Count(page, "\n"); lines > 50 {
		t.Errorf("the summary has %d lines outside its fold:\n%s", lines, page)
	}
	for _, want := range []string{"## DOWN · ", "> 103 | reply.Success", "H4 quorum", "**Next step:**", "Entry 1 is stuck"} {
		if !strings.Contains(page, want) || strings.Contains(fold, want) {
			t.Errorf("%q must be outside the fold, and only there:\n%s", want, summary)
		}
	}
	for _, unwanted := range []string{dir, "Fix:", "nextIndex", "| not reached | H"} {
		if strings.Contains(summary, unwanted) {
			t.Errorf("the summary has %q:\n%s", unwanted, summary)
		}
	}

	command := reproduce.FindStringSubmatch(page)
	if command == nil {
		t.Fatalf("the summary has no command:\n%s", page)
	}
	run(command[1], answer)

	upload(t, filepath.Join(dir, ciUpload.FindStringSubmatch(workflow)[1]), filepath.Join(dir, "artifact.zip"))
	run("raftdiag artifact.zip", answer)
}

// upload packs a folder as GitHub's action does: its content is at the root of the archive.
func upload(t *testing.T, folder, archive string) {
	file, err := os.Create(archive)
	must(t, err)

	packed := zip.NewWriter(file)
	must(t, packed.AddFS(os.DirFS(folder)))
	must(t, packed.Close())
	must(t, file.Close())
}

// shownAnswer returns the lines of the first screen in a part of the tutorial, without those that depend on the room.
func shownAnswer(part string) string {
	_, screen, _ := strings.Cut(part, "\nDOWN ")
	screen, _, _ = strings.Cut(screen, "```")
	head, rest, _ := strings.Cut(screen, "\n  ✓ H1")
	_, next, _ := strings.Cut(rest, "\nNext step:")
	return "DOWN " + strings.Replace(head, "failed:", "failed...", 1) + "✗ H4\nNext step:" + next
}
