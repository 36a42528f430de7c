package main

import (
	"debug/buildinfo"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
)

// A component is a CycloneDX component.
type component struct {
	Type    string `json:"type"`
	Ref     string `json:"bom-ref"`
	Name    string `json:"name"`
	Version string `json:"version"`
	PURL    string `json:"purl"`
}

func goComponent(kind, path, version string) component {
	purl := fmt.Sprintf("pkg:golang/%s@%s", path, strings.ReplaceAll(version, "+", "%2B"))
	return component{Type: kind, Ref: purl, Name: path, Version: version, PURL: purl}
}

// sbom writes a CycloneDX list of the modules in the programs' build info, for vulnerability scanners.
func (r *release) sbom(command, ofModule string, chosen []platform, programs map[platform]string) error {
	linked := map[string]component{}
	for _, p := range chosen {
		info, err := buildinfo.ReadFile(programs[p])
		if err != nil {
			return err
		}
		std := goComponent("library", "std", strings.TrimPrefix(info.GoVersion, "go"))
		linked[std.Ref] = std
		for _, m := range info.Deps {
			if m.Replace != nil {
				m = m.Replace
			}
			c := goComponent("library", m.Path, m.Version)
			linked[c.Ref] = c
		}
	}

	type metadata struct {
		Timestamp string    `json:"timestamp"`
		Component component `json:"component"`
	}

	type dependency struct {
		Ref       string   `json:"ref"`
		DependsOn []string `json:"dependsOn"`
	}

	refs := slices.Sorted(maps.Keys(linked))
	components := make([]component, len(refs))
	for i, ref := range refs {
		components[i] = linked[ref]
	}

	self := goComponent("application", ofModule, r.version)
	data, err := json.MarshalIndent(struct {
		Format       string       `json:"bomFormat"`
		Spec         string       `json:"specVersion"`
		Version      int          `json:"version"`
		Metadata     metadata     `json:"metadata"`
		Components   []component  `json:"components"`
		Dependencies []dependency `json:"dependencies"`
	}{
		"CycloneDX", "1.6", 1, metadata{r.time.Format("2006-01-02T15:04:05Z"), self}, components, []dependency{{self.Ref, refs}},
	}, "", "  ")

	if err != nil {
		return err
	}
	return os.WriteFile(r.publish(fmt.Sprintf("%s_%s.cdx.json", command, r.Number())), append(data, '\n'), 0o644)
}
