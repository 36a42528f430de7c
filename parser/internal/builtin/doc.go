// Package builtin holds the packs of package systems as Go values, so that no YAML is parsed at
// the start. It is a package of its own because it takes long to compile.
package builtin
