package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
)

// readRecord reads a line that holds no words of the Ready loop and no event of
// our own.
func (p *reader) readRecord(s []byte, it *item) outcome {
	rec := &p.rec
	fields := append(rec.fields[:0], p.outer.fields...)
	*rec = p.outer
	rec.msg, rec.fields, rec.cut = s, fields, p.cut
	if bytes.IndexByte(s, 0x1b) >= 0 {
		rec.msg = p.withoutColour(s, true)
	}
	p.waiting = p.waiting[:0]
	rec.open(p)
	p.splitLines(rec)
	got := p.recorded(rec, it)
	if it.ev.Time == rec.time {
		it.guess, it.zone = max(it.guess, rec.guess), rec.zone
	}
	for i := 0; i < len(p.waiting); i++ { // the line holds more records
		*rec = p.waiting[i]
		if rec.wrapped = true; rec.env == bare {
			rec.env = otlp
		}
		rec.open(p)
		if got == notRaft {
			line := it.line
			*it = item{line: line, row: -1}
			got = p.recorded(rec, it)
			continue
		}
		x := item{row: -1}
		n := len(p.extra)
		p.extra = append(p.extra, x)
		if p.recorded(rec, &x) != raft {
			p.extra = append(p.extra[:n], p.extra[n+1:]...)
			continue
		}
		p.extra[n] = x
	}
	return got
}

// collected are the envelopes that programs of any sort are wrapped in.
var collected = [numEnvelopes]bool{syslog: true, journald: true, container: true, otlp: true}

// systemLogs are the envelopes that only systems with a dialect here write: what no
// rule of theirs fits is no program's own Raft.
var systemLogs = [numEnvelopes]bool{natsLog: true, tikvLog: true, crdbLog: true, capnslog: true, ovsLog: true}

// recorded reads a record whose envelopes are off.
func (p *reader) recorded(rec *record, it *item) outcome {
	if len(rec.msg) == 0 {
		return notRaft
	}
	if c := rec.msg[0]; (c == 'a' || c == '.' || c == 'S') && isStackFrame(rec.msg) {
		rec.msg = nil // the names of methods are no words to guess from
		return p.setTraceLine(rec, it, nil)
	}
	if rec.wrapped && len(rec.msg) >= 8 {
		if got := p.readLoopLine(cloneWithSpareCapacity(rec.msg), it, 1); got == raft {
			it.copyEnvelope(rec)
			return raft
		}
		*it = item{line: it.line, row: -1}
	}
	// CockroachDB quotes the library's texts in lines of its own.
	if rec.env != crdbLog && rec.env != natsLog && !rec.system && !rec.isConsulRaft() {
		if got := p.readLibraryText(rec, it); got != notRaft {
			return got
		}
	}
	var r *rule
	if p.custom != nil && p.custom.copiesIndex != nil {
		r = p.custom.copiesIndex.read(p, rec, &it.ev)
	}
	if r == nil {
		r = p.packs.rules().read(p, rec, &it.ev)
	}
	if r != nil {
		if it.ev.Kind == raftdiag.SymptomSeen && r.of.Messages && signsOfMessages[it.ev.Symptom.Sign] && !rec.nested && p.readFullMessage(rec, it) {
			return raft
		}
		it.dialect, it.env, it.role = r.of.dialect, rec.env, plain
		if r.kind != raftdiag.NoKind && it.ev.Group == "" {
			it.role = ungrouped(r.kind)
		}
		if r.kind == raftdiag.NoKind && findException(rec) != nil {
			it.role = traceLine
		}
		if it.dialect == kafkaRaft {
			it.kafka = p.findKafkaMode(rec)
		}
		it.harmless = r.findHarmless(&it.ev)
		p.noteMarker(r.of)
		p.hit = r
		return raft
	}
	if rec.env == crdbLog {
		if got := p.readLibraryText(rec, it); got != notRaft {
			return got
		}
	}
	if isErlangDetail(rec) {
		return p.readErlangDetail(rec, it)
	}
	if got := p.readAfterPrefix(rec, it); got == raft {
		if it.dialect == kafkaRaft || !isKafkaClass(rec.logger) {
			return raft
		}
		*it, p.hit = item{line: it.line, row: -1}, nil // another system's words stood in it by chance
	}
	if exception := findException(rec); exception != nil {
		return p.setTraceLine(rec, it, exception)
	}
	dated := rec.time != raftdiag.NoStamp || p.findRecordStamp(rec)
	idle := p.skipsFreeform && dated && rec.level < raftdiag.Error // what its words say would be dropped
	if !rec.nested && !rec.isKnownSystem() && !idle && p.readFreeform(rec, it) {
		return raft
	}
	if !dated {
		return notRaft
	}
	if rec.level >= raftdiag.Error && p.readUnknownError(rec, it) {
		return raft
	}
	it.ev = raftdiag.Event{}
	it.ev.Writer = rec.writer
	it.setOtherLine(rec.time, rec.env)
	return raft
}

// copyEnvelope gives an event the time and the writer of its envelopes, where its message has
// none.
func (it *item) copyEnvelope(rec *record) {
	e := &it.ev
	if e.Time == raftdiag.NoStamp {
		e.Time, it.guess, it.zone = rec.time, rec.guess, rec.zone
	}
	if e.Writer == "" && rec.writer != "" {
		e.Writer = rec.writer
	}
	if it.env == bare || it.env == textLog {
		it.env = rec.env
	}
}
