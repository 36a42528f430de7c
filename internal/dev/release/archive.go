package main

import (
	"archive/tar"
	"archive/zip"
	"compress/gzip"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// An entry is one file of an archive.
type entry struct {
	name       string
	data       []byte
	executable bool
}

func (e *entry) mode() os.FileMode {
	if e.executable {
		return 0o755
	}
	return 0o644
}

// archive packs the program with the documents, and returns the archive's name, which
// begins with the program's.
func (r *release) archive(p platform, program string, documents []entry) (string, error) {
	data, err := os.ReadFile(program)
	if err != nil {
		return "", err
	}

	entries := append([]entry{{name: filepath.Base(program), data: data, executable: true}}, documents...)
	command := strings.TrimSuffix(filepath.Base(program), ".exe")
	name, pack := fmt.Sprintf("%s_%s_%s.tar.gz", command, r.Number(), p), writeTar
	if p.OS == "windows" {
		name, pack = fmt.Sprintf("%s_%s_%s.zip", command, r.Number(), p), writeZip
	}

	f, err := os.Create(r.publish(name))
	if err != nil {
		return "", err
	}
	defer f.Close()

	if err := pack(f, entries, r.time); err != nil {
		return "", fmt.Errorf("%s: %w", name, err)
	}
	return name, f.Close()
}

// writeTar writes the entries in order, owned by root and with the modification time at.
func writeTar(w io.Writer, entries []entry, at time.Time) error {
	z, err := gzip.NewWriterLevel(w, gzip.BestCompression)
	if err != nil {
		return err
	}

	t := tar.NewWriter(z)
	for _, e := range entries {
		err := t.WriteHeader(&tar.Header{
			Typeflag: tar.TypeReg, Name: e.name, Size: int64(len(e.data)), Mode: int64(e.mode()), ModTime: at, Format: tar.FormatUSTAR,
		})
		if err != nil {
			return err
		}
		if _, err := t.Write(e.data); err != nil {
			return err
		}
	}

	if err := t.Close(); err != nil {
		return err
	}
	return z.Close()
}

func writeZip(w io.Writer, entries []entry, at time.Time) error {
	z := zip.NewWriter(w)
	for _, e := range entries {
		h := &zip.FileHeader{Name: e.name, Method: zip.Deflate, Modified: at}
		h.SetMode(e.mode())
		f, err := z.CreateHeader(h)
		if err != nil {
			return err
		}
		if _, err := f.Write(e.data); err != nil {
			return err
		}
	}
	return z.Close()
}
