package envelope

import (
	"bytes"
	"cmp"
	"math/bits"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/intern"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// A Reader strips envelopes from lines. It is not safe for concurrent use.
type Reader struct {
	names       *intern.Table
	clock       *stamp.Clock
	hasRuleText func(text []byte) bool

	Waiting []Record // the remaining records of a line that holds several
	Walked  []byte   // the object whose members ParseMembers returned last, if it is the line's own

	members   []Member
	value     gjson.Result // the current member in a gjson walk; a local would escape to the heap
	plain     []byte       // a line without its colours
	unescaped []byte       // buffer for the unescaped values of the current zap record
}

// NewReader returns a reader. hasRuleText reports whether a text has the words of a rule; it
// finds the message in a JSON object with unusual keys.
func NewReader(names *intern.Table, clock *stamp.Clock, hasRuleText func(text []byte) bool) *Reader {
	return &Reader{names: names, clock: clock, hasRuleText: hasRuleText}
}

// An envelopeReader strips one envelope from r.Msg, stores its metadata in r, and reports whether it matched. If not, it
// must leave r unchanged.
type envelopeReader struct {
	env  Kind
	name string
	read func(p *Reader, r *Record) bool
	// opens lists the possible first bytes of the envelope; "" means any. This rules out most readers for most lines.
	opens string
	// stamp requires that a timestamp has, or has not, been stripped already.
	stamp stampNeed
	// unpunctuated is set if the envelope may follow a timestamp in a line without any of headPunctuation.
	unpunctuated bool
}

type stampNeed uint8

const (
	anyStamp stampNeed = iota
	afterStamp
	withoutStamp
)

// Bytes that envelopes begin with.
const (
	months     = "JFMASOND"
	KlogLevels = "IWEF"
	levels     = "IWEDTFPC" // see ReadLevel
)

// envelopeReaders are tried in this order. Envelopes nest, so the search repeats until none matches.
var envelopeReaders = []envelopeReader{
	{Text, "", readTalosKernelLog, talosOpens, withoutStamp, false},
	{Syslog, "syslog", readSyslog, "<" + months, anyStamp, false},
	{Journald, "journald", readJournal, "[MTWFS" + ascii.Digits, anyStamp, true},
	{OVS, "Open vSwitch log", readOVS, "|" + ascii.Digits, anyStamp, false},
	{NATS, "NATS log", readNATS, "[", anyStamp, false},
	{Hclog, "hclog", readHclog, "[" + ascii.WordBytes, anyStamp, false},
	{Capnslog, "capnslog", readCapnslog, "CEWNIDT" + ascii.LowerLetters, afterStamp, false},
	{Text, "Fabric log", readFlogging, "[U" + ascii.Digits + ascii.LowerLetters, afterStamp, false},
	{Text, "", readDragonboat, "[", anyStamp, false},
	{Capnslog, "capnslog", readPD, "[rewsp", afterStamp, false},
	{Erlang, "Erlang logger", readErlang, "[dinweca", afterStamp, false},
	{Text, "", readDqlite, "L", anyStamp, false},
	{GoLog, "Go log", readGoLog, "", anyStamp, false},
	{Text, "", readBridgedLevel, levels, anyStamp, false},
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
	{Container, "container log", readLabels, "{", afterStamp, false},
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

// envelopesOf holds bit sets of the envelopeReaders that may match, indexed by whether a timestamp has been stripped and by
// the first byte.
var envelopesOf = func() (of [2][256]uint64) {
	for i, e := range envelopeReaders {
		for c := range 256 {
			if e.opens != "" && strings.IndexByte(e.opens, byte(c)) < 0 {
				continue
			}
			if e.stamp != afterStamp {
				of[0][c] |= 1 << i
			}
			if e.stamp != withoutStamp {
				of[1][c] |= 1 << i
			}
		}
	}
	return of
}()

// Nearly every envelope contains one of the bytes in headPunctuation.
const headPunctuation = ":|[{)-"

func hasHeadPunctuation(s []byte) bool {
	for _, c := range s {
		if isHeadPunctuation[c] {
			return true
		}
	}
	return false
}

var isHeadPunctuation = ascii.NewSet(headPunctuation)

// unpunctuatedEnvelopes are the envelopes that a line without headPunctuation may be in.
var unpunctuatedEnvelopes = func() (of uint64) {
	for i, e := range envelopeReaders {
		if e.unpunctuated {
			of |= 1 << i
		}
	}
	return of
}()

// innermost marks the envelopes that wrap the message directly.
var innermost = [Count]bool{TiKV: true, CockroachDB: true, Klog: true, Log4j: true}

// Open strips all envelopes from r.
func (p *Reader) Open(r *Record) {
	isIndented := ascii.HasPrefix(r.Msg, " ")
	readServerID(p, r)
	for depth := 0; depth < 8 && p.OpenOne(r); depth++ {
	}
	p.readOwnTime(r)
	r.Level = cmp.Or(r.Level, r.Priority)
	r.IsCompactSlog = r.IsCompactSlog && (isIndented || r.IsWrapped || r.Writer != "") // a collector's prefix hides the indentation
}

// isServerMessage reports whether the non-empty r.Msg follows a known server's header, which never wraps another one.
func (r *Record) isServerMessage() bool {
	hasServerHeader := r.Envelope == Hclog || r.IsOfSystem
	return r.Envelope == NATS || hasServerHeader && ascii.IsLetter(r.Msg[0])
}

func (r *Record) hasTimeAndLevel() bool {
	return r.Time != model.NoStamp && r.Level != model.UnknownLevel
}

// OpenOne strips the outermost envelope and reports whether another may follow.
func (p *Reader) OpenOne(r *Record) bool {
	s := r.Msg
	for len(s) > 0 && (s[0] == ' ' || s[0] == '\t') {
		s = s[1:]
	}

	for n := len(s); n > 0 && ascii.IsSpace(s[n-1]); n-- {
		s = s[:n-1]
	}

	r.Msg = s
	if len(s) == 0 || r.hasTimeAndLevel() && r.isServerMessage() {
		return false
	}
	if readHead(p, r) {
		return true
	}

	left := envelopesOf[0][s[0]]
	if r.Time != model.NoStamp {
		left = envelopesOf[1][s[0]]
		if !hasHeadPunctuation(s) {
			left &= unpunctuatedEnvelopes
		}
	}

	for ; left != 0; left &= left - 1 {
		e := &envelopeReaders[bits.TrailingZeros64(left)]
		fields := len(r.Fields)
		if !e.read(p, r) {
			continue
		}

		// A collector's object has no fields of its own, and a batch has those of many records.
		isOfCollector := e.env == OTLP || e.env == JSON && r.isCollected
		if len(r.Fields) > fields && !isOfCollector && len(p.Waiting) == 0 {
			r.Body = s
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
