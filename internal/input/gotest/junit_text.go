package gotest

import (
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"math"
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// newXMLDecoder returns a decoder for what runners write, which is not always valid XML.
func newXMLDecoder(r io.Reader) *xml.Decoder {
	d := xml.NewDecoder(controlFilter{r})
	d.CharsetReader = func(_ string, in io.Reader) (io.Reader, error) { return in, nil } // spool has decoded it, since spans are offsets
	return d
}

// A controlFilter replaces the control characters that XML forbids, such as the ESC of a colour, and keeps all offsets.
type controlFilter struct{ io.Reader }

// escapeMark stands for ESC.
const escapeMark = 0x7f

func (f controlFilter) Read(p []byte) (int, error) {
	n, err := f.Reader.Read(p)
	for i, b := range p[:n] {
		switch b {
		case '\t', '\n', '\r':
		case 0x1b:
			p[i] = escapeMark
		default:
			p[i] = max(b, ' ')
		}
	}
	return n, err
}

var (
	// escapes restores ESC as controlFilter, Surefire and pytest write it.
	escapes = strings.NewReplacer(string(rune(escapeMark)), "\x1b", "&amp#27;", "\x1b", "&#27;", "\x1b", "#x1B", "\x1b")

	pytestCaptured = regexp.MustCompile(`^-+ Captured (Log|Out|Err) -+$`)
	jestMessage    = regexp.MustCompile(`^ +"message": (".*"),?$`)

	// quotedRecord matches a logger's line in the text of a failure. Source lines and stack frames are indented, and have no time.
	quotedRecord = regexp.MustCompile(`^(\{".*\}$|(time|ts|level)=|(TRACE|DEBUG|INFO|WARN)|\s*\S{0,24} ?\d\d:\d\d:\d\d)`)
)

// eachXMLLine calls yield with each line of output in the spans of a run, and with the number of the line of XML that has it.
func (r *Run) eachXMLLine(output io.ReaderAt, yield func(line int64, text string)) error {
	for _, s := range r.spans {
		text, err := decodeXML(io.NewSectionReader(output, s.from, s.to-s.from))
		if err != nil {
			return err
		}

		lines := listOutput(text, s.origin, math.MaxInt)
		for _, q := range lines[min(s.skips, len(lines)):] {
			yield(s.line+q.Line, q.Text)
		}
	}
	return nil
}

// listOutput returns the lines of one origin in the text of an element, numbered from 0 among all its lines. It stops once it has enough.
func listOutput(text string, from origin, enough int) (lines []model.Quote) {
	if from == records && !strings.Contains(text, "- Captured Log -") {
		return nil
	}

	isOfJest := strings.HasPrefix(text, "[\n  {\n")
	number, captured := int64(-1), ""
	add := func(line string) { lines = append(lines, model.Quote{Line: number, Text: line}) }
	for line := range strings.Lines(text) {
		if len(lines) >= enough {
			break
		}

		number++
		plain := withoutColour([]byte(escapes.Replace(strings.TrimRight(line, "\r\n"))))
		switch m, line := match(pytestCaptured, "- Captured ", plain), string(plain); {
		case m != nil:
			captured = string(m[1])
		case (captured == "Log") != (from == records), !isOfOrigin(line, from):
		case isOfJest:
			for printed := range strings.Lines(readJestMessage(line)) {
				add(plainText([]byte(printed)))
			}
		case captured == "Out":
			add(trimSubtestResult(line))
		default:
			add(line)
		}
	}
	return lines
}

// isOfOrigin reports whether a line is output of the given origin. The text of a failure has other lines too.
func isOfOrigin(line string, from origin) bool {
	switch {
	case strings.TrimSpace(line) == "":
		return false
	case from == quoted:
		return quotedRecord.MatchString(line)
	case from == logged:
		return isLogged([]byte(line)) && !goFrame.MatchString(line)
	case from == direct:
		return !goFrame.MatchString(line)
	}
	return true
}

// decodeXML returns the text of a part of an element, or of a comment.
func decodeXML(content io.Reader) (string, error) {
	var text strings.Builder
	for in := newXMLDecoder(content); ; {
		token, err := in.Token()
		switch t := token.(type) {
		case xml.CharData:
			text.Write(t)
		case xml.Comment:
			text.WriteString(strings.ReplaceAll(strings.TrimSpace(string(t)), "&#45;", "-"))
		}

		if errors.Is(err, io.EOF) {
			return text.String(), nil
		} else if err != nil {
			return "", err
		}
	}
}

// readJestMessage returns what a test has printed, if line has that. jest-junit writes the calls of console.log as indented JSON.
func readJestMessage(line string) (message string) {
	if m := jestMessage.FindStringSubmatch(line); m != nil {
		_ = json.Unmarshal([]byte(m[1]), &message) // a damaged line is left out
	}
	return message
}
