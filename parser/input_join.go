package parser

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"math/bits"

	"github.com/raftdiag/raftdiag/internal/base/ownoutput"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// Collectors cut long lines, and journalctl's export form puts each field of a
// record on a line of its own:
//
//	2024-05-06T10:11:12Z stdout P the begin of a
//	2024-05-06T10:11:12Z stdout F long line
//
//	{"log":"16 KiB without a newline at their end","stream":"stdout","time":"..."}
//	{"log":"and the rest\n","stream":"stdout","time":"..."}
//
//	__CURSOR=...
//	__REALTIME_TIMESTAMP=1715000000123456
//	_HOSTNAME=n1
//	MESSAGE=the line
//
// Such lines are joined before parsing. A block never ends inside a record, so the
// result does not depend on the size of reads.

// criTag returns the tag of a CRI line, or 0, and the offsets of its stream name and its text.
func criTag(line []byte) (tag byte, stream, text int) {
	if len(line) < 30 || !ascii.IsDigit(line[0]) || line[10] != 'T' {
		return 0, 0, 0
	}

	i := ascii.IndexSpace(line, 19) // the end of the timestamp
	if i < 0 || line[i+1] != 's' || len(line) < i+10 {
		return 0, 0, 0
	}
	if !ascii.HasPrefix(line[i:], " stdout ") && !ascii.HasPrefix(line[i:], " stderr ") {
		return 0, 0, 0
	}

	switch line[i+9] {
	case ' ':
		return line[i+8], i + 1, i + 10
	case ':': // more tags: F:a:b
		if more := bytes.IndexByte(line[i+9:], ' '); more > 0 {
			return line[i+8], i + 1, i + 10 + more
		}
	}
	return 0, 0, 0
}

// criTagAt is the offset of the tag from the stream name.
const criTagAt = len("stdout ")

// mayContinue is a cheap prefilter for lines that may start a multi-line CRI, Docker, Java or pino record.
func mayContinue(line []byte) bool {
	if line[0] == '{' {
		return len(line) >= dockerSplitSize
	}
	if len(line) < 37 || !ascii.IsDigit(line[0]) {
		return ascii.IsDigit(line[0]) || isJavaHead(line) || isPinoHead(line)
	}

	// The stream name must follow the first space, which is usually within these sixteen bytes.
	const ones, tops = 0x0101010101010101, 0x8080808080808080
	x, y := binary.LittleEndian.Uint64(line[19:])^' '*ones, binary.LittleEndian.Uint64(line[27:])^' '*ones
	x, y = (x-ones)&^x&tops, (y-ones)&^y&tops
	i := 19 + bits.TrailingZeros64(x)/8
	if x == 0 {
		i = 27 + bits.TrailingZeros64(y)/8
	}
	return line[i+1] == 's' || x|y == 0
}

// dockerSplitSize is a lower bound on the length at which Docker splits a line.
const dockerSplitSize = 16000

// What Docker writes around the text of a record.
const dockerOpening, dockerClosing = `{"log":"`, `","stream":"`

// dockerPart returns the bounds of the text in a partial Docker record: a long one without a final newline, which the next
// record of its stream continues.
func dockerPart(line []byte) (from, to int) {
	if len(line) < dockerSplitSize || !ascii.HasPrefix(line, dockerOpening) {
		return 0, 0
	}
	i := bytes.LastIndex(line, []byte(dockerClosing))
	if i < dockerSplitSize/2 || endsWithEscapedNewline(line[:i]) {
		return 0, 0
	}
	return len(dockerOpening), i
}

// endsWithEscapedNewline reports whether the text of a JSON string ends with a newline, and not with a backslash and an n.
func endsWithEscapedNewline(s []byte) bool {
	s, ok := bytes.CutSuffix(s, []byte("n"))
	backslashes := len(s) - len(bytes.TrimRight(s, `\`))
	return ok && backslashes%2 == 1
}

// streamOf returns the stream of a line of CRI or Docker, and whether the line is partial. Any other line has no stream.
func streamOf(line []byte) (stream []byte, isPartial bool) {
	if tag, at, _ := criTag(line); tag != 0 {
		return line[at : at+len("stdout")], tag == 'P'
	}
	if !ascii.HasPrefix(line, dockerOpening) {
		return nil, false
	}

	i := bytes.LastIndex(line, []byte(dockerClosing))
	if i < len(dockerOpening) {
		return nil, false
	}
	stream, _, _ = bytes.Cut(line[i+len(dockerClosing):], []byte(`"`))
	_, to := dockerPart(line)
	return stream, to > 0
}

// appendDockerPart continues the text of a Docker record with that of next.
func appendDockerPart(record, next []byte) []byte {
	return append(record[:bytes.LastIndex(record, []byte(dockerClosing))], next[len(dockerOpening):]...)
}

func isContinued(line []byte) bool {
	if len(line) > 0 && isJavaHead(line) {
		return true
	}
	if tag, _, _ := criTag(line); tag == 'P' {
		return true
	}
	_, to := dockerPart(line)
	return to > 0
}

// partBefore returns the offset of a partial line that is still unfinished at end, followed only by lines of the other
// stream. It returns end if there is none.
func partBefore(data []byte, end int) int {
	var seen [2]bool // stdout, stderr
	for at, n := end, 0; at > 0 && n <= maxStrayLines; n++ {
		start := bytes.LastIndexByte(data[:at-1], '\n') + 1
		stream, isPartial := streamOf(data[start : at-1])
		if stream == nil {
			break
		}

		which := 0
		if string(stream) == "stderr" {
			which = 1
		}
		if isPartial && !seen[which] {
			return start
		}

		seen[which] = true
		if seen[1-which] {
			break
		}
		at = start
	}
	return end
}

const exportHead = "__CURSOR="

// lastRecordEnd returns the end of the last complete record in data, which must end with a newline. An unfinished record
// longer than maxLine counts as complete.
func lastRecordEnd(data []byte, export bool) int {
	end := len(data)
	if export {
		at := bytes.LastIndex(data, []byte("\n"+exportHead)) + 1
		if (at > 0 || ascii.HasPrefix(data, exportHead)) && end-at < maxLine {
			return at
		}
		return end
	}

	end = min(openRustcDiagnostic(data), openPinoRecord(data), openPrintedFields(data), ownoutput.Unfinished(data))
	for end > 0 {
		start := bytes.LastIndexByte(data[:end-1], '\n') + 1
		if !isContinued(data[start : end-1]) {
			start = partBefore(data, end)
			if start == end {
				break
			}
		}
		end = start
	}

	if len(data)-end > maxLine {
		return len(data)
	}
	return end
}

// joinRecord joins line with its continuation lines, if any, and returns how many lines and bytes of rest it consumed.
func (p *reader) joinRecord(line, rest []byte) (whole []byte, lines int64, taken int) {
	if isPinoHead(line) {
		return p.joinPinoFields(line, rest)
	}

	if tag, stream, _ := criTag(line); tag == 'P' {
		out := append(p.joined[:0], line...)
		out[stream+criTagAt] = 'F'
		for len(out) < maxLine && taken < len(rest) {
			next, n := lineAt(rest[taken:])
			t, s, at := criTag(next)
			if t == 0 {
				break
			}

			if !bytes.Equal(next[s:s+6], line[stream:stream+6]) {
				if len(p.strayLines) == maxStrayLines {
					break
				}
				taken += n
				lines++
				p.keepStrayLine(next, s, at, t, lines)
				continue
			}

			out = append(out, bytes.TrimSuffix(next[at:], []byte("\r"))...)
			taken += n
			lines++
			if t != 'P' {
				break
			}
		}

		p.joined = out
		return out, lines, taken
	}

	if _, to := dockerPart(line); to > 0 {
		return p.joinDockerParts(line, rest)
	}

	if isJavaHead(line) {
		next, n := lineAt(rest)
		if whole := javaRecord(line, next); whole != nil {
			return whole, 1, n
		}
	}

	if ascii.HasPrefix(line, exportHead) { // only in a source that starts with exportHead
		return p.readJournalExport(line, rest)
	}
	return line, 0, 0
}

// joinDockerParts is joinRecord for a partial Docker record.
func (p *reader) joinDockerParts(line, rest []byte) (whole []byte, lines int64, taken int) {
	own, isOpen := streamOf(line)
	p.joined = append(p.joined[:0], line...)
	for isOpen && len(p.joined) < maxLine && taken < len(rest) {
		next, n := lineAt(rest[taken:])
		stream, isPartial := streamOf(next)
		isStray := !bytes.Equal(stream, own)
		if stream == nil || next[0] != '{' || isStray && len(p.strayLines) == maxStrayLines {
			break
		}

		taken += n
		lines++
		switch last := len(p.strayLines) - 1; {
		case !isStray:
			p.joined, isOpen = appendDockerPart(p.joined, next), isPartial
		case last >= 0 && p.strayLines[last].open:
			stray := &p.strayLines[last]
			stray.text, stray.open = appendDockerPart(stray.text, next), isPartial
		default:
			p.strayLines = append(p.strayLines, strayLine{ascii.CloneWithSpareCapacity(next), lines, isPartial})
		}
	}
	return p.joined, lines, taken
}

// A strayLine is a line of the other stream (stdout or stderr) between the parts of a split line.
type strayLine struct {
	text []byte
	line int64 // distance from the first part of the split line
	open bool  // it has more parts itself
}

const maxStrayLines = 16

// keepStrayLine keeps a line of the other stream, or the next part of one.
func (p *reader) keepStrayLine(line []byte, stream, text int, tag byte, at int64) {
	line = bytes.TrimSuffix(line, []byte("\r"))
	if n := len(p.strayLines); n > 0 && p.strayLines[n-1].open {
		last := &p.strayLines[n-1]
		last.text, last.open = append(last.text, line[text:]...), tag == 'P'
		return
	}
	kept := ascii.CloneWithSpareCapacity(line)
	kept[stream+criTagAt] = 'F'
	p.strayLines = append(p.strayLines, strayLine{kept, at, tag == 'P'})
}

func lineAt(s []byte) (line []byte, n int) {
	if nl := bytes.IndexByte(s, '\n'); nl >= 0 {
		return s[:nl], nl + 1
	}
	return s, len(s)
}

// readJournalExport converts the fields of an export record, up to the empty line, to one JSON object. Binary values are
// length-prefixed.
func (p *reader) readJournalExport(line, rest []byte) (whole []byte, lines int64, taken int) {
	fields := map[string]string{}
	for taken < len(rest) {
		next, n := lineAt(rest[taken:])
		taken += n
		lines++
		if len(bytes.TrimRight(next, "\r")) == 0 {
			break
		}

		if ascii.HasPrefix(next, exportHead) { // the empty line is missing
			taken -= n
			lines--
			break
		}

		key, value, ok := bytes.Cut(next, []byte("="))
		if !ok {
			if len(rest)-taken < 8 {
				break
			}

			size := binary.LittleEndian.Uint64(rest[taken:])
			if size > uint64(len(rest)-taken-8) || size > maxLine {
				break
			}

			value = rest[taken+8 : taken+8+int(size)]
			lines += int64(bytes.Count(rest[taken:taken+8+int(size)], []byte("\n")))
			taken += 8 + int(size)
			if taken < len(rest) && rest[taken] == '\n' {
				taken++
				lines++
			}
		}

		switch k := string(key); k {
		case "__REALTIME_TIMESTAMP", "_SOURCE_REALTIME_TIMESTAMP", "_HOSTNAME", "CONTAINER_NAME", "PRIORITY", "MESSAGE":
			fields[k] = string(value)
		}
	}

	if len(fields) == 0 {
		return line, lines, taken
	}

	out, err := json.Marshal(fields)
	if err != nil {
		return line, lines, taken
	}
	return out, lines, taken
}
