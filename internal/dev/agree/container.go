package agree

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/raftdiag/raftdiag/diagnose"
)

func checkContainer(s *subject) (breaches []string, applies bool) {
	if len(s.texts) != 1 || !bytes.Contains(s.texts[0], []byte(`"raftdiag_test"`)) {
		return nil, false
	}

	folder, err := os.MkdirTemp("", "agree-*")
	if err != nil {
		return []string{err.Error()}, true
	}
	defer os.RemoveAll(folder)

	paths, err := writeContainers(folder, s.texts[0])
	if err != nil {
		return []string{err.Error()}, true
	}

	// The outcome of the test must come from the trace, so none is given.
	var plain string
	for i, path := range append(paths, "-") {
		r, err := diagnose.Read(s.ctx, []string{path}, diagnose.Options{Stdin: bytes.NewReader(s.texts[0]), Workers: 1})
		if err != nil {
			return []string{fmt.Sprintf("read %s: %v", filepath.Base(path), err)}, true
		}

		said := fmt.Sprintf("%s: %s (test: %s)", r.Answer.State, r.Answer.Headline, r.Groups[0].TestRun.Outcome)
		if i == 0 {
			plain = said
		} else if said != plain {
			breaches = append(breaches, fmt.Sprintf("%q becomes %q in %s", plain, said, filepath.Base(path)))
		}
	}
	return breaches, true
}

// writeContainers writes a trace as a plain file, a gzip file and a zip archive, and returns their paths in that order.
func writeContainers(folder string, trace []byte) ([]string, error) {
	var gzipped, zipped bytes.Buffer

	// The level and the name are valid, and writes to memory succeed.
	packer, _ := gzip.NewWriterLevel(&gzipped, gzip.BestSpeed)
	_, _ = packer.Write(trace)
	_ = packer.Close()

	archive := zip.NewWriter(&zipped)
	member, _ := archive.CreateHeader(&zip.FileHeader{Name: "trace.log", Method: zip.Store})
	_, _ = member.Write(trace)
	_ = archive.Close()

	paths := []string{filepath.Join(folder, "trace.log"), filepath.Join(folder, "trace.log.gz"), filepath.Join(folder, "artifact.zip")}
	return paths, errors.Join(
		os.WriteFile(paths[0], trace, 0o600),
		os.WriteFile(paths[1], gzipped.Bytes(), 0o600),
		os.WriteFile(paths[2], zipped.Bytes(), 0o600),
	)
}
