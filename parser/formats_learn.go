package parser

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// Learn drafts a format file that says how the statements of some logs are read. What is not read is listed in comments, each of
// which becomes a line of the mapping once it has a meaning. name appears in the first line.
func Learn(ctx context.Context, name string, inputs []string, o Options) (string, error) {
	res, err := Inspect(ctx, inputs, o)
	if err != nil {
		return "", err
	}
	defer res.Close()

	var lines int64
	var reading Verification
	for _, s := range res.all {
		if s.err != nil {
			return "", s.err
		}
		lines, reading = lines+s.lines, cmp.Or(reading, res.Verification(s.name))
	}

	list := res.Statements()
	if len(list) == 0 {
		return "", fmt.Errorf("known formats already cover all %s (hint: raftdiag formats LOG shows which)", count(lines, "line"))
	}

	d := &draft{list: list}
	d.comment("", fmt.Sprintf("%s: how %s were read. Correct it, and pass it with --format-file.", name, count(lines, "line")))
	d.comment("", reading.Describe(list))
	d.comment("", "To name what is not read, remove the # before it and replace the ?. docs/STRUCTURED-LOGS.md lists all meanings.")
	d.WriteString("fields:\n")
	d.addTexts()
	d.addTypes()
	d.addKeys()
	d.section("nodes", "A second name of a node, and the first: \"10.0.0.2:7000\": node2")
	return d.addSamples()
}

// A draft is the fields section of a format file.
type draft struct {
	strings.Builder
	list []Statement
}

// mostUnread limits the entries without a meaning in each section.
const mostUnread = 20

// comment writes text in lines of a terminal's width.
func (d *draft) comment(indent, text string) {
	const width = 100
	line := indent + "#"
	for word := range strings.FieldsSeq(text) {
		if len(line)+len(word) >= width {
			d.WriteString(line + "\n")
			line = indent + "#"
		}
		line += " " + word
	}
	d.WriteString(line + "\n")
}

func (d *draft) section(name, help string) {
	d.WriteString("\n")
	d.comment("  ", help)
	d.WriteString("  " + name + ":\n")
}

// entry writes a line of the mapping. One without a meaning is a comment.
func (d *draft) entry(key, meaning, note string) {
	line := "    " + strconv.Quote(key) + ": " + meaning
	if meaning == "" {
		line = "    # " + strconv.Quote(key) + ": ?"
	}
	if note != "" {
		line += "  # " + note
	}
	d.WriteString(line + "\n")
}

func (d *draft) addTexts() {
	d.section("texts", "The stage of each text: append_sent, append_received, response_sent, response_received, and likewise for "+
		"empty_append, accept and rejection; sent or received if a field has the type; proposing, proposed, committed, applied, "+
		"progress, state or ignore.")

	unread := 0
	for i, x := range d.list {
		isAlike := func(y Statement) bool { return y.Text == x.Text }
		if x.Text == "" || slices.ContainsFunc(d.list[:i], isAlike) {
			continue
		}

		// A text whose direction is in a field, or follows from the writer, has no stage of its own.
		alike := slices.DeleteFunc(slices.Clone(d.list[i:]), func(y Statement) bool { return !isAlike(y) })
		isMixed := slices.ContainsFunc(alike, func(y Statement) bool { return y.Kind != x.Kind || y.Kind == "message" })
		switch {
		case isMixed:
		case x.IsDocumented:
			d.comment("    ", strconv.Quote(x.Text)+" is a documented statement, and needs no entry.")
		case x.Kind != "" && x.isPlain():
			d.entry(x.Text, x.Kind, "")
		case x.Kind == "" && unread < mostUnread:
			unread++
			d.entry(x.Text, "", x.describeCounts())
		}
	}
}

// isPlain reports whether the kind alone reproduces the reading of a statement. That is not so for a line that only implies a message.
func (x *Statement) isPlain() bool {
	kind, _ := model.KindByName(x.Kind)
	return x.isNamed && kind != model.RuleBroken && kind != model.SymptomSeen && kind != model.ApplyFailed
}

func (x *Statement) describeCounts() string {
	var nodes []string
	for _, w := range x.Writers {
		nodes = append(nodes, w.Node)
	}
	return count(x.Lines, "line") + " of " + sanitize([]byte(strings.Join(nodes, ", ")))
}

func (d *draft) addTypes() {
	d.section("types", "The message that each type is: AppendEntries, AppendEntriesResponse, RequestVote, RequestVoteResponse, or a "+
		"name such as MsgApp. If the type says whether a response succeeds, use accept or rejection.")

	var seen []string
	for _, x := range d.list {
		if x.unknownType != "" && !slices.Contains(seen, x.unknownType) {
			seen = append(seen, x.unknownType)
			d.entry(x.unknownType, "", x.describeCounts())
		}
	}
}

func (d *draft) addKeys() {
	d.section("keys", "The meaning of each key, or of the words before a value: node, peer, from, to, type, term, prev_log_index, "+
		"entries, commit, success, reject, index, match or ignore.")

	var keys []string
	meanings := map[string][]string{}
	for _, x := range d.list {
		if x.IsDocumented {
			continue
		}
		for _, f := range x.Fields {
			if _, ok := meanings[f.Key]; !ok {
				keys, meanings[f.Key] = append(keys, f.Key), nil
			}
			if x.Kind != "" && !slices.Contains(meanings[f.Key], f.Meaning) {
				meanings[f.Key] = append(meanings[f.Key], f.Meaning)
			}
		}
	}

	// A key that some statements use and others do not is left to the reader.
	var unused []string
	for _, key := range keys {
		switch m := meanings[key]; {
		case len(m) == 1 && m[0] != "":
			d.entry(key, m[0], "")
		case len(m) < 2 && len(unused) < mostUnread:
			unused = append(unused, key)
		}
	}
	for _, key := range unused {
		d.entry(key, "", "")
	}
}

// addSamples ends the draft with a line of each statement that the mapping reads on its own, and its event.
func (d *draft) addSamples() (string, error) {
	f, err := ParseFormats("the draft", []byte(d.String()))
	if err != nil {
		return "", fmt.Errorf("draft a format: %w", err)
	}

	hasSamples := false
	for _, x := range d.list {
		t := f.tryRecord(systems.Sample{Line: x.Sample})
		if isAsRead := x.Kind != "" && t.Got != "nothing" && len(t.Problems) == 1; isAsRead { // it only lacks its meaning
			if !hasSamples {
				d.section("samples", "raftdiag formats test FILE checks these.")
			}
			hasSamples = true
			fmt.Fprintf(d, "    - line: %s\n      means: %s\n", strconv.Quote(x.Sample), strconv.Quote(t.Got))
		}
	}
	return d.String(), nil
}
