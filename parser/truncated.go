package parser

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// truncated returns msg without the mark with which a pager ends a line that it cut, and
// whether there is one.
func truncated(msg []byte) ([]byte, bool) {
	if rest, ok := bytes.CutSuffix(msg, []byte(">")); ok {
		return rest, bytes.IndexByte(rest, '<') < 0
	}
	return bytes.CutSuffix(msg, []byte("…"))
}

// endsInBrackets reports whether a message ends before its last bracket is closed, as one does
// that was copied from a narrow window.
func endsInBrackets(msg []byte) bool {
	return bytes.LastIndexByte(msg, '(') > bytes.LastIndexByte(msg, ')')
}

// fitTruncated reads a message that was cut within the text of its rule. All rules that
// begin like it must mean the same, and none may need the rest of the line.
func (x *lexicon) fitTruncated(p *reader, rec *record, e *raftdiag.Event) *rule {
	msg, marked := truncated(rec.msg)
	if !marked && !(p.mending && p.cutInText) && (rec.level < raftdiag.Warn || !endsInBrackets(msg)) {
		return nil
	}
	var found *rule
	var caught []catch
	for _, r := range x.rules {
		c, text, ok := r.t.fitBeginning(msg)
		if !ok || text < mostlyText || r.of.speaks != nil && !r.of.speaks(rec) {
			continue
		}
		if r.fix != nil || r.kind != raftdiag.NoKind || len(r.when) > 0 || found != nil && (r.sign != found.sign || r.role != found.role || r.trouble != found.trouble) {
			return nil
		}
		if found == nil {
			found, caught = r, c
		}
	}
	if found == nil || !found.apply(p, &line{rec, p, e, caught}) {
		return nil
	}
	return found
}

// fitBeginning matches s with a beginning of the template, and returns what the whole
// holes took and how many bytes of text matched.
func (t *template) fitBeginning(s []byte) (caught []catch, text int, ok bool) {
	for i, p := range t.parts {
		if p.text != "" {
			if len(s) <= len(p.text) {
				return caught, text + len(s), strings.HasPrefix(p.text, string(s))
			}
			if !has(s, p.text) {
				break
			}
			s, text = s[len(p.text):], text+len(p.text)
			continue
		}
		end := 0
		for end < len(s) && p.sort.takes(s[end]) && !(i+1 < len(t.parts) && t.parts[i+1].text != "" && has(s[end:], t.parts[i+1].text)) {
			end++
		}
		if end == 0 || end == len(s) {
			return caught, text, end > 0
		}
		caught, s = append(caught, catch{p.hole, s[:end]}), s[end:]
	}
	return nil, 0, false
}
