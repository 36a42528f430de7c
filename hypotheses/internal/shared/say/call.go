package say

import (
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

// In a trace of calls, the line of a value is its call. The value is missing if that is nil.

func ofCall(c *calltrace.Call, render func() any) Value {
	if c == nil {
		return Value{}
	}
	return Value{calls: []*calltrace.Call{c}, render: render}
}

// Recorded returns an argument, a result or a part of the state that c records, or a value of the judge that comes from c.
func Recorded(c *calltrace.Call, value any) Value { return ofCall(c, func() any { return value }) }

// RecordedError returns an error or a panic of c as the end of a sentence: on one line, and without a full stop of its own.
func RecordedError(c *calltrace.Call, text string) Value {
	return ofCall(c, func() any { return strings.TrimSuffix(strings.Join(strings.Fields(text), " "), ".") })
}

// RecordedText returns a name or an error that c records, in quotes.
func RecordedText(c *calltrace.Call, text string) Value {
	return ofCall(c, func() any { return strconv.Quote(text) })
}

// Waited returns for how long the tracer had waited when it recorded that some work was overdue.
func Waited(overdue *calltrace.Call) Value {
	return ofCall(overdue, func() any { return phrase.Duration(overdue.Waited) })
}

// SinceCall returns the time from c to a later line of its trace.
func SinceCall(c *calltrace.Call, until model.Stamp) Value {
	return ofCall(c, func() any { return phrase.Duration(max(time.Duration(until-c.Time), 0)) })
}

// TicksSince returns how many calls of Tick follow c, as in "3 ticks".
func TicksSince(c *calltrace.Call, n int) Value {
	return ofCall(c, func() any { return phrase.CountOf(n, "tick") })
}

// Shortfall returns the time from the last line of an instance to that of its cluster.
func Shortfall(n *calltrace.Instance) Value { return fixed(phrase.Duration(n.Shortfall())) }

// LibraryTerm returns the library's words for a method or a field. It must fill a hole of a [Wording] directly.
func LibraryTerm(t rule.Template) Value { return fixed(t) }

// Calls is [Values.Lines] for a trace of calls. It may repeat a call.
func (values Values) Calls(template string) (calls []*calltrace.Call) {
	for _, name := range rule.ValueNames(template) {
		calls = append(calls, values[name].calls...)
	}
	return calls
}

// QuoteCall returns a line of the trace as evidence about a node. text may be nil.
func QuoteCall(namer model.Namer, c *calltrace.Call, node model.NodeID, text func(model.Position) string) model.Quote {
	q := model.Quote{Source: c.Pos.Source, Line: c.Pos.Line, Node: namer.NodeName(node), Time: c.Time.String()}
	if text != nil {
		q.Text = text(c.Pos)
	}
	return q
}
