// Command generate compiles the built-in packs into Go. Run it with go generate ./systems.
// It does not import package parser, so it builds whatever state the generated rules are in.
package main

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/raftdiag/raftdiag/internal/dev/packgen"
)

func main() {
	if err := run(".."); err != nil {
		fmt.Fprintln(os.Stderr, "generate:", err)
		os.Exit(1)
	}
}

func run(root string) error {
	files, err := packgen.Files(root)
	if err != nil {
		return err
	}
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(root, name), content, 0o644); err != nil {
			return err
		}
	}
	return nil
}
