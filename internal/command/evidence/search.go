package evidence

import (
	"bytes"
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
)

// write puts the lines of the units into new files below dir.
func (c *cutter) write(units []unit, dir string) error {
	texts := make([]bytes.Buffer, len(c.out.sources))
	last := make([]int32, len(c.out.sources))
	for _, s := range c.out.sources {
		s.kept = s.kept[:0]
	}

	sorted := slices.Clone(units)
	slices.SortFunc(sorted, func(a, b unit) int { return cmp.Or(cmp.Compare(a.src, b.src), cmp.Compare(a.from, b.from)) })
	for _, u := range sorted {
		for l := max(u.from, last[u.src]+1); l <= u.to; l++ {
			b := &texts[u.src]
			if n := b.Len(); n > 0 && b.Bytes()[n-1] != '\n' {
				b.WriteByte('\n')
			}
			b.Write(c.out.sources[u.src].raw[l])
			c.out.sources[u.src].kept = append(c.out.sources[u.src].kept, l)
			last[u.src] = l
		}
	}

	for i, s := range c.out.sources {
		name := filepath.Join(dir, s.path)
		if isCandidate := dir == c.tmp; isCandidate { // it takes the place of the previous one
			if err := os.Remove(name); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return err
			}
		}
		if texts[i].Len() == 0 {
			continue
		}

		if err := abort.Delay(func() error { return os.MkdirAll(filepath.Dir(name), 0o777) }); err != nil {
			return err
		}

		text := texts[i].Bytes()
		if c.masker != nil {
			text = c.masker.Mask(text)
		}
		if err := overwrite.WriteNew(name, text, 0o666); err != nil {
			return err
		}

		if info, err := os.Stat(s.name); err == nil && info.Mode().IsRegular() { // a log without years is dated by its file
			if err := os.Chtimes(name, time.Time{}, info.ModTime()); err != nil {
				return err
			}
		}
	}
	return nil
}

// reproduces reports whether the units alone give the same verdict.
func (c *cutter) reproduces(units []unit) bool {
	if c.err != nil || c.isExhausted() {
		return false
	}
	c.out.analyses++
	c.err = c.write(units, c.tmp)
	if c.err != nil {
		return false
	}
	return c.reproducesFrom(c.tmp)
}

// reproducesFrom reports whether the files in dir give the same verdict.
func (c *cutter) reproducesFrom(dir string) bool {
	files := c.out.Files(dir)
	if len(files) == 0 {
		return false
	}

	l, err := diagnose.Open(c.ctx, files, c.Options)
	if err != nil {
		c.err = err
		return false
	}
	defer l.Close()

	got := verdictOf(judge(l, c.Options))
	if c.masker != nil {
		return got.withoutCredentials() == c.want.withoutCredentials()
	}
	return got == c.want
}

// isExhausted reports whether the search must end.
func (c *cutter) isExhausted() bool {
	isOutOfTime := c.out.analyses > 6 && time.Now().After(c.end)
	return c.out.analyses >= c.Effort.Analyses || isOutOfTime || c.ctx.Err() != nil
}

// reduce removes the lines that the verdict does not need: first whole classes of lines, across all sources and then per
// source, then whole sources, then ever shorter runs of lines.
func (c *cutter) reduce(units []unit) []unit {
	without := func(drop func(u unit) bool) bool {
		rest := slices.DeleteFunc(slices.Clone(units), func(u unit) bool { return !u.pinned && drop(u) })
		if len(rest) == len(units) || len(rest) == 0 || !c.reproduces(rest) {
			return false
		}
		units = rest
		return true
	}

	for _, x := range distinctKeys(units, func(u unit) class { return u.class }) {
		without(func(u unit) bool { return u.class == x })
	}

	for _, x := range distinctKeys(units, func(u unit) int { return u.src }) {
		without(func(u unit) bool { return u.src == x })
	}

	type one struct {
		src   int
		class class
	}

	for _, x := range distinctKeys(units, func(u unit) one { return one{u.src, u.class} }) {
		without(func(u unit) bool { return u.src == x.src && u.class == x.class })
	}

	for size := len(units) / 2; size >= 1; size /= 2 {
		for again := true; again; {
			again = false
			for from := 0; from < len(units); {
				part := units[from:min(from+size, len(units))]
				drop := map[unit]bool{}
				for _, u := range part {
					drop[u] = true
				}

				switch {
				case without(func(u unit) bool { return drop[u] }):
					again = size == 1
					for from < len(units) && units[from].pinned { // pinned units were not removed
						from++
					}
				default:
					from += size
				}
			}

			if c.isExhausted() {
				return units
			}
		}
	}

	c.out.Minimal = !c.isExhausted()
	return units
}

// distinctKeys returns the distinct keys of the units, those with the most lines first.
func distinctKeys[K comparable](units []unit, of func(unit) K) []K {
	var order []K
	count := map[K]int{}
	for _, u := range units {
		k := of(u)
		if count[k] == 0 {
			order = append(order, k)
		}
		count[k]++
	}

	slices.SortStableFunc(order, func(a, b K) int { return cmp.Compare(count[b], count[a]) })
	return order
}
