package digest

import (
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/input/payload"
)

// Statements and mapped lines arrive without their other fields, and openraft's entries without their payloads. The rest of masking
// is too slow for every line, so it rewrites only what the page shows.

// quote returns a line as the page shows it.
func (p *page) quote(text string) string { return p.redactText(p.mask(text)) }

func (p *page) mask(text string) string {
	if p.showsPayloads {
		return text
	}
	return secrets.Hide(p.masker.Line(text))
}

// showValue returns a value of slot i as the page shows it. Only the words around it identify a payload, so it is put into the
// kind's example, and is masked unless it stays there.
func (p *page) showValue(k *kind, i int, value string) string {
	e := &k.example
	value = p.mask(value) // it may be a whole message
	upToValue := e.text[:e.slots[i].from] + value
	if !strings.HasSuffix(p.mask(upToValue), value) || !strings.Contains(p.mask(upToValue+e.text[e.slots[i].to:]), value) {
		return payload.Hidden
	}
	return p.redactValue(k, i, value)
}

// showLabel returns the label of slot i, or nothing if that word is a part of a payload.
func (p *page) showLabel(k *kind, i int) string {
	if !strings.Contains(p.mask(k.example.text), k.labels[i]) {
		return ""
	}
	return p.redactLabel(k, i)
}
