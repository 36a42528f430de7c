package goshim

import (
	"bytes"
	"debug/buildinfo"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

var majorVersion = regexp.MustCompile(`/v([2-9]|\d\d+)$`)

// outputs returns the paths at which a call may leave programs.
func (c *Call) outputs() (paths []string) {
	out := c.abs(c.flags["o"]) // a file or a directory
	for _, p := range c.Packages {
		name := path.Base(majorVersion.ReplaceAllString(p.ImportPath, ""))
		if c.namesFiles() {
			name = strings.TrimSuffix(filepath.Base(c.Patterns[0]), ".go")
		}

		switch {
		case p.DepOnly:
		case c.Verb == "install":
			paths = append(paths, p.Target)
		case c.Verb == "build":
			paths = append(paths, out, filepath.Join(out, name+c.GoEnv.GOEXE))
		case c.Verb == "test" && c.has("c", "o"):
			if c.namesFiles() {
				name = p.Name
			}
			paths = append(paths, out, filepath.Join(out, name+".test"+c.GoEnv.GOEXE))
		}
	}
	return paths
}

// isTracedProgram checks an output before it is removed: its build may have failed, or a plain one may have replaced it.
func isTracedProgram(path string, since time.Time) bool {
	if info, err := os.Lstat(path); err != nil || !info.Mode().IsRegular() || info.ModTime().Before(since.Truncate(time.Second)) {
		return false
	}

	content, _ := os.ReadFile(path) // then it stays
	_, err := buildinfo.Read(bytes.NewReader(content))
	return err == nil && bytes.Contains(content, []byte(DirVariable))
}
