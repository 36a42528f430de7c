package integration

import (
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

// Conda installs packages of conda-forge, such as "seaweedfs=4.18", into one environment in the cache.
// It returns the environment's prefix, which has the programs in bin.
func Conda(t testing.TB, packages ...string) string {
	t.Helper()
	return install(t, "conda", packages, func(prefix string) {
		Require(t, "micromamba", "it installs "+strings.Join(packages, ", ")+" from conda-forge")
		args := []string{"create", "--quiet", "--yes", "--prefix", prefix, "--override-channels", "--channel", "conda-forge"}
		Run(t, exec.Command("micromamba", append(args, packages...)...))
	})
}

// Debian unpacks Debian packages, without their dependencies, into the cache, so that no service of the machine is started.
// It returns the root of the unpacked files, which has the programs in usr/bin and usr/sbin.
func Debian(t testing.TB, packages ...string) string {
	t.Helper()
	return install(t, "debian", packages, func(root string) {
		Require(t, "apt-get", "it downloads "+strings.Join(packages, ", "))
		download := exec.Command("apt-get", append([]string{"download", "-qq"}, packages...)...)
		download.Dir = t.TempDir()
		if out, err := download.CombinedOutput(); err != nil {
			t.Fatalf("download %s: %v (hint: run apt-get update)\n%s", strings.Join(packages, ", "), err, out)
		}
		files, _ := filepath.Glob(filepath.Join(download.Dir, "*.deb")) // the pattern is well-formed
		for _, file := range files {
			Run(t, exec.Command("dpkg-deb", "--extract", file, root))
		}
	})
}

// install returns the cache folder of a set of packages. It calls fill unless an earlier call has completed.
func install(t testing.TB, kind string, packages []string, fill func(dir string)) string {
	t.Helper()
	name, _, _ := strings.Cut(packages[0], "=")
	sum := sha256.Sum256([]byte(strings.Join(packages, " ")))
	dir := filepath.Join(cacheDir(t), fmt.Sprintf("%s-%s-%x", kind, name, sum[:4]))
	marker := filepath.Join(dir, ".installed")
	if _, err := os.Stat(marker); err == nil {
		return dir
	}
	t.Logf("installing %s in %s", strings.Join(packages, " "), dir)
	Must(t, os.RemoveAll(dir))
	fill(dir)
	Must(t, os.WriteFile(marker, nil, 0o644))
	return dir
}

func cacheDir(t testing.TB) string {
	t.Helper()
	cache, err := os.UserCacheDir()
	Must(t, err)
	dir := filepath.Join(cache, "raftdiag-integration")
	Must(t, os.MkdirAll(dir, 0o755))
	return dir
}

// Require fails the test unless program is in the PATH. The message includes purpose.
func Require(t testing.TB, program, purpose string) {
	t.Helper()
	if _, err := exec.LookPath(program); err != nil {
		t.Fatalf("%s is not in the PATH, and this test needs it: %s (hint: install %[1]s and run the test again)", program, purpose)
	}
}

// commands maps each of our programs to its folder in the repository.
var commands = map[string]string{
	"raftdiag":       "cmd/raftdiag",
	"raftdiag-fetch": "fetch/cmd/raftdiag-fetch",
}

// built holds the paths of the programs that this run has built.
var built sync.Map

// Binary builds one of our programs from the working tree into bin/integration, once in a run, and returns its absolute path.
func Binary(t testing.TB, name string) string {
	t.Helper()
	if path, ok := built.Load(name); ok {
		return path.(string)
	}
	source, ok := commands[name]
	if !ok {
		t.Fatalf("build %s: no such program", name)
	}
	path, err := filepath.Abs(filepath.Join("../../..", "bin", "integration", name))
	Must(t, err)
	Run(t, exec.Command("go", "-C", filepath.Join("../../..", source), "build", "-buildvcs=false", "-pgo=off", "-o", path, "."))
	built.Store(name, path)
	return path
}
