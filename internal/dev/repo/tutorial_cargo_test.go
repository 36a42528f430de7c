//go:build cargo && unix

package repo

import (
	"os"
	"path/filepath"
	"testing"
)

func TestTutorialInRust(t *testing.T) {
	// Cargo gives the fixed copy the same artifacts as the example in a shared target folder, unless their profiles differ.
	root := t.TempDir()
	must(t, os.Mkdir(filepath.Join(root, ".cargo"), 0o777))
	must(t, os.WriteFile(filepath.Join(root, ".cargo/config.toml"), []byte("profile.dev.package.raftrscounter.codegen-units = 7\n"), 0o666))
	followTutorial(t, root, "In Rust", "self.raw.advance(ready)")
}
