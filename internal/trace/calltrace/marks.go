package calltrace

import (
	"cmp"
	"fmt"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// These lines are no calls. They say when something happened to the test, and apply to all processes of their source.
const (
	TestFailed   Op = "test_failed"   // its first failure
	TestTeardown Op = "test_teardown" // it has left its body, and its deferred calls and cleanups follow
)

// testMarks has the times of those lines. Each is 0 if there is none.
type testMarks struct{ failed, teardown model.Stamp }

// FormatMarks returns the lines for the times that are not zero. They belong to a process 0 without nodes.
func FormatMarks(failed, teardown time.Time) (lines string) {
	seq := 0
	add := func(op Op, at time.Time) {
		if !at.IsZero() {
			seq++
			lines += fmt.Sprintf(`{"time":%q,"kind":"call","seq":%d,"call":{"pid":0,"op":%q}}`+"\n", at.UTC().Format(time.RFC3339Nano), seq, op)
		}
	}

	add(TestFailed, failed)
	add(TestTeardown, teardown)
	return lines
}

// add reports whether a line is a mark.
func (m *testMarks) add(op Op, at model.Stamp) bool {
	switch op {
	case TestFailed:
		m.failed = cmp.Or(m.failed, at)
	case TestTeardown:
		m.teardown = cmp.Or(m.teardown, at)
	default:
		return false
	}
	return true
}

// marks leaves out a failure whose time the ring no longer has.
func (c *Cluster) marks() testMarks {
	first := c.Instances[0]
	m := *first.process.segments[0].marks
	if first.IsResumed() && m.failed < first.Start {
		m.failed = 0
	}
	return m
}

// startsAfter is false for a mark that is absent.
func (c *Cluster) startsAfter(mark model.Stamp) bool {
	return mark != 0 && c.Instances[0].Start > mark
}

// StartsAfterFailure reports whether the test of c had already failed when it created c.
func (c *Cluster) StartsAfterFailure() bool { return c.startsAfter(c.marks().failed) }

// isAfterTest reports whether c started when its test was over. It is then that of another test that shares the trace.
func (c *Cluster) isAfterTest() bool {
	m := c.marks()
	return m.teardown != 0 && c.startsAfter(max(m.teardown, m.failed))
}
