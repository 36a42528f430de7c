// Package evidence reduces logs to the fewest lines that reproduce their verdict, for a ticket, a test or the artifacts of a
// CI job.
package evidence

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// An Effort bounds the search.
type Effort struct {
	Analyses int
	Time     time.Duration
}

// Usual is the effort that raftdiag analyze spends.
var Usual = Effort{Analyses: 600, Time: 20 * time.Second}

// A Search specifies the logs to reduce and the output directory, which must be empty or absent.
type Search struct {
	Inputs  []string         // that the logs were read from
	Held    []parser.Held    // likewise
	Options diagnose.Options // that they were read and judged with
	Dir     string
	Effort  Effort

	ShowsPayloads bool // the lines are written whole, with their credentials and payloads
}

// A Slice is a small part of the inputs that gives the same verdict.
type Slice struct {
	Lines   int   // kept
	Of      int64 // lines of all inputs
	Minimal bool  // no single line can be removed, apart from pinned ones

	sources  []*source
	analyses int
	labels   bool // the files must be labelled with their nodes, as in 2=app.log
}

// A source is one input, with the lines kept from it.
type source struct {
	name  string // of the input
	path  string // of the file in the directory
	label string // the input's label, or the node inferred from the whole input
	given bool   // the label is the user's
	raw   map[int32][]byte
	kept  []int32 // the lines that were written last, in order
}

// Files returns the input arguments for analysing the slice in dir.
func (s *Slice) Files(dir string) (list []string) {
	for _, x := range s.sources {
		name := filepath.Join(dir, x.path)
		if !exists(name) {
			continue
		}
		if x.label != "" && (x.given || s.labels) {
			name = x.label + "=" + name
		}
		list = append(list, name)
	}
	return list
}

// File returns the file in dir with the lines kept from input.
func (s *Slice) File(dir, input string) string {
	for _, x := range s.sources {
		if x.name == input {
			return filepath.Join(dir, x.path)
		}
	}
	return ""
}

// A cutter looks for a small slice.
type cutter struct {
	Search
	ctx  context.Context
	logs *diagnose.Logs
	want verdict
	out  *Slice
	by   map[string]int // index in out.sources, by name
	end  time.Time
	tmp  string // directory for candidates, which only its owner can read

	masker *parser.Masker // nil while the lines are written whole

	err error
}

// Cut writes the smallest subset of the logs that it can find that reproduces the report's verdict.
func Cut(ctx context.Context, logs *diagnose.Logs, rep *model.Report, s Search) (*Slice, error) {
	tmp, err := abort.MkdirTemp("raftdiag-evidence-*")
	if err != nil {
		return nil, err
	}
	defer abort.RemoveAll(tmp)

	c := &cutter{Search: s, ctx: ctx, logs: logs, want: verdictOf(rep), out: &Slice{},
		by: map[string]int{}, tmp: tmp}
	c.Options.Stdin, c.Options.Progress, c.Options.Tap = nil, nil, nil
	c.assignPaths(rep)
	units, err := c.find(rep)
	if err == nil && !s.ShowsPayloads {
		units, err = c.findMasked(rep, units)
	}
	if err != nil {
		return nil, err
	}

	for _, u := range units {
		c.out.Lines += int(u.to - u.from + 1)
	}

	if err := c.write(units, s.Dir); err != nil {
		return nil, err
	}

	for range 2 { // retry with labels: the directory's name may be mistaken for a node's
		if c.reproducesFrom(s.Dir) {
			return c.out, nil
		}
		c.out.labels = true
	}

	return c.out, cmp.Or(c.err,
		fmt.Errorf("the lines in %s do not reproduce the verdict from that directory (hint: choose a name without a number)", s.Dir))
}

// find returns as few units as it can find that reproduce the verdict.
func (c *cutter) find(rep *model.Report) ([]unit, error) {
	c.end, c.out.analyses, c.out.Minimal = time.Now().Add(c.Effort.Time), 0, false
	units, err := c.start(rep)
	if err != nil {
		return nil, err
	}

	units = c.reduce(units)
	return units, c.err
}

// findMasked turns on the masking of all lines that are written. It returns units that still reproduce the verdict, which are usually
// those found among the whole lines. That search comes first, since masking a line costs more than analysing it.
func (c *cutter) findMasked(rep *model.Report, units []unit) ([]unit, error) {
	c.masker = parser.NewMasker(c.Options.Formats)
	if err := c.write(units, c.tmp); err != nil {
		return nil, err
	}
	if c.reproducesFrom(c.tmp) || c.err != nil {
		return units, c.err
	}

	// Two lines that differed only in a payload have become one, for example. Others may take their place.
	units, err := c.find(rep)
	if errors.Is(err, errNoSubset) {
		err = errMaskChangesVerdict
	}
	return units, err
}

var (
	errNoSubset           = errors.New("no subset of the logs reproduces this verdict")
	errMaskChangesVerdict = errors.New("with credentials and payloads masked, the lines do not reproduce the verdict, " +
		"so they were not written (hint: --payloads writes them whole)")
)

// assignPaths gives each source a path in the directory: its name or, for a non-local name, enough of it to be unique.
func (c *cutter) assignPaths(rep *model.Report) {
	var away []string
	for _, in := range rep.Inputs {
		if !filepath.IsLocal(in.Source) {
			away = append(away, filepath.Dir(in.Source))
		}
	}

	common := commonDir(away)
	labels := map[string]string{}
	for _, in := range c.Inputs {
		if label, file, ok := strings.Cut(in, "="); ok && !exists(in) {
			labels[file] = label
		}
	}

	taken := map[string]bool{}
	onlyHints := !slices.ContainsFunc(rep.Inputs, func(in model.Input) bool { return in.Events > 0 })
	for _, in := range rep.Inputs {
		c.out.Of += in.Lines
		if in.Events == 0 && !onlyHints {
			continue
		}

		s := &source{name: in.Source, raw: map[int32][]byte{}}
		for file, label := range labels {
			if in.Source == file || strings.HasPrefix(in.Source, strings.TrimSuffix(file, "/")+"/") {
				s.label, s.given = label, true
			}
		}

		if s.label == "" && in.Node != nil {
			s.label = *in.Node
		}

		path := in.Source
		switch {
		case path == "-":
			path = "stdin.log"
		case !filepath.IsLocal(path):
			rel, err := filepath.Rel(common, path)
			if err != nil || !filepath.IsLocal(rel) {
				rel = filepath.Base(path)
			}
			if !strings.ContainsAny(filepath.Base(rel), "0123456789") && filepath.Dir(rel) == "." { // the directory may name the node
				if parent := filepath.Base(common); strings.ContainsAny(parent, "0123456789") && filepath.IsLocal(parent) {
					rel = filepath.Join(parent, rel)
				}
			}
			path = rel
		}

		for _, packed := range []string{".gz", ".zst", ".zstd"} {
			path = strings.TrimSuffix(path, packed)
		}

		path = strings.Map(toPortable, path)
		for taken[path] {
			path = "more-" + path
		}

		taken[path] = true
		s.path = path
		c.by[in.Source] = len(c.out.sources)
		c.out.sources = append(c.out.sources, s)
	}
}

// toPortable replaces a character that Windows forbids in a file name. GitHub refuses a whole artifact for one of them.
func toPortable(c rune) rune {
	if c < ' ' || strings.ContainsRune(`":<>|*?`, c) {
		return '_'
	}
	return c
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

// commonDir is the directory that all of dirs are in.
func commonDir(dirs []string) string {
	if len(dirs) == 0 {
		return ""
	}
	common := dirs[0]
	for _, d := range dirs[1:] {
		for common != filepath.Dir(common) && common != d && !strings.HasPrefix(d, strings.TrimSuffix(common, "/")+"/") {
			common = filepath.Dir(common)
		}
	}
	return common
}
