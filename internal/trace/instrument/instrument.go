package instrument

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"go/types"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"

	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// A Tracer is the [goshim.Tracer] of hand-written Rafts.
type Tracer struct {
	IsLibrary func(importPath string) bool // reports whether another tracer covers a package

	root      string
	overlays  []*overlay
	warnings  []warning
	converted []string // the names of the passing tests that have a trace

	recordedSubtests []*goshim.Test // of the top-level test that is being finished
}

// An overlay is the rewritten source of one Raft package.
type overlay struct {
	*Tracer
	id      string // see probe.FileName
	program *rewriter
	harness harness
	places  map[int]*place
}

// Rewrite adds probes to each package that implements Raft, and to the course's harness.
func (t *Tracer) Rewrite(ctx context.Context, c *goshim.Call, out *goshim.Overlay) error {
	found, refusals := t.findRafts(ctx, c)

	// The packages around a Raft, such as its storage, are worth a warning only if the node is in none.
	if len(found) > 0 || slices.ContainsFunc(refusals, func(r refusal) bool { return r.isLikely && !r.lacksNode }) {
		refusals = slices.DeleteFunc(refusals, func(r refusal) bool { return r.lacksNode })
	}
	for _, r := range refusals {
		if r.isLikely {
			out.Warnings = append(out.Warnings, r.err.Error())
		}
	}

	switch {
	case len(found) > 0:
		return t.write(c, found, out)
	case len(out.Warnings) == 0 && len(refusals) > 0:
		return refusals[0].err
	}
	return nil
}

// findRafts rewrites the user's packages that mention votes and terms.
func (t *Tracer) findRafts(ctx context.Context, c *goshim.Call) (found []*overlay, refusals []refusal) {
	hasLibrary := slices.ContainsFunc(c.Packages, func(p *goshim.Package) bool { return t.IsLibrary(p.ImportPath) })

	for _, p := range c.Packages {
		if !p.IsLocal() || t.IsLibrary(p.ImportPath) {
			continue
		}

		source := sourceOf(p)
		has := func(text string) bool { return strings.Contains(source, text) }
		isLikely := has("votedfor") || has("//raftdiag:") // the users of a Raft also mention votes and terms
		if !has("vote") || !has("term") || hasLibrary && !isLikely {
			continue
		}

		o, err := t.load(ctx, c, p, source)
		if err == nil {
			found = append(found, o)
			continue
		}

		refusals = append(refusals, refusal{
			err:       fmt.Errorf("package %s: %w", filepath.Base(p.Dir), err),
			isLikely:  isLikely,
			lacksNode: errors.As(err, new(noNodeError)) && !has("//raftdiag:"),
		})
	}
	return found, refusals
}

// A refusal is the reason why a package that mentions votes and terms is not traced.
type refusal struct {
	err       error
	isLikely  bool // the package seems to be a Raft, and not only a user of one
	lacksNode bool
}

// A noNodeError is the refusal of a package that does not hold the logic of a Raft.
type noNodeError struct{ error }

// sourceOf returns the text of a package in lower case.
func sourceOf(p *goshim.Package) string {
	var all []byte
	for _, name := range p.Files() {
		text, _ := os.ReadFile(filepath.Join(p.Dir, name)) // go reports a file that cannot be read
		all = append(all, text...)
	}
	return strings.ToLower(string(all))
}

func (t *Tracer) load(ctx context.Context, c *goshim.Call, l *goshim.Package, source string) (*overlay, error) {
	if strings.Contains(source, "rafttrace.start(") {
		return nil, errors.New("it writes its own trace with rafttrace")
	}

	checked, err := c.Check(ctx, l)
	if err != nil {
		return nil, err
	}

	root := l.Dir
	if l.Module != nil {
		root = l.Module.Dir
	}
	root = cmp.Or(t.root, root) // a report has one root for all its locations

	w, err := rewritePackage(checked, root)
	if err = cmp.Or(err, c.CoverError(l)); err != nil {
		return nil, err
	}

	t.root = root
	within, _ := filepath.Rel(root, l.Dir) // both are absolute
	id := fmt.Sprintf("%.6x", sha256.Sum256([]byte(within+source)))
	return &overlay{Tracer: t, id: id, program: w, places: w.findPlaces()}, nil
}

// rewritePackage tags the requests where it can, because a tag pairs the ends of a call exactly.
func rewritePackage(checked *packages.Package, root string) (*rewriter, error) {
	imports := func(name string) bool {
		return slices.ContainsFunc(checked.Types.Imports(), func(p *types.Package) bool { return p.Name() == name })
	}

	p := &program{Package: checked, root: root}
	tagged, err := rewriteProgram(p)
	isTaggedComplete := err == nil && (tagged.state[probe.SlotLength] != nil || imports("rpc"))
	if imports("labrpc") || isTaggedComplete {
		return tagged, explainRefusal(p, err)
	}

	untagged, otherErr := rewriteProgram(&program{Package: checked, root: root, isUntagged: true})
	switch {
	case otherErr == nil && (err != nil || untagged.state[probe.SlotLength] != nil):
		return untagged, nil
	case errors.Is(err, errNoHandler), errors.Is(err, errNoCall): // the package has another form than that of net/rpc
		return nil, explainRefusal(p, otherErr)
	case err != nil && len(p.requests) == 0 && !errors.Is(otherErr, errNoTypedHandler): // likewise, despite a similar method
		return nil, explainRefusal(p, otherErr)
	}
	return tagged, explainRefusal(p, err)
}

var errNoCall = errors.New("no RPC call has the form Call(method, args, &reply) of net/rpc and labrpc")

func rewriteProgram(p *program) (*rewriter, error) {
	if err := p.recognise(); err != nil {
		return nil, err
	}

	w := &rewriter{program: p, editor: &editor{fset: p.Fset, edits: map[string][]goshim.Edit{}}}
	w.rewrite()

	switch {
	case w.bootCount == 0:
		return nil, fmt.Errorf("no function creates and returns a *%s", typeName(p.raft))
	case w.sendCount == 0:
		return nil, errNoCall
	}
	return w, nil
}

func explainRefusal(p *program, err error) error {
	switch {
	case err == nil:
		return nil
	case p.holdsNode():
		return withRafttraceHint(err)
	}
	return noNodeError{withRafttraceHint(err)}
}
