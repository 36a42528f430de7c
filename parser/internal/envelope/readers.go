package envelope

import (
	"bytes"
	"cmp"
	"math/bits"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/intern"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// A Reader opens records. It is for one goroutine.
type Reader struct {
	names       *intern.Table
	clock       *stamp.Clock
	hasRuleText func(text []byte) bool

	Waiting []Record // the further records of a line that holds several
	Walked  []byte   // the object whose members ParseMembers returned last, if it is the line's own

	members   []Member
	value     gjson.Result // of a member that gjson reads: it would be allocated
	plain     []byte       // a line without its colours
	unescaped []byte       // values of the newest line of a server
}

// NewReader returns a reader. hasRuleText reports whether a text has the words of a rule; it
// finds the message in a JSON object with unusual keys.
func NewReader(names *intern.Table, clock *stamp.Clock, hasRuleText func(text []byte) bool) *Reader {
	return &Reader{names: names, clock: clock, hasRuleText: hasRuleText}
}

// An envelopeReader takes one envelope off r.msg: it sets what the envelope says,
// leaves the rest in r.msg, and reports whether this was its envelope. It must
// not change r if it was not.
type envelopeReader struct {
	env  Kind
	name string
	read func(p *Reader, r *Record) bool
	// opens are the bytes that its envelope may begin with; "" for any. Most
	// lines are none of most envelopes', and the first byte tells.
	opens string
	// stamp says whether a stamp must have been taken off before, or none.
	stamp stampNeed
	// unpunctuated says that its envelope may occur after a stamp in a line without
	// any of headPunctuation.
	unpunctuated bool
}

type stampNeed uint8

const (
	anyStamp stampNeed = iota
	behindStamp
	withoutStamp
)

// Bytes that envelopes begin with.
const (
	months     = "JFMASOND"
	KlogLevels = "IWEF"
	levels     = "IWEDTFPC" // see ReadLevel
)

// envelopeReaders are tried in this order, again and again, until none fits: they
// nest.
var envelopeReaders = []envelopeReader{
	{Text, "", readTalosKernelLog, talosOpens, withoutStamp, false},
	{Syslog, "syslog", readSyslog, "<" + months, anyStamp, false},
	{Journald, "journald", readJournal, "[MTWFS" + ascii.Digits, anyStamp, true},
	{OVS, "Open vSwitch log", readOVS, "|" + ascii.Digits, anyStamp, false},
	{NATS, "NATS log", readNATS, "[", anyStamp, false},
	{Hclog, "hclog", readHclog, "[" + ascii.WordBytes, anyStamp, false},
	{Capnslog, "capnslog", readCapnslog, "CEWNIDT" + ascii.LowerLetters, behindStamp, false},
	{Text, "Fabric log", readFlogging, "[U" + ascii.Digits + ascii.LowerLetters, behindStamp, false},
	{Text, "", readDragonboat, "[", anyStamp, false},
	{Capnslog, "capnslog", readPD, "[rewsp", behindStamp, false},
	{Erlang, "Erlang logger", readErlang, "[dinweca", behindStamp, false},
	{Text, "", readDqlite, "L", anyStamp, false},
	{GoLog, "Go log", readGoLog, "", anyStamp, false},
	{Logfmt, "logfmt", readLogfmt, "DEFGHIJKLMNOPQRSTUVWmlst@_", anyStamp, true},
	{TiKV, "TiKV log", readTiKVRecord, "[", anyStamp, false},
	{CockroachDB, "CockroachDB log", readCrdbRecord, KlogLevels, anyStamp, false},
	{CockroachDB, "CockroachDB log", readCrdbJSON, "{", anyStamp, false},
	{Klog, "klog", readKlogRecord, KlogLevels, anyStamp, false},
	{Text, "", readSlogTerm, months, anyStamp, false},
	{Text, "", readEnvLogger, "[", anyStamp, false},
	{Text, "Redpanda log", readRedpandaRecord, levels, anyStamp, false},
	{Text, "ClickHouse log", readKeeperRecord, ascii.Digits, anyStamp, false},
	{Text, "Redis log", readRedisRecord, ascii.Digits, anyStamp, false},
	{JSON, "CCF trace", readCCFRecord, "{", anyStamp, false},
	{OTLP, "OTLP", readManyJSON, "{", anyStamp, false},
	{JSON, "JSON", readJSONRecord, "{", anyStamp, false},
	{Container, "container log", readLabels, "{", behindStamp, false},
	{Container, "container log", readStern, ascii.WordBytes, withoutStamp, false},
	{Container, "container log", readRunner, "", withoutStamp, false},
	{Text, "", readZerolog, "TDIWEFP:" + ascii.Digits, anyStamp, true},
	{ZapConsole, "zap console", readZapConsole, ascii.Digits, anyStamp, false},
	{Text, "", readPlainRecord, "[" + ascii.WordBytes, anyStamp, true},
	{Tracing, "tracing", readTracingRecord, ":<>" + ascii.WordBytes, anyStamp, false},
	{Log4j, "log4j", readLog4jRecord, "[" + ascii.Digits + ascii.UpperLetters + ascii.LowerLetters, anyStamp, false},
	{Text, "Kafka log", readKafkaRecord, "", anyStamp, false},
	{Text, "", readSlogRecord, "", anyStamp, false},
}

// envelopesOf are, without a stamp and after one and by the first byte, the
// envelopes that a line may be in: a bit for each of envelopeReaders.
var envelopesOf = func() (of [2][256]uint64) {
	for i, e := range envelopeReaders {
		for c := range 256 {
			if e.opens != "" && strings.IndexByte(e.opens, byte(c)) < 0 {
				continue
			}
			if e.stamp != behindStamp {
				of[0][c] |= 1 << i
			}
			if e.stamp != withoutStamp {
				of[1][c] |= 1 << i
			}
		}
	}
	return of
}()

// headPunctuation are characters of which nearly every envelope contains one.
const headPunctuation = ":|[{)-"

// hasHeadPunctuation reports whether a line holds one.
func hasHeadPunctuation(s []byte) bool {
	for _, c := range s {
		if isHeadPunctuation[c] {
			return true
		}
	}
	return false
}

var isHeadPunctuation = func() (is [256]bool) {
	for _, c := range []byte(headPunctuation) {
		is[c] = true
	}
	return is
}()

// unpunctuatedEnvelopes are the envelopes that a line without headPunctuation may be in.
var unpunctuatedEnvelopes = func() (of uint64) {
	for i, e := range envelopeReaders {
		if e.unpunctuated {
			of |= 1 << i
		}
	}
	return of
}()

// innermost are the envelopes in which a message stands as it is.
var innermost = [Count]bool{TiKV: true, CockroachDB: true, Klog: true, Log4j: true}

// Open takes all envelopes off.
func (p *Reader) Open(r *Record) {
	for depth := 0; depth < 8 && p.OpenOne(r); depth++ {
	}
	r.Level = cmp.Or(r.Level, r.Priority)
}

// OpenOne takes the outermost envelope off and reports whether there was one.
func (p *Reader) OpenOne(r *Record) bool {
	s := r.Msg
	for len(s) > 0 && (s[0] == ' ' || s[0] == '\t') {
		s = s[1:]
	}
	for n := len(s); n > 0 && (s[n-1] == ' ' || s[n-1] == '\t' || s[n-1] == '\r' || s[n-1] == '\n'); n-- {
		s = s[:n-1]
	}
	r.Msg = s
	if len(s) == 0 {
		return false
	}
	if r.Time != raftdiag.NoStamp && r.Level != raftdiag.UnknownLevel && (r.Envelope == NATS || (r.Envelope == Hclog || r.IsOfSystem) && ascii.IsLetter(s[0])) {
		return false // no program has a head of another after such a one
	}
	if readHead(p, r) {
		return true
	}
	left := envelopesOf[0][s[0]]
	if r.Time != raftdiag.NoStamp {
		left = envelopesOf[1][s[0]]
		if !hasHeadPunctuation(s) {
			left &= unpunctuatedEnvelopes
		}
	}
	for ; left != 0; left &= left - 1 {
		e := &envelopeReaders[bits.TrailingZeros64(left)]
		if !e.read(p, r) {
			continue
		}
		if innermost[e.env] {
			r.Envelope = e.env
			r.Msg = bytes.TrimLeft(r.Msg, " \t")
			if len(r.Msg) > 0 {
				readSlogRecord(p, r)
			}
			return false
		}
		r.setEnvelope(e.env)
		r.IsWrapped = r.IsWrapped || collected[e.env]
		return true
	}
	return false
}
