package libtrace

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/raftdiag/raftdiag/internal/trace/goshim"
)

// makeEditable returns a directory of the package in which an overlay is allowed, and makes the build use it.
func makeEditable(ctx context.Context, c *goshim.Call, o *goshim.Overlay, p *goshim.Package) (string, error) {
	m := p.Module
	if p.IsLocal() || m.Dir == "" || !strings.HasPrefix(p.Dir, m.Dir) { // or vendored
		return p.Dir, nil
	}

	dir, err := cacheModule(ctx, c, m)
	if err != nil {
		return "", fmt.Errorf("copy the module: %w", err)
	}

	goMods := cmp.Or(c.Flag("modfile"), c.GoEnv.GOMOD)
	if work := c.GoEnv.GOWORK; filepath.IsAbs(work) {
		// Older versions of Go read go.work only from disk, and then all its modules must agree.
		goMods, err = c.Tool(ctx, "list", "-m", "-f={{.GoMod}}")
		err = cmp.Or(err, addReplace(o, work, true, m, dir))
	}

	for path := range strings.SplitSeq(goMods, "\n") {
		if !filepath.IsAbs(path) {
			path = filepath.Join(c.Dir, path)
		}
		err = cmp.Or(err, addReplace(o, path, false, m, dir))
	}
	return dir + p.Dir[len(m.Dir):], err
}

// cacheModule returns a copy of m that is kept for later runs, because the build cache recognises a package by its path.
func cacheModule(ctx context.Context, c *goshim.Call, m *goshim.Module) (string, error) {
	if cache, err := os.UserCacheDir(); err == nil {
		if dir, err := copyModule(m, cache); err == nil {
			return dir, nil
		}
	}

	// A container may have no writable home, but it has a build cache.
	cache, err := c.Tool(ctx, "env", "GOCACHE")
	if err != nil {
		return "", err
	}
	return copyModule(m, cache)
}

// copyModule returns a copy of m in a cache directory. Concurrent builds see it whole or not at all.
func copyModule(m *goshim.Module, cache string) (string, error) {
	parent := filepath.Join(cache, "raftdiag", "modules")

	// The path ends as in the module cache, by which stack traces show that it is not the user's code.
	dir := filepath.Join(parent, fmt.Sprintf("%.4x", sha256.Sum256([]byte(m.Dir))), "pkg", "mod", m.Path+"@"+m.Version)
	exists := func() bool {
		_, err := os.Stat(filepath.Join(dir, "go.mod"))
		return err == nil
	}
	if exists() {
		return dir, nil
	}

	goMod, err := os.ReadFile(m.GoMod) // the go command generates it for a module that has none
	if err = cmp.Or(err, os.MkdirAll(filepath.Dir(dir), 0o777)); err != nil {
		return "", err
	}

	partial, err := os.MkdirTemp(parent, "partial-*")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(partial)

	if err := cmp.Or(os.CopyFS(partial, os.DirFS(m.Dir)), os.WriteFile(filepath.Join(partial, "go.mod"), goMod, 0o666)); err != nil {
		return "", err
	}
	if err := os.Rename(partial, dir); err != nil && !exists() { // another build may have been first
		return "", err
	}
	return dir, nil
}

// addReplace points go.mod or go.work at the copy of m. It replaces only the selected version, which keeps the module graph:
//
//	replace go.etcd.io/raft/v3 v3.6.0 => DIR
func addReplace(o *goshim.Overlay, path string, isWork bool, m *goshim.Module, dir string) (err error) {
	text := o.Files[path]
	if text == nil {
		if text, err = os.ReadFile(path); err != nil {
			return err
		}
	}

	if isWork {
		f, err := modfile.ParseWork(path, text, nil)
		if err != nil {
			return err
		}
		_ = f.AddReplace(m.Path, m.Version, dir, "") // it never fails
		o.Files[path] = modfile.Format(f.Syntax)
	} else {
		f, err := modfile.Parse(path, text, nil)
		if err != nil {
			return err
		}
		_ = f.AddReplace(m.Path, m.Version, dir, "")
		o.Files[path] = modfile.Format(f.Syntax)
	}
	return nil
}
