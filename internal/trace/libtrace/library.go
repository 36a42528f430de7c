package libtrace

import (
	"slices"
	"strings"
)

// A library is a Raft library for which there are hooks.
type library struct {
	name    string   // in the names of its segments
	paths   []string // under which it is imported
	adapter string   // the import path of the package with which a program traces it by hand
	hook    func(*source)
}

var libraries = []*library{etcd, hashicorp}

func findLibrary(importPath string) *library {
	if _, vendored, ok := strings.Cut(importPath, "/vendor/"); ok { // in GOPATH mode
		importPath = vendored
	}
	for _, l := range libraries {
		if slices.Contains(l.paths, importPath) {
			return l
		}
	}
	return nil
}

// IsLibrary reports whether an import path is that of a library with hooks.
func IsLibrary(importPath string) bool { return findLibrary(importPath) != nil }
