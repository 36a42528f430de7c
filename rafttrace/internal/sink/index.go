package sink

import "strings"

// CountFromZero makes the log write each index as a program has it whose first entry has index 0. Its callers still count from 1.
func (l *Log) CountFromZero() { l.countsFromZero.Set(true) }

// Index adds the index of an entry, given that the first is 1 and that 0 means none.
func (b *Batch) Index(key string, index uint64) *Batch {
	switch {
	case b == nil || !b.log.countsFromZero.Get():
		return b.Num(key, index)
	case index == 0: // an event has no negative number
		b.minusOne = append(b.minusOne, key)
		return b
	}
	return b.Num(key, index-1)
}

// endNumbering marks each event, so that any part of a trace can be read on its own.
func (b *Batch) endNumbering() {
	if b.log.countsFromZero.Get() {
		b.Flag("counts_from_zero", true)
	}
	if len(b.minusOne) > 0 {
		b.buf = append(b.key("minus_one"), `["`+strings.Join(b.minusOne, `","`)+`"]`...)
		b.minusOne = nil
	}
}
