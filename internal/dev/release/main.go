// Command release builds what a release publishes: archives for each platform, deb
// and rpm packages, manifests for Homebrew and krew, a list of all linked modules and
// the checksums. Two runs on one commit with one Go release give the same bytes.
//
//	go -C internal/dev/release run . -version v1.2.3 -out ../../../dist
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"
)

// A platform is an operating system and an architecture, as Go names them.
type platform struct{ OS, Arch string }

func (p platform) String() string { return p.OS + "_" + p.Arch }

var platforms = []platform{
	{"linux", "amd64"}, {"linux", "arm64"}, {"darwin", "amd64"}, {"darwin", "arm64"}, {"windows", "amd64"}, {"windows", "arm64"},
}

// A release holds the state shared by all artifacts.
type release struct {
	root, out string
	version   string    // v1.2.3
	time      time.Time // the commit time, used for every file in an archive
	shared    []entry   // what each archive holds besides the program
	made      []string  // names of the published files, in out
}

// Number returns the version without its "v", as packages need it.
func (r *release) Number() string { return strings.TrimPrefix(r.version, "v") }

// publish returns the path for a published file and notes its name.
func (r *release) publish(name string) string {
	r.made = append(r.made, name)
	return filepath.Join(r.out, name)
}

func main() {
	version := flag.String("version", "", "the release's `VERSION`, as its tag names it (default: git describe)")
	out := flag.String("out", "dist", "`DIR` to write to; what it holds is removed")
	only := flag.String("only", "", "build only these `PLATFORMS`, as in linux_amd64,windows_arm64")
	flag.Parse()
	if err := run(*version, *out, *only); err != nil {
		fmt.Fprintf(os.Stderr, "release: %v\n", err)
		os.Exit(1)
	}
}

func run(version, out, only string) error {
	chosen, err := choose(only)
	if err != nil {
		return err
	}

	r, err := newRelease(version, out)
	if err != nil {
		return err
	}

	programs := map[platform]string{}
	for _, p := range chosen {
		fmt.Printf("build %s\n", p)
		if programs[p], err = r.build(p, ".", "raftdiag"); err != nil {
			return err
		}
	}

	host := platform{runtime.GOOS, runtime.GOARCH}
	if programs[host] == "" {
		if programs[host], err = r.build(host, ".", "raftdiag"); err != nil {
			return err
		}
	}

	if r.shared, err = r.documents(programs[host]); err != nil {
		return err
	}

	archives := map[platform]string{}
	for _, p := range chosen {
		if archives[p], err = r.archive(p, programs[p], r.shared); err != nil {
			return err
		}
		if p.OS == "linux" {
			if err := r.packages(p, programs[p]); err != nil {
				return err
			}
		}
	}

	fetchers, err := r.archiveFetch(chosen)
	if err != nil {
		return err
	}
	if err := errors.Join(r.sbom("raftdiag", module, chosen, programs), r.sbom("raftdiag-fetch", module+"/fetch", chosen, fetchers)); err != nil {
		return err
	}

	if len(chosen) == len(platforms) { // a manifest names the archives of all
		if err := r.manifests(archives); err != nil {
			return err
		}
	}

	if err := r.checksums(); err != nil {
		return err
	}

	fmt.Printf("%s: %d files in %s\n", r.version, len(r.made), r.out)
	return nil
}

// archiveFetch builds raftdiag-fetch and returns its programs. It gets archives of its own,
// since it connects to servers and raftdiag does not.
func (r *release) archiveFetch(chosen []platform) (map[platform]string, error) {
	license := slices.DeleteFunc(slices.Clone(r.shared), func(e entry) bool { return e.name != "LICENSE" })
	programs := map[platform]string{}
	for _, p := range chosen {
		fmt.Printf("build raftdiag-fetch %s\n", p)
		program, err := r.build(p, "fetch", "raftdiag-fetch")
		if err != nil {
			return nil, err
		}
		if _, err := r.archive(p, program, license); err != nil {
			return nil, err
		}
		programs[p] = program
	}
	return programs, nil
}

// choose returns the platforms that the list names, or all.
func choose(only string) ([]platform, error) {
	if only == "" {
		return platforms, nil
	}

	var chosen []platform
	for name := range strings.SplitSeq(only, ",") {
		i := slices.IndexFunc(platforms, func(p platform) bool { return p.String() == name })
		if i < 0 {
			return nil, fmt.Errorf("no platform %q; there are %v", name, platforms)
		}
		chosen = append(chosen, platforms[i])
	}
	return chosen, nil
}
