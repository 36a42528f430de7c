package parser

import (
	"bytes"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/flat"
	"github.com/raftdiag/raftdiag/parser/internal/mapped"
)

// A Masker copies logs without the credentials and payloads that a quote of their lines would mask. The result is still a log.
// Its methods other than Mask are safe for concurrent use.
type Masker struct {
	formats *Described
	masked  map[string]string // by record

	mu          sync.Mutex
	parser      *reader           // made when it is first needed
	matcher     *mapped.Matcher   // nil without a mapping
	probed      map[string][]bool // see [payload.Mapped.Read]
	probedBytes int
}

// NewMasker returns a Masker for logs that are read with f, which may be nil.
func NewMasker(f *Described) *Masker {
	m := &Masker{formats: f, masked: map[string]string{}, probed: map[string][]bool{}}
	if rules := f.mappedRules(); rules != nil {
		m.matcher = mapped.NewMatcher(rules)
	}
	return m
}

// Mask returns a masked copy of some lines of a log, as [Result.Raw] gives them.
func (m *Masker) Mask(log []byte) []byte {
	out := make([]byte, 0, len(log))
	for len(log) > 0 {
		whole := log[:m.MeasureRecord(log)]
		record := bytes.TrimRight(whole, "\r\n")

		masked, isKnown := m.masked[string(record)]
		if !isKnown {
			masked = m.maskRecord(bytes.Clone(record))
			m.masked[string(record)] = masked
		}

		out = append(append(out, masked...), whole[len(record):]...)
		log = log[len(whole):]
	}
	return out
}

// MeasureRecord returns the length of the first line, with those on which pino-pretty prints its fields or a mapped line goes on.
func (m *Masker) MeasureRecord(log []byte) (length int) {
	if _, first := lineAt(log); m.matcher != nil {
		more, _ := flat.Continuation(log[first:], maxLine)
		if more > 0 && m.IsListed(string(log[:first+more])) {
			return first + more
		}
	}

	for line := range bytes.Lines(log) {
		if length > 0 && !bytes.HasPrefix(line, []byte(pinoIndent)) {
			break
		}

		isFirst := length == 0
		length += len(line)
		if isFirst && !isPinoHead(line) {
			break
		}
	}
	return length
}

// maskRecord undoes the encodings that [Result.Text] undoes, if they hide something to mask.
func (m *Masker) maskRecord(raw []byte) string {
	if records := m.formats.flattenOTLP(raw); records != nil {
		masked := make([]string, len(records))
		for i, record := range records {
			masked[i] = m.maskText(record)
		}
		if !slices.Equal(masked, records) {
			return strings.Join(masked, "\n")
		}
		return secrets.Hide(string(raw)) // in the attributes that a quote leaves out
	}

	plain := string(restoreColours(spellJournalBytes(raw)))
	if masked := m.maskText(plain); masked != plain {
		return masked
	}
	return string(raw)
}

func (m *Masker) maskText(text string) string {
	withoutPayloads := m.Line(text)
	masked := secrets.Hide(withoutPayloads)
	if masked == withoutPayloads || !strings.Contains(text, "{") {
		return masked
	}
	return maskedNumber.ReplaceAllString(masked, "${1}${2}${3}${2}"+secrets.Mask+"${2}${4}")
}

// maskedNumber matches the mask in the place of a number of JSON, where it needs quotes so that the record can still be parsed.
var maskedNumber = regexp.MustCompile(`(\w)(\\*")(: ?)\*\*\*([,}])`)

var journalBytes = regexp.MustCompile(`"MESSAGE" ?: ?\[[\d, ]*\]`)

// spellJournalBytes returns a record of journald with a string in the place of a message that it has as numbers.
func spellJournalBytes(line []byte) []byte {
	message := envelope.JournalBytes(line)
	if message == nil {
		return line
	}

	var field bytes.Buffer
	field.WriteString(`"MESSAGE":`)
	enc := json.NewEncoder(&field)
	enc.SetEscapeHTML(false)
	_ = enc.Encode(string(message)) // a string always encodes
	return journalBytes.ReplaceAllLiteral(line, bytes.TrimSpace(field.Bytes()))
}
