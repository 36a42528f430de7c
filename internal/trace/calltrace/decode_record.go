package calltrace

import (
	"strings"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
)

// A recordText is the JSON of the fields of a record. They are decoded last, because the operation says what they mean, and
// because a malformed one costs only its record and is no gap in the calls.
type recordText struct {
	of, unread, stepped, inbound, shared string
	sites, errors, headers, commands     string
	unidentified                         string
}

func (d *decoder) noteRecordField(key string) {
	t := &d.recordText
	switch key {
	case "of":
		t.of = d.skipValue()
	case "unread":
		t.unread = d.skipValue()
	case "stepped":
		t.stepped = d.skipValue()
	case "inbound":
		t.inbound = d.skipValue()
	case "shared":
		t.shared = d.skipValue()
	case "unidentified":
		t.unidentified = d.skipValue()
	case "sites":
		t.sites = d.skipValue()
	case "errors":
		t.errors = d.skipValue()
	case "headers":
		t.headers = d.skipValue()
	case "commands":
		t.commands = d.skipValue()
	}
}

// decodeRecord returns nil for a malformed record.
func (d *decoder) decodeRecord(op Op) *Record {
	t := &d.recordText
	r := &Record{
		instance:     gjson.Parse(t.of).Uint(),
		Unread:       strings.Fields(gjson.Parse(t.unread).Str),
		Stepped:      gjson.Parse(t.stepped).Str,
		IsInbound:    gjson.Parse(t.inbound).Bool(),
		IsShared:     gjson.Parse(t.shared).Bool(),
		Unidentified: gjson.Parse(t.unidentified).Uint(),
	}

	for _, e := range gjson.Parse(t.errors).Array() {
		own := OwnError{Text: e.Get("content").Str}
		if op == Followed {
			own.Site = d.site(e.Get("site").Str)
		}
		r.Errors = append(r.Errors, own)
	}

	if d.turnTo(t.sites) {
		d.expect('[')
		for d.hasItem() {
			r.Sites = append(r.Sites, d.site(d.name()))
		}
	}
	if d.turnTo(t.headers) {
		d.expect('[')
		for d.hasItem() {
			r.Headers = append(r.Headers, d.header())
		}
	}
	if d.turnTo(t.commands) {
		r.Commands = readNumbers[model.Index](&d.scanner)
	}

	if d.isMalformed {
		return nil
	}
	return r
}

// turnTo goes on with another text, and reports whether there is one.
func (s *scanner) turnTo(text string) bool {
	s.text = text
	s.at = 0
	return text != ""
}

func (d *decoder) site(text string) *Site {
	s := d.findSite(text)
	if s == nil {
		d.isMalformed = true
	}
	return s
}

func (d *decoder) header() Header {
	d.expect('[')
	h := Header{Type: messageType(d.name()), From: d.id(), To: d.id(), Term: d.term(), LogTerm: d.term(),
		Index: d.index(), Commit: d.index(), Reject: d.flag(), Hint: d.index(), Entries: d.number(), Data: d.number()}
	d.expect(']')
	return h
}
