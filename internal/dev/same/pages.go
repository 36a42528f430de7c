package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"slices"
	"strings"
)

// listPages returns the pages of explain, formats and collect that any of the builds has.
func listPages(builds ...*build) ([]input, error) {
	var all [][]string
	for _, b := range builds {
		var commands [][]string
		if data, err := os.ReadFile(b.pages); err != nil || json.Unmarshal(data, &commands) != nil {
			if commands, err = b.findPages(); err != nil {
				return nil, err
			}
			data, _ = json.Marshal(commands)
			if err := os.WriteFile(b.pages, data, 0o644); err != nil {
				return nil, err
			}
		}
		all = append(all, commands...)
	}

	slices.SortFunc(all, slices.Compare)
	var pages []input
	for _, args := range slices.CompactFunc(all, slices.Equal) {
		pages = append(pages, newPage(args...))
	}
	return pages, nil
}

func newPage(args ...string) input {
	return input{name: strings.Join(args, " "), isPage: true, args: args}
}

// findPages returns the command lines of the pages that the build's shell completion offers.
func (b *build) findPages() (commands [][]string, failed error) {
	show := func(args ...string) []byte {
		outputs, err := b.run(newPage(args...))
		failed = errors.Join(failed, err)
		return outputs["page"]
	}

	complete := func(args ...string) (words []string) {
		for line := range bytes.Lines(show(slices.Concat([]string{"__complete"}, args, []string{""})...)) {
			if word, _, _ := strings.Cut(strings.TrimSpace(string(line)), "\t"); !strings.HasPrefix(word, ":") {
				words = append(words, word)
			}
		}
		return words
	}

	commands = [][]string{{"explain"}, {"formats"}, {"formats", "kinds"}, {"formats", "signs"}}
	for _, command := range [][]string{{"explain", "commands"}, {"explain", "logging"}, {"formats", "show"}} {
		for _, word := range complete(command...) {
			commands = append(commands, append(slices.Clone(command), word))
		}
	}

	for _, system := range complete("collect") {
		for _, way := range []string{"ssh", "local", "docker", "kubectl"} {
			commands = append(commands, []string{"collect", system, "--by", way})
		}
	}

	systems := complete("explain", "--system")
	for _, name := range complete("explain") {
		commands = append(commands, []string{"explain", name})
		if bytes.Contains(show("explain", name), []byte("--system")) { // it has remedies
			for _, system := range systems {
				commands = append(commands, []string{"explain", name, "--system", system})
			}
		}
	}
	return commands, failed
}
