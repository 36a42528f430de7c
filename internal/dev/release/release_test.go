package main

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/blakesmith/ar"
	"github.com/ulikunitz/xz"
	"go.yaml.in/yaml/v3"
)

// makeRelease writes all files of a release whose program is this test.
func makeRelease(t *testing.T) *release {
	t.Helper()
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	r := &release{root: root, out: t.TempDir(), version: "v1.2.3", time: time.Unix(1_800_000_000, 0).UTC(), shared: []entry{
		{name: "LICENSE", data: []byte("free\n")}, {name: "man/raftdiag.1", data: []byte(".TH\n")},
		{name: "completions/raftdiag.zsh", data: []byte("#compdef raftdiag\n")},
	}}
	small := filepath.Join(t.TempDir(), "raftdiag")
	if err := os.WriteFile(small, []byte("program"), 0o600); err != nil {
		t.Fatal(err)
	}
	archives, programs := map[platform]string{}, map[platform]string{}
	for _, p := range platforms {
		programs[p] = program
		if archives[p], err = r.archive(p, small, r.shared); err != nil {
			t.Fatal(err)
		}
		if p.OS == "linux" {
			if err := r.packages(p, small); err != nil {
				t.Fatal(err)
			}
		}
	}
	if err := errors.Join(r.sbom("raftdiag", module, platforms, programs), r.manifests(archives), r.checksums()); err != nil {
		t.Fatal(err)
	}
	return r
}

func TestSameBytes(t *testing.T) {
	a, b := makeRelease(t), makeRelease(t)
	if len(a.made) != 6+4+1+2+1 {
		t.Errorf("files: %v", a.made)
	}
	for _, name := range a.made {
		if x, y := read(t, a, name), read(t, b, name); !bytes.Equal(x, y) {
			t.Errorf("%s differs between two runs", name)
		}
	}
}

func read(t *testing.T, r *release, name string) []byte {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(r.out, name))
	if err != nil {
		t.Fatal(err)
	}
	return data
}

func TestArchives(t *testing.T) {
	r := makeRelease(t)
	want := "raftdiag LICENSE man/raftdiag.1 completions/raftdiag.zsh"

	z, err := gzip.NewReader(bytes.NewReader(read(t, r, "raftdiag_1.2.3_linux_arm64.tar.gz")))
	if err != nil {
		t.Fatal(err)
	}
	if got := tarNames(t, z); got != want {
		t.Errorf("tar.gz holds %s", got)
	}

	data := read(t, r, "raftdiag_1.2.3_windows_amd64.zip")
	files, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, f := range files.File {
		names = append(names, f.Name)
	}
	if got := strings.Join(names, " "); got != want {
		t.Errorf("zip holds %s", got)
	}
}

// tarNames lists the files of an archive, then its links; the first must be executable.
func tarNames(t *testing.T, r io.Reader) string {
	t.Helper()
	var names, links []string
	for files := tar.NewReader(r); ; {
		h, err := files.Next()
		if errors.Is(err, io.EOF) {
			return strings.Join(append(names, links...), " ")
		}
		if err != nil {
			t.Fatal(err)
		}
		if h.Typeflag == tar.TypeSymlink {
			links = append(links, h.Name+"->"+h.Linkname)
		}
		if h.Typeflag != tar.TypeReg {
			continue
		}
		if len(names) == 0 && h.Mode != 0o755 {
			t.Errorf("%s has mode %o", h.Name, h.Mode)
		}
		names = append(names, h.Name)
	}
}

func TestDeb(t *testing.T) {
	r := makeRelease(t)
	parts := ar.NewReader(bytes.NewReader(read(t, r, "raftdiag_1.2.3_linux_amd64.deb")))
	for {
		h, err := parts.Next()
		if err != nil {
			t.Fatalf("no data: %v", err)
		}
		if !strings.HasPrefix(h.Name, "data.tar.xz") {
			continue
		}
		x, err := xz.NewReader(parts)
		if err != nil {
			t.Fatal(err)
		}
		want := "./usr/bin/raftdiag ./usr/share/doc/raftdiag/copyright ./usr/share/man/man1/raftdiag.1.gz ./usr/share/zsh/vendor-completions/_raftdiag ./usr/bin/kubectl-raftdiag->raftdiag"
		if got := tarNames(t, x); got != want {
			t.Errorf("deb holds %s", got)
		}
		return
	}
}

// Each URL in a manifest refers to a file of the release, with the right checksum.
func TestManifests(t *testing.T) {
	r := makeRelease(t)
	sums := string(read(t, r, "SHA256SUMS"))

	var krew struct {
		Spec struct {
			Version   string
			Platforms []struct{ URI, SHA256, Bin string }
		}
	}
	if err := yaml.Unmarshal(read(t, r, "raftdiag.yaml"), &krew); err != nil {
		t.Fatal(err)
	}
	if krew.Spec.Version != "v1.2.3" || len(krew.Spec.Platforms) != len(platforms) {
		t.Errorf("krew: %+v", krew)
	}
	var found [][2]string
	for _, p := range krew.Spec.Platforms {
		found = append(found, [2]string{p.URI, p.SHA256})
	}
	brew := regexp.MustCompile(`url "(.+)"\n +sha256 "(.+)"`).FindAllStringSubmatch(string(read(t, r, "raftdiag.rb")), -1)
	if len(brew) != 4 {
		t.Errorf("brew: %v", brew)
	}
	for _, m := range brew {
		found = append(found, [2]string{m[1], m[2]})
	}
	for _, f := range found {
		name, ok := strings.CutPrefix(f[0], "https://github.com/raftdiag/raftdiag/releases/download/v1.2.3/")
		if !ok || !strings.Contains(sums, f[1]+"  "+name+"\n") {
			t.Errorf("%s with %s is not in\n%s", f[0], f[1], sums)
		}
	}
}

func TestSBOM(t *testing.T) {
	r := makeRelease(t)
	var bom struct {
		Components []component
	}
	if err := json.Unmarshal(read(t, r, "raftdiag_1.2.3.cdx.json"), &bom); err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, c := range bom.Components {
		names = append(names, c.Name)
		if c.PURL != "pkg:golang/"+c.Name+"@"+strings.ReplaceAll(c.Version, "+", "%2B") {
			t.Errorf("%+v", c)
		}
	}
	if all := strings.Join(names, " "); !strings.Contains(all, "std") || !strings.Contains(all, "github.com/goreleaser/nfpm/v2") {
		t.Errorf("components: %s", all)
	}
}

// A directory with anything but a release in it is left alone.
func TestEmpty(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "thesis.txt")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := empty(dir); err == nil {
		t.Error("emptied")
	}
	if _, err := os.Stat(file); err != nil {
		t.Error(err)
	}
	fresh := filepath.Join(dir, "dist")
	for range 2 {
		if err := empty(fresh); err != nil {
			t.Error(err)
		}
	}
}

// A release that is older than what the module hashicorptrace requires could not be used
// with it.
func TestCheckModules(t *testing.T) {
	if err := checkModules("../../..", "v0.9.0"); err == nil || !strings.Contains(err.Error(), "requires") {
		t.Errorf("v0.9.0: %v", err)
	}
	if err := checkModules("../../..", "v1.0.0"); err != nil {
		t.Error(err)
	}
}
