package rusttrace

import (
	"cmp"
	"crypto/rand"
	"os"
	"path/filepath"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/trace/leftover"
	"github.com/raftdiag/raftdiag/internal/trace/shim"
)

// TakePrograms returns the programs with hooks that the command leaves. The caller may change their times without causing a rebuild.
func (s *Session) TakePrograms() (paths []string) {
	for _, target := range s.notes(targetNotes) {
		paths = append(paths, tracedPrograms(target)...)
	}
	for _, path := range paths {
		_ = unlinkFromBuild(path) // then the next traced build links it again
	}

	for _, dir := range s.notes(installNotes) {
		paths = append(paths, leftover.Find(dir, s.began)...)
	}
	return paths
}

// tracedPrograms returns the programs with hooks that a user could take from a target directory. It leaves out those that
// only cargo runs, which have a hash in their names.
func tracedPrograms(target string) (paths []string) {
	walkFiles(target, []string{"deps", "build", "tmp"}, func(path string) {
		isProgram := slices.Contains([]string{"", ".exe", ".so", ".dylib", ".dll", ".a"}, filepath.Ext(path))
		_, isHashed := crateOf(shim.Name(path))
		if isProgram && !isHashed && fileContains(path, dirVariable) {
			paths = append(paths, path)
		}
	})
	return paths
}

// unlinkFromBuild replaces a program by a copy. It is a hard link to the file by whose time cargo decides what to build.
func unlinkFromBuild(path string) error {
	info, statErr := os.Stat(path)
	content, readErr := os.ReadFile(path)
	if err := cmp.Or(statErr, readErr); err != nil {
		return err
	}

	copied := path + ".raftdiag-" + rand.Text()
	defer os.Remove(copied)
	if err := overwrite.WriteNew(copied, content, info.Mode()); err != nil {
		return err
	}
	return os.Rename(copied, path)
}

// noteInstall tells the session where a cargo install puts its programs.
func (c cargoCommand) noteInstall() {
	home, _ := os.UserHomeDir() // without one, cargo needs CARGO_HOME
	root := cmp.Or(option(c.args, "--root"), os.Getenv("CARGO_INSTALL_ROOT"), os.Getenv("CARGO_HOME"), filepath.Join(home, ".cargo"))
	if dir, err := filepath.Abs(filepath.Join(root, "bin")); err == nil {
		note(installNotes, dir)
	}

	// Its configuration may name another folder, and cargo keeps a version that it has installed from a registry.
	note(warningNotes, "cargo install ran with tracing (hint: before you deploy the program, run cargo install --force without --trace)")
}
