// Statements lists the log statements at warning or worse in the source of a system, and
// says which of them no rule of the packs reads. Run it in the project's root:
//
//	go run ./internal/dev/statements etcd DIR        the statements without a rule; DIR is a checkout
//	go run ./internal/dev/statements -json etcd DIR  all statements, with a sample line for each
//	go run ./internal/dev/statements -table DIR      a table of all systems; DIR/NAME are checkouts
//
// The files in sources/ say which version and which files are searched, and how the system
// prints a line.
package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
)

func main() {
	asJSON := flag.Bool("json", false, "print every statement as a line of JSON")
	asTable := flag.Bool("table", false, "print the table of all sources")
	flag.Parse()
	if err := run(os.Stdout, ".", flag.Args(), *asJSON, *asTable); err != nil {
		fmt.Fprintln(os.Stderr, "statements:", err)
		os.Exit(1)
	}
}

func run(w io.Writer, root string, args []string, asJSON, asTable bool) error {
	sources, err := readSources(filepath.Join(root, "internal", "dev", "statements", "sources"))
	if err != nil {
		return err
	}

	packs, err := readPacks(filepath.Join(root, "systems"))
	if err != nil {
		return err
	}
	if asTable && len(args) == 1 {
		return writeTable(w, sources, packs, args[0])
	}
	if asTable || len(args) != 2 {
		return errors.New("give a source's name and its checkout, or -table and a folder of checkouts")
	}

	i := slices.IndexFunc(sources, func(s *source) bool { return s.Name == args[0] })
	if i < 0 {
		return fmt.Errorf("no file in internal/dev/statements/sources names %q", args[0])
	}

	list, err := packs.measure(sources[i], args[1])
	if err != nil {
		return err
	}

	encoder := json.NewEncoder(w)
	encoder.SetEscapeHTML(false)
	for _, s := range list {
		if asJSON {
			err = encoder.Encode(s)
		} else if !s.HasRule && s.hasText() {
			_, err = fmt.Fprintf(w, "%s:%d\t%s\t%s\n", s.Path, s.Line, s.Level, s.Text)
		}
		if err != nil {
			return err
		}
	}

	n := count(list)
	_, err = fmt.Fprintf(os.Stderr, "%s %s: %d of %d statements have a rule (%s); %d more have no text of their own\n",
		args[0], sources[i].Version, n.covered, n.total, n.share(), n.withoutText)
	return err
}

// counts are the figures of one source.
type counts struct{ total, covered, withoutText int }

func count(list []statement) (n counts) {
	for _, s := range list {
		if !s.hasText() {
			n.withoutText++
			continue
		}
		n.total++
		if s.HasRule {
			n.covered++
		}
	}
	return n
}

func (n counts) share() string { return fmt.Sprintf("%d %%", 100*n.covered/max(n.total, 1)) }

func writeTable(w io.Writer, sources []*source, p *packs, checkouts string) error {
	fmt.Fprintln(w, "| system | version | statements | with a rule | without text | rules of its pack | unverified |\n| --- | --- | ---: | ---: | ---: | ---: | ---: |")
	for _, s := range sources {
		list, err := p.measure(s, filepath.Join(checkouts, s.Name))
		if err != nil {
			return err
		}
		n, pack := count(list), p.byName[s.Pack]
		fmt.Fprintf(w, "| [%s](%s) | %s | %d | %s | %d | %s: %d | %d |\n", s.Title, s.Repository, s.Version, n.total, n.share(), n.withoutText, s.Pack, pack.rules, pack.unverified)
	}
	return nil
}
