package model

import (
	"slices"
	"strconv"
)

// An event has 0 for the end of an empty log and for the term before the first election, where some programs log -1. This file converts
// between the numbers of an event and those of its line.

// numberingMarks are set where the two may differ.
const numberingMarks = ShiftedIndexes | NegativeIndex | NegativeTerm | InferredCommit

// Logged returns a term, an index or the number of entries as the line of e has it. f is one field, such as HasCommit. It reports false if
// the line lacks that field, also if the event has it from another line.
func (e *Event) Logged(f Field) (n int64, ok bool) {
	ownIndex := HasIndex
	if e.Kind == Booted || e.Kind == ProgressRow {
		ownIndex = e.Set & (HasLast | HasMatch)
	}
	isOwnTerm := e.Has(f) && (f == HasLogTerm || f == HasTerm && !e.Has(HasLogTerm))

	switch {
	case f == ownIndex && e.Has(NegativeIndex), isOwnTerm && e.Has(NegativeTerm):
		return -1, true
	case f == HasCommit && e.Has(InferredCommit): // only a sample of the state takes it from another line
		return -1, e.Kind != State
	case !e.Has(f), f == HasTerm && e.Has(InferredTerm), f == HasIndex && e.Has(InferredIndex):
		return 0, false

	case f == HasTerm:
		return int64(e.Term), true
	case f == HasLogTerm:
		return int64(e.LogTerm), true
	case f == HasEntryTerm:
		return int64(e.EntryTerm), true
	case f == HasEntries:
		return int64(e.Entries), true
	}

	if index := e.index(f); index != nil {
		return e.Unshift(*index), true
	}
	return 0, false
}

// Listed is [Event.Logged] as a listing prints it, which also shows the values that were inferred from other lines. It is empty if the
// field is unknown.
func (e *Event) Listed(f Field) string {
	n, isLogged := e.Logged(f)
	switch {
	case isLogged:
	case !e.Has(f):
		return ""
	case f == HasTerm:
		n = int64(e.Term)
	case e.index(f) != nil:
		n = e.Unshift(*e.index(f))
	}

	if n == -1 && e.Set&numberingMarks != 0 {
		return "-1"
	}
	return strconv.FormatUint(uint64(n), 10) // a faulty program may log a number that has wrapped around
}

// Unshift returns an index of e, or one that follows from it, as the program counts.
func (e *Event) Unshift(i Index) int64 {
	if e.Has(ShiftedIndexes) {
		return int64(i) - 1
	}
	return int64(i)
}

// index returns the field f of e, or nil if that is no index.
func (e *Event) index(f Field) *Index {
	switch f {
	case HasIndex:
		return &e.Index
	case HasFirst:
		return &e.First
	case HasLast:
		return &e.Last
	case HasCommit:
		return &e.Commit
	case HasApplied:
		return &e.Applied
	case HasHint:
		return &e.Hint
	case HasSnapshot:
		return &e.Snapshot
	case HasMatch:
		return &e.Match
	case HasNext:
		return &e.Next
	case HasPendingSnapshot:
		return &e.PendingSnapshot
	}
	return nil
}

// asLogged returns the event with the indexes of its line, and the JSON keys of the fields that are -1 there. Those are unset, or 0.
func (e *Event) asLogged() (logged *Event, minusOne []string) {
	if e.Set&numberingMarks == 0 {
		return e, nil
	}

	logged = new(*e)
	for _, f := range fieldTable {
		n, _ := e.Logged(f.bit)
		isNegative := n == -1
		if f.bit == HasCommit { // the mark is that of -1 only where the value is 0
			isNegative = isNegative && e.Commit == 0
		}

		if index := logged.index(f.bit); index != nil && e.Has(f.bit|ShiftedIndexes) {
			isNegative = *index == 0
			if isNegative {
				logged.Set &^= f.bit
			} else {
				*index--
			}
		}
		if isNegative {
			minusOne = append(minusOne, f.key)
		}
	}
	return logged, minusOne
}

// readNumbering is the inverse of asLogged. It ignores malformed values, because loggers add keys of their own.
func (e *Event) readNumbering(m jsonObject) {
	isShifted, minusOne := valueOrZero[bool](m["counts_from_zero"]), valueOrZero[[]string](m["minus_one"])
	if !isShifted && minusOne == nil {
		return
	}
	if isShifted {
		e.Set |= ShiftedIndexes
	}

	for _, f := range fieldTable {
		index, isNegative := e.index(f.bit), slices.Contains(minusOne, f.key)
		switch {
		case index != nil && isShifted && e.Has(f.bit):
			*index++
		case !isNegative:
		case index != nil && isShifted:
			e.Set |= f.bit & kindTable[e.Kind].Fields
		case f.bit == HasTerm, f.bit == HasLogTerm:
			e.Set |= NegativeTerm
		case f.bit&(HasIndex|HasLast|HasMatch) != 0:
			e.Set |= NegativeIndex
		}
	}
}
