package ownoutput

import (
	"bytes"
	"regexp"
)

// An extent says which lines of a log belong to one kind of output. The output may have been cut, and the log may go on after it.
// TestOutputWithinLog of cmd/raftdiag fails for one that is missing.
type extent struct {
	opening  *regexp.Regexp         // matches at its first line, and sees headLines lines
	contains func(line []byte) bool // reports whether it goes on
	closing  *regexp.Regexp         // matches its last line; nil if it has no such line
}

func (e *extent) endsWith(line []byte) bool { return e.closing != nil && e.closing.Match(line) }

// headLines reaches the title of the HTML.
const headLines = 8

// A screen has no last line, so only its headings and labelled lines count, with what is indented below them. Any other line may be
// the log's own.
var screenExtent = &extent{
	opening:  compileHeads(headline, timelineTitle, timelineView, section, quote, countedKind),
	contains: matcher(`  |\n|` + label),
}

var extents = []*extent{
	screenExtent,
	{compileHeads(mermaid), matcher(`  `), nil},
	{compileHeads(csvHeader), matcher(`[a-z]+,(?:[^,]*,){12}`), nil},
	{compileHeads(shiViz), matcher(`\n|\S+ \{"`), nil},
	{compileHeads(perfetto), matcher(`\{"name":.*"ph":"`), compileHeads(`\]\}`)},
	{compileHeads(warningPrefix, annotation), func([]byte) bool { return false }, nil},
	{compileHeads(diffText), matcher(`\n| |[a-z]+  `), nil},
	{compileHeads(draftTitle), matcher(`[ #\n]|[a-z_]+:(?:\n| \S+\n)`), nil},
	{compileHeads(jsonReport, jsonCheck, sarif), matcher(`  |\t`), compileHeads(`\}\n?$`)},
	{compileHeads(detailsRule), isNoRecord, compileHeads(`raftdiag \S+\n?$`)},
	{compileHeads(markdownTitle, markdownFold), isNoRecord, compileHeads(`</details>`)},
	{compileHeads(junit), isNoRecord, compileHeads(`.*</testsuites>`)},
	{compileHeads(html), isNoRecord, compileHeads(`</html>`)},
	{compileHeads(digestTitle), isOfDigest, compileHeads(`Shown: [\d,]+ of `)},
}

const (
	section     = `(?:Evidence|Events)\n|Harmless: "|Last known state of each node|  VERDICT  GROUPS  `
	quote       = `  +\S+\.(?:log|txt|gz|jsonl?):\d+  `
	countedKind = `  +[\d,]+ × \[` // of formats

	step  = `(?:Next step|Procedure \d+(?: \(next step\))?): `
	label = `(?:Allowed|Also|Caveat|Commit latency|Data|Earlier|Groups|Guessed|Hint|Known bug|Meaning|More|Note|Pending|Power loss|` +
		`Program output|Raft rule|Repeat|Rerun|Routine|Stored|Unrecognised error|Untested|Verdict|Versions): `

	detailsRule  = `── .+ ─+(?: verdict [a-z]+ )?──\n\n`
	markdownFold = `<details><summary>Full report</summary>`
)

func matcher(pattern string) func([]byte) bool { return compileHeads(pattern).Match }

var isStep = matcher(step)

func isNoRecord(line []byte) bool { return !logRecord.Match(line) }

// isDigestRow matches the time and the position with which a digest quotes a line.
var isDigestRow = matcher(`[\d:.T-]+ [^:=]+:\d+ `)

func isOfDigest(line []byte) bool { return isNoRecord(line) || isDigestRow(line) }

// mayOpen reports whether an opening can match at a line. It is cheap enough for every line of a log.
func mayOpen(line []byte) bool {
	line = withoutStamp(line)
	if bytes.HasPrefix(line, []byte("\x1b[")) {
		line = line[bytes.IndexByte(line, 'm')+1:]
	}
	if len(line) < 4 {
		return bytes.HasPrefix(line, []byte("{"))
	}

	switch string(line[:4]) {
	case "DOWN", "IMPA", "RECO", "OK  ", "OK\x1b[", "UNKN", "UNSA", "NOTH", "NO R", "LOGG", "MAPP", "FAIL",
		"Entr", "The ", "No w", "No l", "Clus", "Grou", "Key ", "Evid", "Even", "Harm", "Last", "  VE",
		"::er", "::wa", "::no", "DIFF", "NO D", "DIGE", "─\xe2", "<?xm", "<tes", `{"$s`, "<!do", "<det", "sequ", "(?<h":
		return true
	case "raft":
		return bytes.HasPrefix(line, []byte(warningPrefix))
	case "reco":
		return bytes.HasPrefix(line, []byte(csvHeader))
	case `{"di`:
		return bytes.HasPrefix(line, []byte(`{"displayTimeUnit"`))
	case `{"li`:
		return bytes.HasPrefix(line, []byte(`{"lines":`))
	case `{"sc`:
		return bytes.HasPrefix(line, []byte(`{"schema":"raftdiag/`))
	case "Node":
		return bytes.Contains(line, []byte(" led term "))
	}

	switch line[0] {
	case '#':
		return true
	case ' ':
		return beginsWithNumber(line)
	case 'A', 'H', 'I', 'M', 'P', 'R', 'T': // the type of a message
		return bytes.Contains(line, []byte(" from node "))
	}
	return false
}

// beginsWithNumber reports whether an indented line begins with a position or a count, as a quote or a counted kind does.
func beginsWithNumber(line []byte) bool {
	word, rest, _ := bytes.Cut(bytes.TrimLeft(line, " "), []byte(" "))
	isSetOff := bytes.HasPrefix(rest, []byte(" ")) || bytes.HasPrefix(rest, []byte("×"))
	return isSetOff && word[len(word)-1]-'0' <= 9
}
