package steps

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
)

// ScanFiles returns the paths of the files in dir that are named like those of a scan. [Scan] may replace them.
func ScanFiles(dir string) (paths []string) {
	entries, _ := os.ReadDir(dir) // a missing directory has none
	for _, e := range entries {
		if slices.Contains([]string{factsEnd, signsEnd, partEnd}, filepath.Ext(e.Name())) {
			paths = append(paths, filepath.Join(dir, e.Name()))
		}
	}
	return paths
}

// scanName matches the names of the files that [Scan] writes, which have a hash of their log's path.
var scanName = regexp.MustCompile(`\.[0-9a-f]{12}\.`)

// CheckOutput returns a usage error if a scan into dir could replace a file that no scan has written.
func CheckOutput(dir string) error {
	for _, path := range ScanFiles(dir) {
		if !scanName.MatchString(filepath.Base(path)) {
			continue
		}
		if err := CheckReplaceable(path); err != nil {
			return err
		}
	}
	return nil
}

// CheckReplaceable returns a usage error if path is a file with content that no version of [Scan] or [Judge] has written.
func CheckReplaceable(path string) error {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() || info.Size() == 0 {
		return nil
	}

	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()

	if _, err := fmt.Fscanf(f, fileHead, new(int)); err != nil {
		return exit.Usagef("%s already exists, and is not a file of scan or judge (hint: choose another path, or remove it first)", path)
	}
	return nil
}

// InputFiles returns the paths that [Judge] and [Merge] may read for the scans in dirs: the files of the scans, and the scanned logs.
// It skips what it cannot read, since those functions report it.
func InputFiles(dirs []string) (paths []string) {
	for _, dir := range dirs {
		for _, path := range ScanFiles(dir) {
			name := filepath.Base(path)
			if Part(name) != NoPart || filepath.Ext(name) == signsEnd { // a partial report may be named like x.part
				paths = append(paths, path)
			}
			if filepath.Ext(name) == factsEnd {
				paths = append(paths, scannedLogs(dir, name)...)
			}
		}
	}
	return paths
}

// scannedLogs returns the logs that a file of facts describes.
func scannedLogs(dir, name string) (paths []string) {
	var head struct {
		State struct {
			Sources []struct {
				Name, Path string
				Copies     []string
			}
			Archives []struct{ Name string }
		}
	}
	err := sections(os.DirFS(dir), name, string(rune(tagHeader)), func(_ byte, b []byte) error { return json.Unmarshal(b, &head) })
	if err != nil {
		return nil
	}

	// A log whose lines were kept may have no path. Its name is then the path that Scan was given.
	for _, s := range head.State.Sources {
		paths = append(append(paths, s.Path, s.Name), s.Copies...)
	}
	for _, a := range head.State.Archives {
		paths = append(paths, a.Name)
	}
	return paths
}
