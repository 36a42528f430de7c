// Command same shows whether a change to the source changed any output of
// raftdiag. It runs two builds on the same inputs and names each output that
// differs. It exits with 0 if none does, with 1 if one does, and with 2 on an error.
//
//	go run ./internal/dev/same [flags] [FOLDER...]
//
// Run it at the root of the repository. The inputs are the text cases, the
// fixtures, the stored call traces and the cases in each FOLDER, each whole, cut
// in half and with one log only, and the pages of explain, formats and collect.
// The hashes of a build's outputs are kept in the user's cache folder, so a build
// runs an input once.
package main

import (
	"flag"
	"fmt"
	"io"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/diff"
)

// sampleStep makes -sample run one input in this many.
const sampleStep = 25

func main() {
	var (
		base     = flag.String("base", "", "compare with this `commit` (default: the merge base with main, or HEAD)")
		oldPath  = flag.String("old", "", "a ready `binary` in the place of the base")
		newPath  = flag.String("new", "", "a ready `binary` in the place of the working tree")
		only     = flag.String("run", "", "only the inputs whose name matches this `regexp`")
		sample   = flag.Bool("sample", false, fmt.Sprintf("only one input in %d, always the same ones", sampleStep))
		showDiff = flag.Bool("diff", false, "print how the outputs differ")
	)

	flag.Parse()
	differing, err := func() (int, error) {
		wanted, err := regexp.Compile(*only)
		if err != nil {
			return 0, fmt.Errorf("-run: %w", err)
		}

		work, err := os.MkdirTemp("", "raftdiag-same-")
		if err != nil {
			return 0, err
		}
		defer os.RemoveAll(work)

		before, after, err := openBuilds(work, *base, *oldPath, *newPath)
		if err != nil {
			return 0, err
		}

		inputs, err := listPages(before, after)
		if err != nil {
			return 0, err
		}

		stored := []string{"cmd/raftdiag/testdata/cases", "fixtures", "internal/dev/calls/testdata/traces"}
		cases, err := readCases(append(stored, flag.Args()...))
		if err != nil {
			return 0, err
		}

		inputs = slices.DeleteFunc(append(inputs, cases...), func(in input) bool {
			return !wanted.MatchString(in.name) || *sample && !in.isInSample()
		})
		if len(inputs) == 0 {
			return 0, fmt.Errorf("no input matches %q", *only)
		}
		return compare(os.Stdout, before, after, inputs, *showDiff)
	}()

	if err != nil {
		fmt.Fprintln(os.Stderr, "same:", err)
		os.Exit(2)
	}
	if differing > 0 {
		os.Exit(1)
	}
}

// compare writes a line for each input on which the builds differ, and returns
// the number of these inputs.
func compare(w io.Writer, before, after *build, inputs []input, showDiff bool) (int, error) {
	if before.hash == after.hash {
		fmt.Fprintln(w, "same: the two binaries are identical")
		return 0, nil
	}

	differing := 0
	for _, in := range inputs {
		was, err := before.hashOutputs(in)
		if err != nil {
			return 0, err
		}

		is, err := after.hashOutputs(in)
		if err != nil {
			return 0, err
		}

		names := slices.Concat(slices.Collect(maps.Keys(was)), slices.Collect(maps.Keys(is)))
		slices.Sort(names)
		names = slices.DeleteFunc(slices.Compact(names), func(name string) bool { return was[name] == is[name] })
		if len(names) == 0 {
			continue
		}

		differing++
		fmt.Fprintf(w, "%s: %s\n", in.name, strings.Join(names, ", "))
		if showDiff {
			if err := writeDiffs(w, before, after, in, names); err != nil {
				return 0, err
			}
		}
	}

	fmt.Fprintf(w, "same: %d of %d inputs differ\n", differing, len(inputs))
	return differing, nil
}

// writeDiffs runs both builds again, since only hashes are kept, and writes how
// the named outputs differ.
func writeDiffs(w io.Writer, before, after *build, in input, names []string) error {
	was, err := before.run(in)
	if err != nil {
		return err
	}

	is, err := after.run(in)
	if err != nil {
		return err
	}

	for _, name := range names {
		text := diff.Diff("old/"+name, was[name], "new/"+name, is[name])
		if len(text) == 0 {
			text = fmt.Appendf(nil, "%s is equal this time: it varies from run to run\n", name)
		}
		if _, err := w.Write(text); err != nil {
			return err
		}
	}
	return nil
}
