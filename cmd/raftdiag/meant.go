package main

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
)

// This file finds what a user meant by a command line that is natural, and wrong.

// flagSynonyms has the flags that other tools, or other commands of this one, call by another name. The first that a command has is meant.
var flagSynonyms = map[string][]string{
	"out":      {"keep", "output"},
	"dir":      {"out", "keep"},
	"keep":     {"out", "keep-input"},
	"format":   {"output"},
	"from":     {"since"},
	"start":    {"since"},
	"after":    {"since"},
	"to":       {"until"},
	"end":      {"until"},
	"before":   {"until"},
	"duration": {"for"},
	"time":     {"for"},
	"entry":    {"index"},
	"verbose":  {"full"},
	"all":      {"full"},
	"mapping":  {"format-file"},
}

// explainFlagError turns an error of the flag parser into a usage error. For an unknown flag, it offers the one that was meant.
func explainFlagError(cmd *cobra.Command, err error) error {
	if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok && unknown.GetSpecifiedShortnames() == "" {
		if meant := findMeantFlag(cmd, unknown.GetSpecifiedName()); meant != "" {
			return exit.Usagef("%w (hint: did you mean %s %s?)", err, cmd.CommandPath(), meant)
		}
	}
	return exit.Usagef("%w (hint: %s --help)", err, cmd.CommandPath())
}

// findMeantFlag returns the flag of cmd for a name that it lacks, with a placeholder for its value, or "".
func findMeantFlag(cmd *cobra.Command, name string) string {
	if cmd.Flags().Lookup("output") != nil && slices.Contains(formatNames(), name) { // as in --json
		return "-o " + name
	}

	var names []string
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden {
			names = append(names, f.Name)
		}
	})

	for _, candidate := range slices.Concat(flagSynonyms[name], nearest(name, names)) {
		if f := cmd.Flags().Lookup(candidate); f != nil {
			placeholder, _ := pflag.UnquoteUsage(f)
			return strings.TrimSpace("--" + f.Name + " " + strings.ToUpper(placeholder))
		}
	}
	return ""
}

// formatOfExtension has the output format that each kind of file name stands for.
var formatOfExtension = map[string]string{
	"md": "markdown", "markdown": "markdown", "html": "html", "htm": "html", "json": "json", "xml": "junit", "sarif": "sarif",
	"txt": "text", "csv": "csv", "mmd": "mermaid",
}

// findMeantOutput returns the value of -o for one that is a file name, or has an extension in place of its format. It returns "" if
// that is none of the formats in names.
func findMeantOutput(spec string, names []string) string {
	name, path, hasPath := strings.Cut(spec, "=")
	if extension := filepath.Ext(name); !hasPath && extension != "" {
		name, path = extension[1:], spec
	}

	switch format := formatOfExtension[strings.ToLower(name)]; {
	case !slices.Contains(names, format):
		return ""
	case path == "":
		return format
	default:
		return shell.Quote(format + "=" + path)
	}
}

// findMeantWindow returns the flag for a time that was given to --from or --to, which take nodes. It returns "" for any other value.
func findMeantWindow(value string, isFrom bool) string {
	isNumber := strings.Trim(value, "0123456789") == ""
	if _, _, err := (window{since: value}).resolve(time.Now()); err != nil || isNumber {
		return ""
	}

	if isFrom {
		return "--since " + shell.Quote(value)
	}
	return "--until " + shell.Quote(value)
}
