package main

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"text/template"
)

// manifests fills the templates of internal/dev/packaging/ with the addresses and the checksums of
// the archives.
func (r *release) manifests(archives map[platform]string) error {
	funcs := template.FuncMap{
		"url": func(os, arch string) string {
			return fmt.Sprintf("https://%s/releases/download/%s/%s", module, r.version, archives[platform{os, arch}])
		},
		"sha256": func(os, arch string) (string, error) { return r.sha256(archives[platform{os, arch}]) },
	}

	for _, name := range []string{"raftdiag.rb", "raftdiag.yaml"} {
		source := filepath.Join(r.root, "internal/dev/packaging", name+".tmpl")
		t, err := template.New(name + ".tmpl").Funcs(funcs).Option("missingkey=error").ParseFiles(source)
		if err != nil {
			return err
		}

		var b bytes.Buffer
		if err := t.Execute(&b, struct {
			Tag, Number, Module string
			Platforms           []platform
		}{r.version, r.Number(), module, platforms}); err != nil {
			return err
		}

		if err := os.WriteFile(r.publish(name), b.Bytes(), 0o644); err != nil {
			return err
		}
	}
	return nil
}

func (r *release) sha256(name string) (string, error) {
	data, err := os.ReadFile(filepath.Join(r.out, name))
	return fmt.Sprintf("%x", sha256.Sum256(data)), err
}

// checksums writes SHA256SUMS, which sha256sum -c reads.
func (r *release) checksums() error {
	var b bytes.Buffer
	for _, name := range slices.Sorted(slices.Values(r.made)) {
		sum, err := r.sha256(name)
		if err != nil {
			return err
		}
		fmt.Fprintf(&b, "%s  %s\n", sum, name)
	}
	return os.WriteFile(r.publish("SHA256SUMS"), b.Bytes(), 0o644)
}
