package steps

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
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
