package gotest

import (
	"bufio"
	"io"
	"math"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// mostEarlier bounds the memory for a failure that repeats in a loop.
const mostEarlier = 100

// keepEarlier is called before a message replaces the previous one of its site, which may be the first failure.
func (f *failureReader) keepEarlier(site string) {
	if f.witness != nil && slices.Contains(f.witness.ErrorSites, site) && len(f.earlier) < mostEarlier {
		f.earlier = append(f.earlier, messagesAt(f.messages, site)...)
	}
}

func messagesAt(all []message, site string) []message {
	return slices.DeleteFunc(slices.Clone(all), func(m message) bool { return m.site != site })
}

// witnessedMessage returns the message of the first failure that the tracer has seen, or nil.
func (f *failureReader) witnessedMessage() *message {
	if f.witness == nil {
		return nil
	}

	all := slices.Concat(f.earlier, f.messages)
	for _, site := range f.witness.ErrorSites {
		// With t.Helper, all that a helper logs has the same site.
		if found := messagesAt(all, site); len(found) > 0 {
			worded := slices.IndexFunc(found, func(m message) bool { return failureWord.MatchString(m.text) })
			return &found[max(worded, 0)]
		}
	}

	for _, site := range f.witness.FatalSites {
		if found := messagesAt(f.messages, site); len(found) > 0 {
			return &found[0]
		}
	}
	return nil
}

// quoteWitness returns the failure that a framework has reported to the tracer. It quotes the first line that names its site.
func (r *Run) quoteWitness(output io.ReaderAt, source string) *model.TestFailure {
	text := strings.Join(strings.Fields(r.Witness.Message), " ")
	text = strings.ToValidUTF8(text[:min(len(text), maxMessage)], "")
	failure := &model.TestFailure{Message: text, Shown: model.Quote{Source: source, Line: 1, Text: text},
		Context: &model.FailureContext{Package: r.Package}}

	site, _, _ := strings.Cut(text, ": ")
	lines := bufio.NewScanner(io.NewSectionReader(output, 0, math.MaxInt64))
	lines.Buffer(nil, maxLine)
	for number := int64(1); lines.Scan(); number++ {
		if line := colorCode.ReplaceAllString(lines.Text(), ""); strings.Contains(line+" ", site+" ") {
			failure.Shown.Line = number
			failure.Shown.Text = strings.TrimSpace(line)
			break
		}
	}
	return failure
}
