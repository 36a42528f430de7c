package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"pgregory.net/rapid"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// Promise 9: arbitrary bytes cause no panic or failure, the output size is bounded by the input size, and every line is
// counted.
func TestPromiseAnyBytes(t *testing.T) {
	OnlyLong(t)
	t.Parallel()
	checkLawOnFixtures(t, 4, func(t *rapid.T, f fixture) {
		files := slices.Clone(f.files)
		k := rapid.IntRange(0, len(files)-1).Draw(t, "node")
		data := changed(files[k].data, drawChanges(t, len(files[k].data)))
		files[k].data = data
		checkLineCounts(t, files)
	})
}

// A change changes some bytes of a log.
type change struct {
	How    string
	At, To int    // out-of-range offsets are mapped into the log
	Bytes  []byte `json:",omitempty"`
}

func drawChanges(t *rapid.T, size int) (list []change) {
	for range rapid.IntRange(1, 40).Draw(t, "changes") {
		e := change{How: rapid.SampledFrom([]string{"flip", "insert", "remove", "repeat", "move", "number", "zero"}).Draw(t, "change"), At: rapid.IntRange(0, size).Draw(t, "at")}
		e.To = e.At + rapid.IntRange(0, 300).Draw(t, "length")
		switch e.How {
		case "insert":
			e.Bytes = rapid.SliceOfN(rapid.Byte(), 1, 30).Draw(t, "bytes")
		case "number":
			e.Bytes = []byte(rapid.SampledFrom([]string{"18446744073709551615", "-1", "99999999999999999999999", "0", "1e9"}).Draw(t, "number"))
		}
		list = append(list, e)
	}
	return list
}

func changed(whole []byte, list []change) []byte {
	data := slices.Clone(whole)
	for _, e := range list {
		at, to := min(e.At, len(data)), min(e.To, len(data))
		switch e.How {
		case "flip":
			for i := at; i < to; i += 7 {
				data[i] ^= 1 << (i % 8)
			}
		case "insert":
			data = slices.Insert(data, at, e.Bytes...)
		case "remove":
			data = slices.Delete(data, at, to)
		case "repeat":
			data = slices.Insert(data, to, data[at:to]...)
		case "move":
			data = append(slices.Delete(data, at, to), whole[min(at, len(whole)):min(to, len(whole))]...)
		case "number":
			for i := at; i < to; i++ {
				if data[i] >= '0' && data[i] <= '9' {
					data = slices.Replace(data, i, i+1, e.Bytes...)
					break
				}
			}
		case "zero":
			clear(data[at:to])
		}
	}
	return data
}

// checkLineCounts fails unless every line is counted and the output size is bounded by the input size.
func checkLineCounts(t tester, files []logFile) {
	t.Helper()
	checkLineCountsBy(t, files, func(_ *model.Report, _ model.Input, data []byte) int64 { return int64(len(lines(data))) })
}

// checkLineCountsBy is checkLineCounts with a custom line counter.
func checkLineCountsBy(t tester, files []logFile, count func(r *model.Report, in model.Input, data []byte) int64) {
	t.Helper()
	r := diagnosed(t, files)
	for _, in := range r.Inputs {
		for _, file := range files {
			if !strings.HasSuffix(filepath.ToSlash(in.Source), "/"+file.name) {
				continue
			}
			if n := count(r, in, file.data); in.Lines != n && in.Error == nil {
				t.Fatalf("%s has %d lines, and the report counts %d", file.name, n, in.Lines)
			}
			if in.Garbled > in.Lines || in.Events < 0 {
				t.Fatalf("%s: %d of %d lines are garbled", file.name, in.Garbled, in.Lines)
			}
		}
	}
	size := 0
	for _, file := range files {
		size += len(file.data)
	}
	for _, format := range formats {
		var b bytes.Buffer
		if err := format.write(&b, r, report.Options{}); err != nil {
			t.Fatal(err)
		}
		if b.Len() > 1<<20+4*size {
			t.Fatalf("a report of %d bytes on %d bytes", b.Len(), size)
		}
	}
}

// Promise 9: truncated lines are counted as garbled, and the first is reported with its position.
func TestPromiseGarbled(t *testing.T) {
	checkLawOnFixtures(t, 2, func(t *rapid.T, f fixture) {
		if f.text() {
			return // half a text line may still be valid
		}
		files := slices.Clone(f.files)
		k := rapid.IntRange(0, len(files)-1).Draw(t, "node")
		list := lines(files[k].data)
		if len(list) == 0 {
			return
		}
		cut := map[int]bool{}
		for range rapid.IntRange(1, 9).Draw(t, "cuts") {
			i := rapid.IntRange(0, len(list)-1).Draw(t, "line")
			if !cut[i] {
				at := strings.Index(list[i], `"kind"`) + 8
				list[i] = list[i][:rapid.IntRange(at, len(list[i])-3).Draw(t, "at")] + "\n"
			}
			cut[i] = true
		}
		files[k].data = []byte(strings.Join(list, ""))
		r := diagnosed(t, files)
		for _, in := range r.Inputs {
			if filepath.Base(in.Source) == files[k].name && in.Garbled != int64(len(cut)) {
				t.Fatalf("%d lines are cut, and %d count as garbled", len(cut), in.Garbled)
			}
		}
	})
}

// tricks are injection payloads for terminals, browsers, parsers and workflow runners.
var tricks = []string{
	"\x1b[31mred\x1b[0m", "\x1b]0;title\a", "\x1b]8;;http://evil.example\x1b\\link\x1b]8;;\x1b\\", "\x1bPq\x1b\\", "\u009b2J", "\x1b", "\r", "\x00", "\x7f", "\b\b\b", "\u0085", "\u2028",
	"\u202e", "\u2066", "\xff\xfe", "\ufffe",
	"::error::pwned", "::add-mask::x", " ::set-output name=a::b", "##[error]pwned", "##vso[task.setvariable variable=x]", "##teamcity[x]",
	"<script>alert(1)</script>", "<img src=x onerror=pwned()>", "<!-- ", " -->", "]]>", "<![CDATA[", "</failure>", "&lt;b&gt;", "\"", "'",
	"![pwned](http://evil.example/x)", "[pwned](javascript:x)", "```", "`````", "`", "~~~", "| pwned | x |", "# pwned", "- [ ] pwned", "@victim", "https://evil.example", "***", "$x$",
}

// Promise 11: hostile text in the lines, the names of groups and the names of
// files reaches no terminal, browser, parser or runner through any rendering.
func TestPromiseHostile(t *testing.T) {
	OnlyLong(t)
	t.Parallel()
	checkLawOnFixtures(t, 2, func(t *rapid.T, f fixture) {
		if len(f.expect.Groups) != 1 {
			return
		}
		hostile := rapid.Custom(func(t *rapid.T) string {
			return strings.Join(rapid.SliceOfN(rapid.SampledFrom(tricks), 1, 4).Draw(t, "tricks"), rapid.SampledFrom([]string{"", " ", "x"}).Draw(t, "between"))
		})
		// quoted escapes text for embedding in a log line.
		quoted := func(s string) string {
			if f.text() {
				return strings.ReplaceAll(s, "\n", " ")
			}
			raw, err := json.Marshal(s)
			if err != nil {
				t.Fatal(err)
			}
			return string(raw[1 : len(raw)-1])
		}
		files := slices.Clone(f.files)
		group := []byte(f.group())
		if rapid.Bool().Draw(t, "rename the group") {
			name := quoted(hostile.Draw(t, "group"))
			if f.text() {
				name = strings.Map(func(r rune) rune {
					if unicode.IsSpace(r) || r == ':' {
						return '_'
					}
					return r
				}, name)
			}
			group = []byte(f.group() + name)
		}
		every := rapid.IntRange(1, 6).Draw(t, "every")
		for k := range files {
			text := quoted(hostile.Draw(t, "text"))
			var b bytes.Buffer
			for i, line := range lines(bytes.ReplaceAll(files[k].data, []byte(f.group()), group)) {
				switch {
				case i%every != 0:
				case f.text():
					line = strings.TrimSuffix(line, "\n") + " " + text + "\n"
				case strings.Contains(line, `"text":"`):
					line = strings.Replace(line, `"text":"`, `"text":"`+text, 1)
				default:
					line = strings.TrimSuffix(line, "}\n") + `,"reason":"` + text + "\"}\n"
				}
				b.WriteString(line)
			}
			switch rapid.IntRange(0, 3).Draw(t, "end") {
			case 0:
				if f.text() {
					fmt.Fprintf(&b, "thread 'main' panicked at src/%s.rs:1:\n%s\n", text, text)
				} else {
					fmt.Fprintf(&b, "panic: %s\n", text)
				}
			case 1:
				fmt.Fprintf(&b, `{"kind":"panicked","node":%d,"group":"orders-0","text":"%s"}`+"\n", k+1, text)
			}
			if rapid.IntRange(0, 2).Draw(t, "name") == 0 {
				files[k].name = strings.Map(func(r rune) rune {
					if r == '/' || r == 0 || r == '=' {
						return '_'
					}
					return r
				}, hostile.Draw(t, "file")) + files[k].name
			}
			files[k].data = b.Bytes()
		}
		withFiles(t, files, func(inputs []string) {
			checkSafeOutputs(t, inputs, filepath.Dir(inputs[0]), rapid.IntRange(40, 160).Draw(t, "width"))
		})
	})
}

// foldLine matches the start or end of a collapsed section in a Markdown report.
var foldLine = regexp.MustCompile(`^(<details><summary>Full report</summary>|</details>)$`)

// annotation is the beginning of a line of -o github.
var annotation = regexp.MustCompile(`(?m)^::(error|warning|notice) (file=[^:,]+,(line=\d+,)?)?title=[^:,]+::`)

// checkSafeOutputs fails if any output for the inputs contains active content.
func checkSafeOutputs(t tester, inputs []string, dir string, width int) {
	t.Helper()
	r, err := analysis.Diagnose(context.Background(), analysis.Query{Inputs: inputs})
	if err != nil {
		t.Fatal(err)
	}
	for _, format := range formats {
		var b bytes.Buffer
		if err := format.write(&b, r, report.Options{Width: width}); err != nil {
			t.Fatal(err)
		}
		text := b.String()
		if format.name == "github" { // each line is exactly one workflow command
			text = annotation.ReplaceAllString(text, "")
		}
		harmless(t, format.name, text)
		switch format.name {
		case "json":
			if err := json.Unmarshal(b.Bytes(), &model.Report{}); err != nil {
				t.Fatal(err)
			}
		case "junit":
			d := xml.NewDecoder(bytes.NewReader(b.Bytes()))
			for {
				if _, err := d.Token(); err == io.EOF {
					break
				} else if err != nil {
					t.Fatalf("junit: %v in\n%s", err, b.String())
				}
			}
		case "markdown":
			plainMarkdown(t, strings.ReplaceAll(b.String(), dir, ""))
		}
	}
	for _, command := range [][]string{{"analyze"}, {"timeline"}, {"events"}} {
		var out, errOut bytes.Buffer
		code := run(context.Background(), slices.Concat(command, []string{"--"}, inputs), nil, &out, &errOut)
		if code == exit.Internal || code == exit.Usage {
			t.Fatalf("raftdiag %s: exit code %d: %s", command, code, errOut.String())
		}
		if command[0] == "events" { // data for programs: it must not act on a terminal
			if i := strings.IndexFunc(out.String(), func(r rune) bool { return r != '\n' && (r < 0x20 || r >= 0x7f && r <= 0x9f) }); i >= 0 {
				t.Fatalf("stdout of events: a control character at %d", i)
			}
		} else {
			harmless(t, "stdout of "+command[0], out.String())
		}
		harmless(t, "stderr of "+command[0], errOut.String())
	}
}

// harmless fails if text contains a sequence that a terminal or a CI runner would interpret.
func harmless(t tester, what, text string) {
	t.Helper()
	if !utf8.ValidString(text) {
		t.Fatalf("%s: no UTF-8: %q", what, text)
	}
	for _, line := range strings.Split(text, "\n") {
		for _, r := range line {
			if unicode.IsControl(r) || r >= 0x202a && r <= 0x202e || r >= 0x2066 && r <= 0x2069 || r == 0x2028 || r == 0x2029 {
				t.Fatalf("%s: %U in %q", what, r, line)
			}
		}
		if strings.HasPrefix(strings.TrimSpace(line), "::") {
			t.Fatalf("%s: a workflow command: %q", what, line)
		}
		for _, mark := range []string{"##[", "##vso[", "##teamcity["} {
			if strings.Contains(line, mark) {
				t.Fatalf("%s: a workflow command: %q", what, line)
			}
		}
	}
}

var (
	fenceLine = regexp.MustCompile("^ {0,3}(`{3,}|~{3,})")
	markup    = regexp.MustCompile(`<[a-zA-Z/!?]|\]\(|(^|[^\w])@victim|://|^ {0,3}#+ pwned|^ {0,3}\| pwned`)
	backslash = regexp.MustCompile("\\\\[!-/:-@\\[-`{-~]")
)

// plainMarkdown fails if the text of a log is markup outside of code.
func plainMarkdown(t tester, doc string) {
	t.Helper()
	fence := ""
	for _, line := range strings.Split(doc, "\n") {
		if m := fenceLine.FindStringSubmatch(line); m != nil {
			switch {
			case fence == "":
				fence = m[1]
				continue
			case m[1][0] == fence[0] && len(m[1]) >= len(fence) && strings.TrimSpace(line) == m[1]:
				fence = ""
				continue
			}
		}
		if fence != "" || foldLine.MatchString(line) {
			continue
		}
		if text := backslash.ReplaceAllString(withoutCode(line), "\u00b7"); markup.MatchString(text) {
			t.Fatalf("markdown: markup in %q (%q)", line, text)
		}
	}
	if fence != "" {
		t.Fatalf("markdown: a block of code stays open in\n%s", doc)
	}
}

// withoutCode takes the code spans out of a line: a run of backticks ends at
// the next run of the same length.
func withoutCode(line string) string {
	var b strings.Builder
	for i := 0; i < len(line); {
		switch {
		case line[i] == '\\' && i+1 < len(line):
			b.WriteString(line[i : i+2])
			i += 2
		case line[i] != '`':
			b.WriteByte(line[i])
			i++
		default:
			n := len(line[i:]) - len(strings.TrimLeft(line[i:], "`"))
			end := i + n
			for end < len(line) {
				at := strings.IndexByte(line[end:], '`')
				if at < 0 {
					end = len(line)
					break
				}
				end += at
				m := len(line[end:]) - len(strings.TrimLeft(line[end:], "`"))
				end += m
				if m == n {
					break
				}
			}
			if end == len(line) && !strings.HasSuffix(line, strings.Repeat("`", n)) {
				end = i + n // never closed: text
			}
			i = end
		}
	}
	return b.String()
}

// Promise 12: input without Raft lines fails with a distinct exit code in every format, and a JSON report is still written.
func TestPromiseNeverWithoutReading(t *testing.T) {
	reportSchema := schema(t, "../../docs/report.schema.json")
	nothing := rapid.Custom(func(t *rapid.T) []byte {
		switch rapid.SampledFrom([]string{"empty", "blank", "words", "bytes", "json", "gzip"}).Draw(t, "content") {
		case "blank":
			return []byte(strings.Repeat("\n", rapid.IntRange(1, 5).Draw(t, "lines")))
		case "words":
			return []byte(strings.Join(rapid.SliceOfN(rapid.SampledFrom([]string{
				"GET /index.html 200", "2025-10-20T12:00:00Z INFO http: listening on :8080", "error: disk is full", "leader of the pack", "term paper, commit message",
				"Outgoing flights from Berlin:", "level=info msg=started", "[INFO] server ready", "Peer pressure", "<14>1 2025-10-20T12:00:00Z host app - - - hello",
			}), 1, 30).Draw(t, "words"), "\n"))
		case "bytes":
			return rapid.SliceOfN(rapid.Byte(), 1, 400).Draw(t, "bytes")
		case "json":
			return []byte(`{"time":"2025-10-20T12:00:00Z","level":"INFO","msg":"request","status":200}` + "\n")
		case "gzip":
			var b bytes.Buffer
			if err := gzip.NewWriter(&b).Close(); err != nil {
				t.Fatal(err)
			}
			return b.Bytes()
		}
		return nil
	})
	law(t, sweep.Size(6, 30), func(rt *rapid.T) {
		var files []logFile
		for i, data := range rapid.SliceOfN(nothing, 1, 3).Draw(rt, "inputs") {
			files = append(files, logFile{fmt.Sprintf("node%d.log", i+1), data})
		}
		withFiles(rt, files, func(inputs []string) {
			var piped []byte
			if rapid.Bool().Draw(rt, "piped") {
				piped = append([]byte{}, files[0].data...)
			}
			unread(rt, inputs, piped, reportSchema)
		})
	})
}

// unread fails unless the inputs are rejected for having no Raft lines. piped is also tried on standard input.
func unread(t tester, inputs []string, piped []byte, reportSchema *jsonschema.Schema) {
	t.Helper()
	for _, format := range formatNames() {
		var out, errOut bytes.Buffer
		args := append([]string{"analyze", "-o", format}, inputs...)
		var in io.Reader
		if piped != nil {
			args, in = args[:3], bytes.NewReader(piped)
		}
		if code := run(context.Background(), args, in, &out, &errOut); code != exit.NoEvent {
			t.Fatalf("-o %s: exit code %d\n%s%s", format, code, out.String(), errOut.String())
		}
		if !strings.Contains(errOut.String(), "no Raft events found in the input") {
			t.Fatalf("-o %s does not say why: %s", format, errOut.String())
		}
		if format == "json" {
			fits(t, reportSchema, out.Bytes())
			var r model.Report
			if err := json.Unmarshal(out.Bytes(), &r); err != nil || r.Verdict != nil {
				t.Fatalf("verdict %s, %v", value(r.Verdict), err)
			}
		}
	}
	for _, command := range []string{"events", "timeline"} {
		if code := run(context.Background(), append([]string{command, "-q"}, inputs...), nil, io.Discard, io.Discard); code != exit.NoEvent {
			t.Fatalf("raftdiag %s: exit code %d", command, code)
		}
	}
}
