package parser

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// Search returns, by their numbers, the texts of the lines from from to to-1 that contain a word. has tests a text for those words.
// It serves the search for errors, and may skip the lines that were read as Raft events without an error.
func (r *Result) Search(source string, from, to int64, has func(text string) bool) map[int64]string {
	found := map[int64]string{}
	for _, line := range r.listCandidates(r.sources[source], from, to, has) {
		if text := r.Text(model.Position{Source: source, Line: line}); has(text) {
			found[line] = text
		}
	}
	return found
}

// listCandidates returns the lines of a range whose text may satisfy has. s may be nil.
func (r *Result) listCandidates(s *source, from, to int64, has func(text string) bool) (lines []int64) {
	r.texts.Lock()
	defer r.texts.Unlock()

	var c *cursor
	if isAsWritten := s != nil && s.restored == nil && s.log == nil; isAsWritten {
		c = r.openCursor(s)
		r.makeSeekable(c, s)
	}

	for line := from; line < to; line++ {
		if c == nil || c.mayHave(s, s.lineAt(line), has) {
			lines = append(lines, line)
		}
	}
	return lines
}

// mayHave reports whether a line that is not routine satisfies has, or is quoted with more than its own bytes.
func (c *cursor) mayHave(s *source, line int64, has func(text string) bool) bool {
	if line <= 0 || line > s.lines || s.routine.has(line-1) {
		return false
	}

	raw, err := c.seek(s, line)
	if err != nil {
		c.close()
		return false
	}
	return has(ascii.String(withoutJournalBytes(raw))) || isPinoHead(raw)
}

// hasNoError reports whether the item of a message line shows no error. A search skips such lines, which are most of a busy log.
func hasNoError(it *item.Item) bool {
	return it.Event.Text == "" && it.Event.Kind != model.Panicked && it.Role != item.PanicPart
}

// A lineSet has one bit for each line, counted from 0.
type lineSet []uint64

func (s lineSet) has(line int64) bool {
	return line >= 0 && line/64 < int64(len(s)) && s[line/64]>>(line%64)&1 != 0
}

func (s *lineSet) add(line int64) { s.addBits(line/64, 1<<(line%64)) }

// addAll adds the lines of a set that begins at line first.
func (s *lineSet) addAll(other lineSet, first int64) {
	for k, bits := range other {
		word := first/64 + int64(k)
		s.addBits(word, bits<<(first%64))
		s.addBits(word+1, bits>>(64-first%64))
	}
}

func (s *lineSet) addBits(word int64, bits uint64) {
	for int64(len(*s)) <= word {
		*s = append(*s, 0)
	}
	(*s)[word] |= bits
}
