package packgen

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"go/format"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// packOfRecording has the packs whose recordings go by another name.
var packOfRecording = map[model.System]model.System{"hraft": "hashicorp-raft", "ovsdb": "ovn", "jraft": "sofa-jraft"}

// pinnedLibraries are run by our own programs, whose recordings state no version. Their dependency files do.
var pinnedLibraries = []struct {
	system       model.System
	file, prefix string
}{
	{"etcd-raft", "go.mod", `go\.etcd\.io/raft/v3 v`},
	{"raft-rs", "internal/trace/rusttrace/testdata/programs/Cargo.lock", `"raft"\s+version = "`},
	{"openraft", "internal/trace/rusttrace/testdata/programs/Cargo.lock", `"openraft"\s+version = "`},
}

// listTested returns the versions of the recordings and libraries in the repository, and those of the drilled distributions.
func listTested(root string) (map[model.System][]string, error) {
	versions := map[model.System][]string{}
	paths, _ := filepath.Glob(filepath.Join(root, "fixtures/real/*/truth.json")) // the pattern is well formed
	for _, path := range paths {
		var truth struct {
			System  model.System
			Version string
		}
		data, err := os.ReadFile(path)
		if err := cmp.Or(err, json.Unmarshal(data, &truth)); err != nil {
			return nil, fmt.Errorf("read %s: %w", path, err)
		}
		name := cmp.Or(packOfRecording[truth.System], truth.System)
		if systems.Builtin(name) == nil {
			return nil, fmt.Errorf("read %s: no pack is called %q (hint: add it to packOfRecording)", path, name)
		}
		versions[name] = append(versions[name], truth.Version)
	}

	for _, l := range pinnedLibraries {
		data, err := os.ReadFile(filepath.Join(root, l.file))
		found := regexp.MustCompile(l.prefix + `(\d+\.\d+)`).FindSubmatch(data)
		if found == nil {
			return nil, cmp.Or(err, fmt.Errorf("read %s: no version of %s", l.file, l.system))
		}
		versions[l.system] = append(versions[l.system], string(found[1]))
	}

	for _, name := range systems.Names() {
		remedies, err := systems.Builtin(name).Remedies()
		if err != nil {
			return nil, err
		}
		for _, r := range remedies {
			for _, tried := range r.Tried {
				if version, ok := strings.CutPrefix(tried, string(name)+" "); ok && systems.Builtin(name).Runs != "" {
					versions[name] = append(versions[name], version)
				}
			}
		}
	}
	return versions, nil
}

func testedFile(root string) ([]byte, error) {
	versions, err := listTested(root)
	if err != nil {
		return nil, err
	}

	b := bytes.NewBufferString(header + "package tested\n\nimport \"github.com/raftdiag/raftdiag/model\"\n\n")
	b.WriteString("var versions = map[model.System][]string{\n")
	for _, name := range slices.Sorted(maps.Keys(versions)) {
		slices.Sort(versions[name])
		fmt.Fprintf(b, "%q: %s,\n", name, strings.TrimPrefix(fmt.Sprintf("%#v", slices.Compact(versions[name])), "[]string"))
	}
	return format.Source(append(b.Bytes(), "}\n"...))
}
