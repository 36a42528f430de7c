package main

import (
	"cmp"
	"errors"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/parser/status"
	"github.com/raftdiag/raftdiag/systems"
)

// userPacks returns the packs among the arguments of --format-file.
func userPacks(files []string) (systems.Set, error) {
	formats, err := formatFiles(files)
	if err != nil {
		return nil, err
	}
	return formats.Packs(), nil
}

// readFormats reads format files and packs, and checks the names that the packs use.
func readFormats(files []string) (*parser.Described, error) {
	formats, err := parser.ReadFormats(files...)
	if err != nil {
		return nil, err
	}
	return formats, checkPackNames(formats.Packs())
}

// checkPackNames returns an error if a pack refers to an unknown cause or status reader.
func checkPackNames(packs systems.Set) error {
	var causes []string
	for _, d := range hypotheses.Catalogue() {
		if d.Class != "note" {
			causes = append(causes, d.Name)
		}
	}

	var problems []error
	for _, p := range packs {
		problems = append(problems, p.CheckNames(causes, status.Readers()))
	}
	return errors.Join(problems...)
}

func systemNames(packs systems.Set) []string {
	var names []string
	for _, s := range packs.Systems() {
		names = append(names, string(s.System))
	}
	return names
}

// systemNamed looks up a system by name, ignoring case.
func systemNamed(name string, packs systems.Set) (model.System, error) {
	names := systemNames(packs)
	for _, known := range names {
		if strings.EqualFold(known, name) {
			return model.System(known), nil
		}
	}
	return model.UnknownSystem, exit.Usagef("unknown system %q%s",
		name, cmp.Or(didYouMean(name, names), " (hint: raftdiag explain systems lists them)"))
}
