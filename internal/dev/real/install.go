package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
)

// A source is where a drill gets one program from.
type source interface {
	// path returns the program's path relative to the cache.
	path() string
	// install puts it there.
	install(ctx context.Context, cache string) error
}

func (p program) path() string { return p.file }

func (p program) install(ctx context.Context, _ string) error {
	_, err := p.build(ctx)
	return err
}

// A condaPackage is a package of conda-forge with a program of its name.
type condaPackage struct{ name, version string }

func (p condaPackage) path() string { return filepath.Join(p.name, "bin", p.name) }

func (p condaPackage) install(ctx context.Context, cache string) error {
	return runIn(ctx, cache, "micromamba", "create", "-q", "-y", "-p", filepath.Join(cache, p.name), "-c", "conda-forge", p.name+"="+p.version)
}

// A condaFile is another program of such a package.
type condaFile struct {
	condaPackage
	file string
}

func (f condaFile) path() string { return filepath.Join(f.name, f.file) }

// A debianPackage is unpacked into the cache, so that no service of the machine is started.
type debianPackage struct {
	name    string
	program string // below /usr
}

func (p debianPackage) path() string { return filepath.Join("debian", "usr", p.program) }

func (p debianPackage) install(ctx context.Context, cache string) error {
	dir, err := os.MkdirTemp("", "raftdiag-deb-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	return runIn(ctx, dir, "sh", "-c", `apt-get download -qq "$0" && dpkg-deb -x ./*.deb "$1"`, p.name, filepath.Join(cache, "debian"))
}

// installProduct installs the programs of p that the cache lacks.
func installProduct(ctx context.Context, p *product) error {
	return installPrograms(ctx, p.title, p.programs)
}

// installing keeps concurrent recordings from unpacking the same package.
var installing sync.Mutex

// installPrograms installs the programs that the cache lacks. title names their product in messages.
func installPrograms(ctx context.Context, title string, programs map[string]source) error {
	installing.Lock()
	defer installing.Unlock()

	cache, err := cacheDir()
	if err != nil {
		return err
	}
	for name, from := range programs {
		if _, err := os.Stat(filepath.Join(cache, from.path())); err == nil {
			continue
		}
		fmt.Printf("installing %s for %s\n", name, title)
		if err := from.install(ctx, cache); err != nil {
			return fmt.Errorf("install %s for %s: %w", name, title, err)
		}
	}
	return nil
}

func runIn(ctx context.Context, dir, name string, args ...string) error {
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", name, err, out)
	}
	return nil
}
