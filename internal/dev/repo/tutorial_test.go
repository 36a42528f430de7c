//go:build unix

package repo

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
)

func TestTutorialInGo(t *testing.T) {
	sweep.OnlyFull(t)
	followTutorial(t, t.TempDir(), "In Go", "reply.Success = index")
}

var (
	fencedBlock = regexp.MustCompile("(?ms)^```(\\w+)(\n.*?)^```")
	ciStep      = regexp.MustCompile(`(?m)^- run: (.*)`)
	number      = regexp.MustCompile(`\b\d+\b`)
)

// followTutorial runs the commands, the edit and the CI step of one part. root stands in for the checkout.
func followTutorial(t *testing.T, root, part, inPicture string) {
	checkout, err := os.Getwd()
	must(t, err)
	must(t, os.Symlink(filepath.Join(checkout, "examples"), filepath.Join(root, "examples")))
	dir, tools := root, t.TempDir()
	run := func(command, shown string) {
		t.Helper()
		if folder, ok := strings.CutPrefix(command, "cd "); ok {
			dir = filepath.Join(dir, folder)
			return
		}
		cmd := exec.Command("sh", "-c", command)
		cmd.Dir = dir
		if strings.HasPrefix(command, "go install ") {
			cmd.Dir = checkout
		}
		cmd.Env = append(cmd.Environ(), "GOBIN="+tools, "PATH="+tools+":"+os.Getenv("PATH"), defaultArtifacts,
			"GOFLAGS="+os.Getenv("GOFLAGS")+" -buildvcs=false", "COLUMNS=80", "LC_ALL=C.UTF-8")
		out, err := cmd.CombinedOutput()
		removeArtifacts(t, string(out))

		shouldFail := strings.Contains(shown, "FAIL") || strings.Contains(shown, "DOWN")
		if (err != nil) != shouldFail {
			t.Fatalf("%s: error %v, want a failure: %t\n%s", command, err, shouldFail, out)
		}
		for line := range strings.Lines(shown) {
			if !showsLine(string(out), line) {
				t.Fatalf("%s does not print %q:\n%s", command, line, out)
			}
		}
	}
	for _, block := range fencedBlock.FindAllStringSubmatch(tutorialPart(t, "Install raftdiag")+tutorialPart(t, part), -1) {
		switch language, text := block[1], block[2]; language {
		case "console":
			for _, step := range strings.Split(text, "\n$ ")[1:] {
				step = strings.ReplaceAll(step, "\\\n", "") // a command may continue on the next line
				command, shown, _ := strings.Cut(step, "\n")
				run(command, shown)
			}
		case "diff":
			if !strings.Contains(readPage(t, filepath.Join(dir, "incident.html")), inPicture) {
				t.Errorf("incident.html does not show %q", inPicture)
			}
			if text := tutorialPart(t, part); ciUpload.MatchString(text) { // the other part refers to these steps
				checkFailedJob(t, dir, text, shownAnswer(text), run)
			}
			applyEdit(t, dir, text)
		case "yaml":
			run(ciCommand(text), "no safety violation")
		default:
			t.Fatalf("cannot run a block of %s", language)
		}
	}
}

func tutorialPart(t *testing.T, title string) string {
	tutorials := readPage(t, "docs/TUTORIAL.md") + readPage(t, "docs/TRACING-TUTORIAL.md")
	_, rest, _ := strings.Cut(tutorials, "\n## "+title+"\n")
	text, _, _ := strings.Cut(rest, "\n## ")
	if !fencedBlock.MatchString(text) {
		t.Fatalf("the tutorial has no commands under %q", title)
	}
	return text
}

// showsLine reports whether output has the words of line, where "..." is any text. Numbers may differ, since any node can lead.
func showsLine(output, line string) bool {
	words := func(s string) string { return number.ReplaceAllString(strings.Join(strings.Fields(s), " "), "N") }
	rest, found := words(output), false
	for piece := range strings.SplitSeq(line, "...") {
		if _, rest, found = strings.Cut(rest, words(piece)); !found {
			break
		}
	}
	return found
}

func applyEdit(t *testing.T, dir, diff string) {
	name, changes, _ := strings.Cut(strings.TrimPrefix(diff, "\n--- "), "\n")
	lines := map[byte]string{}
	for line := range strings.Lines(changes) {
		lines[line[0]] += line[1:]
	}
	file := filepath.Join(dir, name)
	text := readPage(t, file)
	if n := strings.Count(text, lines['-']); n != 1 {
		t.Fatalf("%s has these lines %d times, want once:\n%s", name, n, lines['-'])
	}
	must(t, os.WriteFile(file, []byte(strings.Replace(text, lines['-'], lines['+'], 1)), 0o666))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
