package systems

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// bugsFile lists the documented bugs of a system that its log can show.
const bugsFile = "bugs.yaml"

// A Bug is a defect that a system's maintainers have documented and fixed.
type Bug struct {
	At        Position     `yaml:"-"`
	Says      string       `yaml:"says" required:"true" doc:"What goes wrong, in one whole sentence."`
	Affects   []Releases   `yaml:"affects" required:"true" doc:"The releases that have it, one range for each branch."`
	Signature List[string] `yaml:"signature" required:"true" doc:"Texts of which a line must hold one. {} stands for anything."`
	LosesData bool         `yaml:"loses_data" doc:"It can lose or change committed data."`
	Source    string       `yaml:"source" required:"true" doc:"The address of the makers' changelog entry, advisory or fix."`
}

// Releases is the half-open range of versions from From to Fixed.
type Releases struct {
	From  Version `yaml:"from" required:"true" doc:"The first version that has the bug."`
	Fixed Version `yaml:"fixed" required:"true" doc:"The first later version that does not have it."`
}

// A Version is numbers with dots between them, such as 3.5.2.
type Version string

// numbers returns the parts of a version, or nil if it has anything else.
func (v Version) numbers() (parts []int) {
	for part := range strings.SplitSeq(string(v), ".") {
		n, err := strconv.Atoi(part)
		if err != nil || n < 0 {
			return nil
		}
		parts = append(parts, n)
	}
	return parts
}

// Validate reports a version that cannot be compared.
func (v *Version) Validate() error {
	if v.numbers() == nil {
		return fmt.Errorf("%q is not a version (hint: write numbers and dots, as 3.5.2)", *v)
	}
	return nil
}

// Validate reports an empty range.
func (r *Releases) Validate() error {
	if slices.Compare(r.From.numbers(), r.Fixed.numbers()) >= 0 {
		return fmt.Errorf("the fix in %s is not later than %s", r.Fixed, r.From)
	}
	return nil
}

// minSignature is the minimum length of a signature, to prevent accidental matches.
const minSignature = 12

// Validate reports a bug that cannot be printed, or whose signature would match unrelated lines.
func (b *Bug) Validate() error {
	if len(b.Affects) == 0 || len(b.Signature) == 0 {
		return errors.New("a bug needs a range of releases and a signature")
	}
	for _, text := range b.Signature {
		if len(strings.ReplaceAll(text, "{}", "")) < minSignature {
			return fmt.Errorf("the signature %q has fewer than %d characters", text, minSignature)
		}
	}
	return checkOneLine(b.Says, b.Source)
}

// FindFix returns the version that fixes the bug for users of v. It is empty if v does not have the bug.
func (b *Bug) FindFix(v Version) Version {
	parts := v.numbers()
	for _, r := range b.Affects {
		if parts != nil && slices.Compare(r.From.numbers(), parts) <= 0 && slices.Compare(parts, r.Fixed.numbers()) < 0 {
			return r.Fixed
		}
	}
	return ""
}

// IsShownBy reports whether a line holds one of the bug's signatures.
func (b *Bug) IsShownBy(line string) bool {
	return slices.ContainsFunc(b.Signature, func(signature string) bool {
		rest, found := line, true
		for part := range strings.SplitSeq(signature, "{}") {
			if _, rest, found = strings.Cut(rest, part); !found {
				break
			}
		}
		return found
	})
}

// bugCache holds a pack's bugs once they have been read.
type bugCache struct {
	once sync.Once
	list []Bug
	err  error
}

// Bugs reads the pack's bugs.yaml, once. The list is empty if the pack has no such
// file or the file has mistakes. The caller must not change it.
func (p *Pack) Bugs() ([]Bug, error) {
	c := &p.bugs
	c.once.Do(func() {
		_, c.err = p.Decode(bugsFile, &c.list)
		if c.err != nil {
			c.list = nil
		}
	})
	return c.list, c.err
}
