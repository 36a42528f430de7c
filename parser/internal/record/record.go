// Package record splits a log line into its constant words and its slots, whatever its notation:
//
//	{"msg":"sending message","node":1,"raft":{"type":"MsgApp","to":2,"entries":[]}}
//	[node 1] sending AppendEntries{Term:2 PrevLogIndex:16 Entries:[]} to peer 2
//
//	words "sending message"                 slots node=1 raft.type=MsgApp raft.to=2 raft.entries=[]
//	words "sending AppendEntries to peer"   slots @node=1 message.Term=2 message.PrevLogIndex=16 message.Entries=[] "to peer"=2
//
// scan.go reads objects, text.go prose, and head.go what precedes the first word. A value in prose is named after the words
// before it. The scanner decides no meaning. It consults package vocabulary only to know where a value ends.
package record

import (
	"bytes"
	"slices"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// A Record is a scanned line. It refers to the line and to its Scanner's buffers; see [Record.Clone].
type Record struct {
	Words []byte // the text without its header and its values
	Text  []byte // as printed
	Slots []Slot

	Counter uint64 // the number that a line without a time begins with, plus one; it may count ticks

	HasFields  bool // a logger's format sets them apart from the text
	OmitsZeros bool // it is protobuf text
	IsCut      bool

	Stated Stated // the scanner leaves it zero
}

// A Slot is a value with its key.
type Slot struct {
	Key   *Key
	Value []byte
	Class Class
}

// A Class is the form of a value.
type Class uint8

// The classes.
const (
	Null Class = iota
	Number
	Flag
	Name   // a token with a digit, or a single capital
	Word   // a token without one
	Phrase // anything else that is no list
	List   // with its brackets; in protobuf text, a series of objects
	Tag    // the name of a struct
)

// IsToken reports whether a value of the class can be the name of a node.
func (c Class) IsToken() bool { return c == Number || c == Name || c == Word }

var inToken = ascii.NewSet(ascii.Alnum + "-_.:/@[]#*$")

// ClassOf returns the class of a plain value.
func ClassOf(v []byte) Class {
	const longestToken = 128
	switch string(v) {
	case "", "null", "nil", "<nil>", "None", "none", "undefined":
		return Null
	case "true", "True", "TRUE", "false", "False", "FALSE":
		return Flag
	}

	if _, _, ok := ParseNumber(v); ok {
		return Number
	}
	switch {
	case inToken.Span(v, longestToken) < len(v):
		return Phrase
	case hasDigit(v), len(v) == 1 && ascii.IsUpper(v[0]):
		return Name
	}
	return Word
}

func hasDigit(v []byte) bool { return slices.ContainsFunc(v, ascii.IsDigit) }

// ParseNumber reads 7, 0x7, 7.0 and -1. No other negative number is an index, a term or an ID.
func ParseNumber(v []byte) (n uint64, isMinusOne, ok bool) {
	n, width := ascii.ReadUint(v)
	switch rest := v[width:]; {
	case width > 0 && (len(rest) == 0 || string(rest) == ".0"):
		return n, false, true
	case width == 1 && n == 0 && rest[0] == 'x':
		n, ok = ParseHex(rest[1:])
		return n, false, ok
	}

	isMinusOne = string(v) == "-1" || string(v) == "-1.0"
	return 0, isMinusOne, isMinusOne
}

// ParseHex reads a whole hexadecimal number in either case.
func ParseHex(v []byte) (uint64, bool) {
	var room [16]byte
	if len(v) == 0 || len(v) > len(room) {
		return 0, false
	}
	n, width := ascii.ReadHex(ascii.AppendLower(room[:0], v))
	return n, width == len(v)
}

// longestKeptValue limits what a clone keeps of a value that is no list.
const longestKeptValue = 256

// Clone returns a copy that shares no memory with the line. Long values are cut, and long lists keep only their length.
func (r *Record) Clone() Record {
	c := *r
	c.Slots = slices.Clone(r.Slots)
	c.Text = c.Text[:min(len(c.Text), longestKeptValue)]
	size := len(c.Words) + len(c.Text)
	for i := range c.Slots {
		s := &c.Slots[i]
		if s.Class == List && len(s.Value) > longestKeptValue {
			n, _ := CountElements(s.Value)
			s.Value = slices.Concat([]byte("["), bytes.Repeat([]byte("{} "), int(min(n, 1<<12))), []byte("]"))
		} else if s.Class != List {
			s.Value = s.Value[:min(len(s.Value), longestKeptValue)]
		}
		size += len(s.Value)
	}

	memory := make([]byte, 0, size)
	keep := func(b *[]byte) {
		memory = append(memory, *b...)
		*b = memory[len(memory)-len(*b) : len(memory) : len(memory)]
	}
	keep(&c.Words)
	keep(&c.Text)
	for i := range c.Slots {
		keep(&c.Slots[i].Value)
	}
	return c
}

// Inside returns a list without its brackets.
func Inside(list []byte) []byte { return list[1 : len(list)-1] }

// CountElements returns the length of a list, and its last element. That is nil if the list is only a summary, such as [3 entries].
func CountElements(list []byte) (n uint64, last []byte) {
	last = []byte{}
	if list[0] != '[' && list[0] != '(' { // protobuf text repeats the key
		for at := 0; at >= 0; at = bytes.IndexAny(list, "{<") {
			_, rest, _ := cutGroup(list[at:])
			n, last, list = n+1, list[at:len(list)-len(rest)], rest
		}
		return n, last
	}

	for last = range Elements(Inside(list)) {
		if ascii.HasAnyPrefix(last, "..", "…") || ascii.IsLower(last[0]) && !bytes.ContainsAny(last, "{([") {
			return 0, nil
		}
		n++
	}
	return n, last
}

// ListLength returns the length of the list that s begins with, or 0 if it does not end.
func ListLength(s []byte) int {
	if ascii.At(s, 0) != '[' {
		return 0
	}
	if _, rest, isClosed := cutGroup(s); isClosed {
		return len(s) - len(rest)
	}
	return 0
}
