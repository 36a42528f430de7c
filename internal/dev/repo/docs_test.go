package repo

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	codeBlock = regexp.MustCompile("(?ms)^ *```.*?^ *```|^    [^\n]*")
	codeSpan  = regexp.MustCompile("`[^`]*`")
	link      = regexp.MustCompile(`\]\(([^) ]+)\)|\b(?:src|srcset)="([^"]+)"`)
	heading   = regexp.MustCompile(`(?m)^#+ (.*)$`)
	notInSlug = regexp.MustCompile(`[^\pL\pN _-]`)
	// glossaryTerm matches the terms that CONTRIBUTING.md defines.
	glossaryTerm = regexp.MustCompile(`(?i)\b(pack|dialect|envelope|sign|hole|voice|gate)s?\b`)
)

func glob(t *testing.T, patterns ...string) []string {
	t.Helper()
	var files []string
	for _, pattern := range patterns {
		matches, err := filepath.Glob(pattern)
		if err != nil || len(matches) == 0 {
			t.Fatalf("no file matches %s: %v", pattern, err)
		}
		files = append(files, matches...)
	}
	return files
}

func readPage(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// prose returns a Markdown file without its code blocks.
func prose(t *testing.T, file string) string {
	t.Helper()
	return codeBlock.ReplaceAllString(readPage(t, file), "")
}

// anchors returns the fragments that GitHub generates for the headings of a Markdown file.
func anchors(t *testing.T, file string) []string {
	t.Helper()
	var slugs []string
	for _, m := range heading.FindAllStringSubmatch(prose(t, file), -1) {
		slugs = append(slugs, strings.ReplaceAll(notInSlug.ReplaceAllString(strings.ToLower(m[1]), ""), " ", "-"))
	}
	return slugs
}

func TestDocsAreIndexed(t *testing.T) {
	_, index, _ := strings.Cut(readPage(t, "README.md"), "\n## Documentation\n")
	for _, page := range glob(t, "docs/*.md") {
		if !strings.Contains(index, "]("+filepath.ToSlash(page)+")") {
			t.Errorf("the index in README.md lacks %s", page)
		}
	}
}

func TestDocsLinks(t *testing.T) {
	for _, file := range glob(t, "*.md", "*/*.md", "fixtures/real/*.md", "internal/*/README.md", "internal/dev/real/*.md") {
		for _, m := range link.FindAllStringSubmatch(codeSpan.ReplaceAllString(prose(t, file), ""), -1) {
			address := m[1] + m[2]
			if strings.Contains(address, "://") {
				continue
			}
			path, fragment, _ := strings.Cut(address, "#")
			target := file
			if path != "" {
				target = filepath.Join(filepath.Dir(file), path)
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s: broken link to %s", file, address)
			} else if fragment != "" && !slices.Contains(anchors(t, target), fragment) {
				t.Errorf("%s: no heading matches the link to %s", file, address)
			}
		}
	}
}

// Pages for users do not depend on the contributors' glossary.
func TestDocsAvoidGlossaryTerms(t *testing.T) {
	for _, file := range glob(t, "README.md", "docs/*.md") {
		if filepath.Base(file) == "FORMATS.md" {
			continue
		}
		if terms := glossaryTerm.FindAllString(codeSpan.ReplaceAllString(prose(t, file), ""), -1); terms != nil {
			t.Errorf("%s uses %q, which only CONTRIBUTING.md defines", file, terms)
		}
	}
}
