package journal

import (
	"bufio"
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// An Operation is a run of a client's command.
type Operation struct {
	Node  string // the process that it went through
	Key   string // its $K, or its $N in a journal without keys
	Value int    // the $N of a put, and of what a read has looked for or returned
	IsPut bool
	Says  string // its result, as a clause

	Began, Ended model.Stamp
	At           model.Position // of its record

	IsMarked bool // the failure of the run is about it
	IsWrong  bool // it is a read that shows that failure
}

// ListMarked returns the operations that the failure of a run is about.
func ListMarked(all []Operation) (marked []Operation) {
	for _, o := range all {
		if o.IsMarked {
			marked = append(marked, o)
		}
	}
	return marked
}

// Operations returns those of the run's clients, by their end.
func (j *Journal) Operations() []Operation {
	list := make([]Operation, len(j.log.calls))
	for i, c := range j.log.calls {
		list[i] = Operation{Node: c.node, Key: cmp.Or(c.key, strconv.Itoa(c.n)), Value: c.n, IsPut: c.isWrite(),
			Says: c.describe(), Began: model.Stamp(c.began.UnixNano()), Ended: model.Stamp(c.ended.UnixNano()),
			At: model.Position{Source: j.path, Line: c.line}}
	}

	j.markFailedWrites(list)
	return j.markWitness(list)
}

func (c *call) describe() string {
	o := model.StressOperation{IsPut: c.isWrite(), Value: c.n}
	switch {
	case c.ok && c.kind == ReadFrom:
		return fmt.Sprintf("read found %d", c.n)
	case c.ok:
		o.Ended = formatTime(c.ended)
		return DescribeOperation(o)
	case o.IsPut:
		return DescribeOperation(o)
	case !c.hasExited:
		return "read did not finish"
	case c.ending.code != 0:
		return fmt.Sprintf("read failed with exit code %d", c.ending.code)
	case c.kind == ReadFrom:
		return fmt.Sprintf("read did not find %d", c.n)
	}
	return "get showed no value"
}

// markFailedWrites marks the writes that have failed a step. Of a lost one, it also marks the last read through each node that lacks it.
func (j *Journal) markFailedWrites(list []Operation) {
	isFailed := map[int]bool{}
	for _, n := range j.failedWrites {
		isFailed[n] = true
	}

	type reader struct {
		node  string
		value int
	}
	hasLaterRead := map[reader]bool{}
	for i, c := range slices.Backward(j.log.calls) {
		switch r := (reader{c.node, c.n}); {
		case !isFailed[c.n]:
		case c.kind == Wrote:
			list[i].IsMarked = c.ok
		case c.kind == ReadFrom && !hasLaterRead[r]:
			hasLaterRead[r] = true
			isMiss := j.Run.Outcome == model.StressLost && !c.ok && slices.Contains(j.Run.Failing, c.node)
			list[i].IsMarked, list[i].IsWrong = isMiss, isMiss
		}
	}
}

// markWitness marks the record of each operation of the witness. That has its times by the monotonic clock, so they differ slightly.
// An operation without a record of its own is added, with the position of the witness.
func (j *Journal) markWitness(list []Operation) []Operation {
	if j.Run.Witness == nil {
		return list
	}

	for _, w := range j.Run.Witness.Operations {
		if !w.IsWitness {
			continue
		}
		own := Operation{Node: w.Node, Key: j.Run.Witness.Key, Value: w.Value, IsPut: w.IsPut, Says: DescribeOperation(w),
			Began: phrase.DecodeStamp(&w.Began), Ended: phrase.DecodeStamp(new(cmp.Or(w.Ended, w.Began))), At: j.Calls[0].Event.Pos}
		distance := func(i int) model.Stamp { return max(list[i].Began-own.Began, own.Began-list[i].Began) }

		nearest := -1
		for i, o := range list {
			isAlike := o.Key == own.Key && o.Node == own.Node && o.Says == own.Says && !o.IsMarked
			if isAlike && (nearest < 0 || distance(i) < distance(nearest)) {
				nearest = i
			}
		}
		if nearest < 0 {
			nearest, list = len(list), append(list, own)
		}
		list[nearest].IsMarked, list[nearest].IsWrong = true, w.IsWrong
	}

	slices.SortStableFunc(list, func(a, b Operation) int { return cmp.Compare(a.Ended, b.Ended) })
	return list
}

// ReadLines rereads the journal, and returns the text of some of its lines. Those that can no longer be read are missing.
func (j *Journal) ReadLines(isWanted map[int64]bool) map[int64]string {
	texts := map[int64]string{}
	file, err := open(j.files, j.path)
	if err != nil {
		return texts
	}
	defer file.Close()

	lines := bufio.NewScanner(file)
	lines.Buffer(nil, longestLine)
	for line := int64(1); lines.Scan(); line++ {
		if isWanted[line] {
			texts[line] = lines.Text()
		}
	}
	return texts
}
