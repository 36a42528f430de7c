package digest

import (
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
)

// Redaction is too slow for every line, so it rewrites only what the page shows. Without a
// redactor, the functions here return their argument.

// learnNames teaches the redactor the names of the writers and those in the lines that the page may show.
func (p *page) learnNames(rows []row) {
	for _, n := range p.nodes {
		for part := range strings.SplitSeq(n.writer, "/") {
			p.redactor.LearnNode(part)
		}
		p.redactor.Learn(n.last.text)
	}

	for _, r := range rows {
		e := &r.kind.example
		p.redactor.Learn(e.text)
		for _, s := range r.kind.series {
			for i, v := range s.slots {
				at := e.slots[i]
				for _, value := range v.shown() {
					p.learnOnce(e.text[max(at.from-contextBytes, 0):at.from] + value + e.text[at.to:min(at.to+contextBytes, len(e.text))])
				}
			}
		}
	}
}

// contextBytes is how much text around a value can show that it is a name.
const contextBytes = 40

func (p *page) learnOnce(text string) {
	if !p.learned[text] {
		p.learned[text] = true
		p.redactor.Learn(text)
	}
}

func (p *page) redactText(text string) string {
	if p.redactor == nil {
		return text
	}
	return p.redactor.Text(text)
}

func (p *page) redactPath(path string) string {
	if p.redactor == nil {
		return path
	}
	return p.redactor.Path(path)
}

// redactValue rewrites a value of slot i. The page lists values without the words around them, and
// only those words identify a secret. So the value is put into the kind's example, and is masked
// unless it comes out there as it does alone.
func (p *page) redactValue(k *kind, i int, value string) string {
	if p.redactor == nil {
		return value
	}
	e, alone := &k.example, p.redactor.Text(value)
	upToValue := e.text[:e.slots[i].from] + value
	if !strings.HasSuffix(p.redactor.Text(upToValue), alone) || !strings.Contains(p.redactor.Text(upToValue+e.text[e.slots[i].to:]), alone) {
		return secrets.Mask
	}
	return alone
}

// redactLabel returns the label of slot i, or nothing if redaction removes that word from the kind's example.
func (p *page) redactLabel(k *kind, i int) string {
	if p.redactor != nil && !strings.Contains(p.redactor.Text(k.example.text), k.labels[i]) {
		return ""
	}
	return k.labels[i]
}
