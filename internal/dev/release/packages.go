package main

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"os"
	"path/filepath"

	"github.com/goreleaser/nfpm/v2"
	"github.com/goreleaser/nfpm/v2/deb"
	"github.com/goreleaser/nfpm/v2/files"
	"github.com/goreleaser/nfpm/v2/rpm"
)

// installed maps each document to its path in a package.
var installed = map[string]string{
	"LICENSE":                   "/usr/share/doc/raftdiag/copyright",
	"completions/raftdiag.bash": "/usr/share/bash-completion/completions/raftdiag",
	"completions/raftdiag.fish": "/usr/share/fish/vendor_completions.d/raftdiag.fish",
	"completions/raftdiag.zsh":  "/usr/share/zsh/vendor-completions/_raftdiag",
	"man/raftdiag.1":            "/usr/share/man/man1/raftdiag.1.gz",
}

// packages writes the deb and the rpm of a Linux program.
func (r *release) packages(p platform, program string) error {
	dir, err := os.MkdirTemp("", "raftdiag")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)

	for _, kind := range []struct {
		name     string
		packager nfpm.Packager
	}{{"deb", deb.Default}, {"rpm", rpm.DefaultRPM}} {
		info, err := r.info(p, program, dir, kind.name)
		if err != nil {
			return err
		}
		if err := nfpm.PrepareForPackager(info, kind.name); err != nil {
			return err
		}

		var b bytes.Buffer
		if err := kind.packager.Package(info, &b); err != nil {
			return fmt.Errorf("%s for %s: %w", kind.name, p, err)
		}

		name := fmt.Sprintf("raftdiag_%s_%s.%s", r.Number(), p, kind.name)
		if err := os.WriteFile(r.publish(name), b.Bytes(), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// info describes the package; dir keeps the files that go into it.
func (r *release) info(p platform, program, dir, kind string) (*nfpm.Info, error) {
	contents := files.Contents{{Source: program, Destination: "/usr/bin/raftdiag", FileInfo: &files.ContentFileInfo{Mode: 0o755, MTime: r.time}}}
	contents = append(contents, &files.Content{Type: files.TypeSymlink, Source: "raftdiag", Destination: "/usr/bin/kubectl-raftdiag", FileInfo: &files.ContentFileInfo{MTime: r.time}})
	for i, e := range r.shared {
		to, ok := installed[e.name]
		if !ok {
			continue
		}
		if kind == "rpm" && e.name == "completions/raftdiag.zsh" {
			to = "/usr/share/zsh/site-functions/_raftdiag"
		}

		data := e.data
		if filepath.Ext(to) == ".gz" {
			data = compressed(data)
		}

		from := filepath.Join(dir, fmt.Sprint(i))
		if err := os.WriteFile(from, data, 0o644); err != nil {
			return nil, err
		}
		contents = append(contents, &files.Content{Source: from, Destination: to, FileInfo: &files.ContentFileInfo{Mode: 0o644, MTime: r.time}})
	}

	return nfpm.WithDefaults(&nfpm.Info{
		Name: "raftdiag", Arch: p.Arch, Platform: p.OS, Version: r.version, MTime: r.time, DisableGlobbing: true,
		Section: "admin", Priority: "optional", Maintainer: "The raftdiag project", Homepage: "https://" + module, License: "Apache-2.0",
		Description: "diagnose a stuck Raft cluster from its logs\nReads the logs of etcd, Consul, Vault, NATS, TiKV, CockroachDB and other systems\nthat use Raft, and names the failure point, the proof and what to do first.",
		Overridables: nfpm.Overridables{
			Contents: contents,
			Deb:      nfpm.Deb{Compression: "xz"},
			RPM:      nfpm.RPM{Compression: "xz", BuildHost: "localhost", Summary: "diagnose a stuck Raft cluster from its logs"},
		},
	}), nil
}

func compressed(data []byte) []byte {
	var b bytes.Buffer
	z, _ := gzip.NewWriterLevel(&b, gzip.BestCompression) // fails on a wrong level only
	_, _ = z.Write(data)                                  // a Buffer never fails
	_ = z.Close()
	return b.Bytes()
}
