package main

import (
	"bytes"
	"os"
	"regexp"
	"testing"

	"github.com/invopop/jsonschema"
)

func TestPublishedSchemasAreCurrent(t *testing.T) {
	for path := range schemas {
		want, err := generate(path)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := os.ReadFile(path); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%s is stale (hint: go generate ./internal/dev/schemagen, then read the diff)", path)
		}
	}
}

// goOnly matches nil, a doc link, a predicate's name, and the final period of a doc comment whose lead was not recognised.
var goOnly = regexp.MustCompile(`\bnil\b|\[[A-Z][\w.]+\]|\bIs[A-Z]|\.$`)

// Each type and key has a description that makes sense without the Go source.
func TestDescriptions(t *testing.T) {
	for path, newSchema := range schemas {
		root, err := newSchema()
		if err != nil {
			t.Fatal(err)
		}

		check := func(name, description string) {
			if description == "" || goOnly.MatchString(description) {
				t.Errorf("%s: %s has the description %q (hint: edit its comment in package model)", path, name, description)
			}
		}
		checkKeys := func(name string, s *jsonschema.Schema) {
			for key, p := range s.Properties.FromOldest() {
				if p.Ref != "#/$defs/kind" { // each of its values has one
					check(name+"."+key, p.Description)
				}
			}
		}

		checkKeys(root.Title, root)
		for name, s := range root.Definitions {
			if s.Properties != nil {
				check(name, s.Description)
				checkKeys(name, s)
			}
		}
	}
}

func TestDescribe(t *testing.T) {
	for _, c := range []struct{ name, comment, want string }{
		{"Lane", "A Lane is what one\nnode did.\n\nSee [Life].", "what one node did"},
		{"IsSilent", "IsSilent is set if its log ends.", "set if its log ends"},
		{"Voter", "it has a vote", "it has a vote"},
	} {
		if got := describe(c.name, c.comment); got != c.want {
			t.Errorf("describe(%q) = %q, want %q", c.comment, got, c.want)
		}
	}
}
