package main

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/parser"
)

// A loggedField has its value as JSON.
type loggedField struct{ key, value string }

// A loggedLine is a statement or a mapped line before it is printed.
type loggedLine struct {
	time, level, text string
	fields            []loggedField
}

// notations print a line as a logger does.
var notations = []struct {
	name  string
	print func(loggedLine) string
}{
	{"JSON", func(l loggedLine) string {
		return fmt.Sprintf(`{"time":%q,"level":%q,"msg":%q,%s}`, l.time, l.level, l.text, joinAsJSON(l.fields))
	}},
	{"JSON with the text last", func(l loggedLine) string {
		return fmt.Sprintf(`{"time":%q,"level":%q,%s,"message":%q}`, l.time, l.level, joinAsJSON(l.fields), l.text)
	}},
	{"JSON of tracing", func(l loggedLine) string {
		return fmt.Sprintf(`{"timestamp":%q,"level":%q,"fields":{"message":%q,%s},"target":"kv","spans":[{"who":"zebra","name":"put"}]}`,
			l.time, l.level, l.text, joinAsJSON(l.fields))
	}},
	{"logfmt", func(l loggedLine) string {
		return fmt.Sprintf("time=%s level=%s msg=%q %s", l.time, l.level, l.text, joinAsPairs(l.fields))
	}},
	{"text and pairs", func(l loggedLine) string {
		return fmt.Sprintf("%s %s put{who=zebra}: kv::raft: %s %s", l.time, l.level, l.text, joinAsPairs(l.fields))
	}},
	{"text and JSON", func(l loggedLine) string {
		return fmt.Sprintf("%s\t%s\tkv/node.go:12\t%s\t{%s}", l.time, l.level, l.text, joinAsJSON(l.fields))
	}},
}

func joinAsJSON(fields []loggedField) string {
	var members []string
	for _, f := range fields {
		members = append(members, strconv.Quote(f.key)+":"+f.value)
	}
	return strings.Join(members, ",")
}

func joinAsPairs(fields []loggedField) string {
	var pairs []string
	for _, f := range fields {
		if text := gjson.Parse(f.value); text.Type == gjson.String && !strings.ContainsAny(text.Str, `"=`) {
			f.value = text.Str
		}
		pairs = append(pairs, f.key+"="+f.value)
	}
	return strings.Join(pairs, " ")
}

// collectors put an envelope around a line with a time.
var collectors = []struct {
	name string
	wrap func(time, line string) string
}{
	{"a file", func(_, line string) string { return line }},
	{"Docker", func(time, line string) string {
		text, _ := json.Marshal(line + "\n") // a string always marshals
		return fmt.Sprintf(`{"log":%s,"stream":"stderr","time":%q}`, text, time)
	}},
	{"containerd", func(time, line string) string { return time + " stderr F " + line }},
	{"Compose", func(_, line string) string { return "kv-1  | " + line }},
}

// drawField returns a field with a value that planted matches. Its key is random, or one that loggers and libraries use too.
func drawField(r *rand.Rand) loggedField {
	keys := []string{"commands", "batch", "log", "cluster_key", "id", "size", "name", "source", "target", "body", "result", "reason", "seq"}
	key := keys[r.IntN(len(keys))]
	if r.IntN(2) == 0 {
		key = "x" + strconv.FormatUint(r.Uint64N(1<<30), 36)
	}

	values := []string{`"zebra#"`, `"set zebra# to quokka"`, `"a \"zebra#\" k=quokka"`, `4111111#`, `4111111.#`, `[4111111#,"zebra"]`,
		`{"zebra#":{"n":[4111111]}}`, `[{"op":"put","k":"zebra#"}]`}
	if r.IntN(20) == 0 { // longer than a quote
		values = []string{`"` + strings.Repeat("zebra#", 300) + `"`, `[` + strings.Repeat(`"zebra#",`, 200) + `0]`}
	}
	return loggedField{key, strings.ReplaceAll(values[r.IntN(len(values))], "#", strconv.Itoa(r.IntN(1000)))}
}

// readStatementLines returns the lines of a stuck cluster, and one of each statement that it lacks.
func readStatementLines(t *testing.T, name string) (lines []loggedLine) {
	for text := range strings.Lines(string(readUnpacked(t, filepath.Join(releasedMappings, "statements", name+".log.gz")))) {
		var l loggedLine
		for key, value := range gjson.Parse(text).ForEach {
			switch key.Str {
			case "time":
				l.time = value.Str
			case "level":
				l.level = value.Str
			case "msg":
				l.text = value.Str
			default:
				l.fields = append(l.fields, loggedField{key.Str, value.Raw})
			}
		}
		lines = append(lines, l)
	}

	values := map[stage.Form]string{stage.AnyText: `"timed out"`, stage.NodeID: "2", stage.NodeList: "[1,2,3]", stage.TypeName: `"Heartbeat"`,
		stage.RoleName: `"follower"`, stage.TermNumber: "1", stage.LogIndex: "1"}
	for _, s := range stage.All {
		l := loggedLine{time: lines[len(lines)-1].time, level: "ERROR", text: s.Text, fields: []loggedField{{"node", "3"}}}
		for _, key := range s.Keys {
			l.fields = append(l.fields, loggedField{key.String(), values[key.Form()]})
		}
		if !slices.ContainsFunc(lines, func(other loggedLine) bool { return other.text == s.Text }) || slices.Contains(s.Keys, stage.Error) {
			lines = append(lines, l)
		}
	}
	return lines
}

// readMappedLines returns the lines of a stuck cluster in the words of meanings/mapping.yaml.
func readMappedLines(t *testing.T, name string) (lines []loggedLine) {
	pair := regexp.MustCompile(` (\w+)=(.*?)(?: \w=|$)`)
	for text := range strings.Lines(string(readUnpacked(t, filepath.Join(releasedMappings, "meanings", name+".log.gz")))) {
		words := strings.SplitN(strings.TrimSpace(text)+" ", " ", 4)
		l := loggedLine{time: words[0], level: "INFO", text: words[2], fields: []loggedField{{"me", strings.TrimPrefix(words[1], "me=")}}}
		for rest := " " + strings.TrimSpace(words[3]); ; {
			m := pair.FindStringSubmatchIndex(rest)
			if m == nil {
				break
			}

			value := rest[m[4]:m[5]]
			if !gjson.Valid(value) {
				value = strconv.Quote(value)
			}
			l.fields, rest = append(l.fields, loggedField{rest[m[2]:m[3]], value}), rest[m[5]:]
		}
		lines = append(lines, l)
	}

	for _, text := range []string{"opay", "opao", "opbf"} { // a failed proposal, a line to ignore and a stop
		fields := []loggedField{{"me", "3"}, {"a", `"timed out"`}}
		lines = append(lines, loggedLine{time: lines[len(lines)-1].time, level: "ERROR", text: text, fields: fields})
	}
	return lines
}

// loosenMapping returns meanings/mapping.yaml with a pattern for each field, so that it fits any notation and order.
func loosenMapping(t *testing.T, notation string) string {
	parent := ""
	if notation == "JSON of tracing" {
		parent = "fields."
	}

	mapping := string(readUnpacked(t, filepath.Join(releasedMappings, "meanings", "mapping.yaml")))
	mapping = strings.NewReplacer(`'^{time}'`, `'{time}'`, "$'", "'").Replace(mapping)
	return regexp.MustCompile(`text: '.*'`).ReplaceAllStringFunc(mapping, func(text string) string {
		words := strings.Fields(strings.Trim(strings.TrimPrefix(text, "text: "), "'"))
		for i := 1; i < len(words); i++ {
			words[i] = "re:[ .]" + regexp.MustCompile(`\{(\w+)\}`).ReplaceAllString(words[i], `(?P<$1>\S+)`)
			if i%2 == 0 || strings.Contains(words[i], "error") {
				words[i] = regexp.MustCompile(`^re:\[ \.\](\w)=\(\?P<(\w+)>.*`).ReplaceAllString(words[i], parent+"$1={$2}")
			}
		}
		return "text: '" + words[0] + "', maybe: ['" + strings.Join(append(words[1:], parent+"me={node}"), "', '") + "']"
	})
}

// A field that the manual does not list reaches no output, whatever its key, its value, its place and the notation of its line.
func TestOnlyListedFieldsAreShown(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("needs permissions and a shell")
	}

	seeds := make([]int, 2*len(notations))
	for i := range seeds {
		seeds[i] = i
	}

	for _, seed := range sweep.Every(7, seeds) {
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		notation, collector, isMapped := notations[seed%len(notations)], collectors[r.IntN(len(collectors))], seed >= len(notations)

		t.Run(fmt.Sprintf("%d %s in %s", seed, notation.name, collector.name), func(t *testing.T) {
			t.Parallel()
			in := plantedInput{hasEvidence: true}
			lines := readStatementLines(t, []string{"json-h1", "json-h4"}[seed%2])
			if isMapped {
				lines = readMappedLines(t, []string{"all-h2", "all-h5"}[seed%2])
				mapping := plantedInput{files: map[string]string{"my.yaml": loosenMapping(t, notation.name)}}.write(t)
				in.flags = []string{"--format-file", filepath.Join(mapping, "logs", "my.yaml")}
			}

			const lastTime = "2026-03-04T10:00:05.000Z" // the stall is proven by then
			var log strings.Builder
			for _, l := range lines {
				if l.level == "ERROR" {
					l.time = lastTime
				} else if l.time > lastTime {
					continue
				}

				l.fields = slices.Insert(slices.Clone(l.fields), r.IntN(len(l.fields)+1), drawField(r))
				log.WriteString(collector.wrap(l.time, notation.print(l)) + "\n")
			}

			in.log = log.String()
			f := &plantedFolder{plantedInput: in, dir: in.write(t), needsMapping: isMapped}
			if screen := f.run(t, "analyze logs"); !strings.Contains(screen, "DOWN") {
				t.Fatalf("the lines were not read:\n%s", screen)
			}
			searchAll(t, f)
		})
	}
}

// Masking changes no event, so the masked lines are evidence. Here the library's message has the further fields.
func TestMaskedMessagesGiveTheSameEvents(t *testing.T) {
	names, _ := filepath.Glob(filepath.Join(releasedStatements, "statements", "*-h3.log.gz"))
	for _, name := range sweep.Every(4, names) {
		log := readUnpacked(t, name)
		events := func(log []byte) string { return string(Run(t, t.TempDir(), log, "events", "-").Out) }
		if want := events(log); want == "" || events(parser.NewMasker(nil).Mask(log)) != want {
			t.Errorf("%s gives other events if it is masked", name)
		}
	}
}
