package report

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/redact"
	"github.com/raftdiag/raftdiag/report/screen"
)

const (
	maxResults  = 200 // platforms list some thousands, people read a few
	fingerprint = "raftdiagFinding/v1"
	lineHash    = "primaryLocationLineHash" // the only fingerprint that GitHub reads

	// outsideFolder stands for the place of the inputs that are not in the repository. GitHub takes only relative paths, and shows an alert
	// on a missing file without its source.
	outsideFolder = "raftdiag-inputs"
)

// The parts of a SARIF 2.1.0 log that are used, by the names of the standard.
type (
	sarifLog struct {
		Schema  string     `json:"$schema"`
		Version string     `json:"version"`
		Runs    []sarifRun `json:"runs"`
	}
	sarifRun struct {
		Tool struct {
			Driver sarifDriver `json:"driver"`
		} `json:"tool"`
		Invocations []sarifInvocation `json:"invocations"`
		Results     []sarifResult     `json:"results"`
		Properties  map[string]any    `json:"properties,omitempty"`
	}
	sarifDriver struct {
		Name           string      `json:"name"`
		InformationURI string      `json:"informationUri"`
		Version        string      `json:"version,omitempty"`
		Rules          []sarifRule `json:"rules"`
	}
	sarifRule struct {
		ID               string    `json:"id"`
		ShortDescription sarifText `json:"shortDescription"`
		FullDescription  sarifText `json:"fullDescription"`
		Help             sarifText `json:"help"`
		HelpURI          string    `json:"helpUri"`
	}
	sarifText struct {
		Text string `json:"text"`
	}
	sarifInvocation struct {
		Successful    bool                `json:"executionSuccessful"`
		Notifications []sarifNotification `json:"toolExecutionNotifications,omitempty"`
	}
	sarifNotification struct {
		Level   string    `json:"level"`
		Message sarifText `json:"message"`
	}
	sarifResult struct {
		RuleID       string            `json:"ruleId"`
		RuleIndex    int               `json:"ruleIndex"`
		Level        string            `json:"level"`
		Message      sarifText         `json:"message"`
		Locations    []sarifLocation   `json:"locations"`
		Related      []sarifLocation   `json:"relatedLocations,omitempty"`
		Fingerprints map[string]string `json:"partialFingerprints"`
		Properties   map[string]any    `json:"properties,omitempty"`
	}
	sarifLocation struct {
		ID       int           `json:"id,omitempty"`
		Physical sarifPhysical `json:"physicalLocation"`
		Message  *sarifText    `json:"message,omitempty"`

		path string // in the repository
	}
	sarifPhysical struct {
		Artifact struct {
			URI  string `json:"uri"`
			Base string `json:"uriBaseId"`
		} `json:"artifactLocation"`
		Region sarifRegion `json:"region"`
	}
	sarifRegion struct {
		StartLine int64      `json:"startLine"`
		Snippet   *sarifText `json:"snippet,omitempty"`
	}
)

// SARIF writes the findings as a SARIF 2.1.0 log. A finding is located at the code at fault, or else at the lines that prove it,
// where those are in files of the repository (Options.Files). GitHub rejects a whole log if a result has no location, so any other
// finding is located in outsideFolder.
func SARIF(w io.Writer, r *model.Report, o Options) error {
	r = redact.ShownReport(r)
	run := sarifRun{Results: []sarifResult{}, Invocations: []sarifInvocation{{Successful: r.Verdict != nil}}}
	run.Tool.Driver = sarifDriver{Name: "raftdiag", InformationURI: "https://github.com/raftdiag/raftdiag", Version: Safe(o.Version), Rules: []sarifRule{}}
	notify := func(level, text string) {
		run.Invocations[0].Notifications = append(run.Invocations[0].Notifications, sarifNotification{level, sarifLines(text)})
	}
	h := headOf(r)

	if r.Verdict == nil {
		notify("error", h.plain(maxPlain))
	} else {
		run.Properties = map[string]any{"verdict": Safe(string(*r.Verdict)), "state": string(h.answer.State),
			"label": string(screen.LabelOf(h.answer)), "answer": capText(screen.Summary(h.answer))}
	}

	for i, n := range r.Notes {
		if i < maxNotes {
			notify("note", capText(n))
		}
	}

	for _, text := range listFailures(r) {
		notify("note", capText(text))
	}

	for _, text := range listAllowed(r) {
		notify("note", text)
	}

	left, seen := 0, annotated{}
	for _, g := range groupsWorstFirst(r) {
		if r.Verdict == nil {
			break
		}
		for _, n := range listSARIFFindings(h.forGroup(g)) {
			if seen.repeats(n.deviation, n.verdict) {
				continue
			}
			if len(run.Results) == maxResults {
				left++
				continue
			}
			run.add(g.Group, n, r.Inputs, o)
		}
	}

	if left > 0 {
		notify("warning", phrase.Count(left)+" more findings are left out; the JSON report has them.")
	}

	data, err := json.MarshalIndent(sarifLog{"https://json.schemastore.org/sarif-2.1.0.json", "2.1.0", []sarifRun{run}}, "", "  ")
	if err != nil {
		return err
	}

	_, err = w.Write(append(data, '\n'))
	return err
}

// add appends a finding and, if it is new, its rule.
func (run *sarifRun) add(group string, n sarifFinding, inputs []model.Input, o Options) {
	rules := &run.Tool.Driver.Rules
	index := slices.IndexFunc(*rules, func(r sarifRule) bool { return r.ID == n.rule.ID })
	if index < 0 {
		index = len(*rules)
		*rules = append(*rules, n.rule)
	}

	result := sarifResult{RuleID: n.rule.ID, RuleIndex: index, Level: sarifLevel(n.verdict), Message: sarifLines(n.text),
		Properties: map[string]any{}}
	identity := append([]string{group, n.rule.ID}, n.Nodes...)
	if path := o.codePath(n.deviation); path != "" {
		at := n.deviation.Location
		result.Locations = []sarifLocation{locate(path, int64(at.Line), at.Source)}

		// The same bug shows on another node in the next run, and edits move its line.
		identity = []string{n.deviation.Rule, path, at.Function}
	}

	for _, q := range n.Proof[:min(len(n.Proof), 1+maxQuotes)] {
		path := o.repositoryPath(q.Source)
		if path == "" {
			if result.Properties["line"] == nil {
				result.Properties["line"] = fmt.Sprintf("%s:%d", capText(q.Source), q.Line)
			}
			continue
		}

		l := locate(path, q.Line, screen.ShownText(q))
		if q.Says != "" {
			l.Message = new(sarifMessage(q.Says))
		}
		if len(result.Locations) == 0 {
			result.Locations = []sarifLocation{l}
			continue
		}

		l.ID = len(result.Related) + 1
		result.Related = append(result.Related, l)
	}

	// The rule is the cause, if that is known.
	if n.FailurePoint != nil {
		result.Properties["failure_point"] = capText(*n.FailurePoint)
	}

	hash := sha256.Sum256([]byte(strings.Join(identity, "\x00")))
	result.Fingerprints = map[string]string{fingerprint: hex.EncodeToString(hash[:16])}
	result.Fingerprints[lineHash] = hex.EncodeToString(hash[:8]) + ":1"
	if len(result.Locations) > 0 {
		result.Fingerprints[lineHash] = cmp.Or(o.hashLine(result.Locations[0]), result.Fingerprints[lineHash])
	} else {
		result.Locations = []sarifLocation{o.locateElsewhere(n, inputs)}
	}
	run.Results = append(run.Results, result)
}

// locateElsewhere returns the location of a finding that quotes no file of the repository: its first line, else its test's message,
// else the first input.
func (o Options) locateElsewhere(n sarifFinding, inputs []model.Input) sarifLocation {
	var at model.Quote
	switch {
	case len(n.Proof) > 0:
		at = n.Proof[0]
	case n.TestFailure != nil:
		at = n.TestFailure.Shown
	case len(inputs) > 0:
		at.Source = inputs[0].Source
	}

	name := capText(at.Source[strings.LastIndexAny(at.Source, `/\`)+1:])
	if strings.Trim(name, "-. ") == "" { // a pipe
		name = "output"
	}
	return locate(cmp.Or(o.repositoryPath(at.Source), outsideFolder+"/"+name), at.Line, "")
}

// A LineHasher is a [Locator] that can read the repository's files.
type LineHasher interface {
	// HashLine returns the primaryLocationLineHash of a line of the file at a path in the repository, or "".
	HashLine(path string, line int64) string
}

// hashLine returns the hash of the text at a location, or "" if that cannot be read.
func (o Options) hashLine(l sarifLocation) string {
	files, canRead := o.Files.(LineHasher)
	if !canRead {
		return ""
	}
	return files.HashLine(l.path, l.Physical.Region.StartLine)
}

func locate(path string, line int64, text string) (l sarifLocation) {
	l.path = path
	l.Physical.Artifact.URI, l.Physical.Artifact.Base = (&url.URL{Path: path}).String(), "%SRCROOT%"
	l.Physical.Region.StartLine = max(line, 1) // GitHub requires one

	text = strings.TrimSpace(capText(text))
	if line > 0 && text != "" {
		l.Physical.Region.Snippet = &sarifText{text}
	}
	return l
}

// sarifLevel returns the level of a finding. An undecided one counts as a failure too, because other kinds of results have
// no level, and platforms treat them as passed.
func sarifLevel(v model.RunVerdict) string {
	switch v {
	case model.Unsafe, model.Fault:
		return "error"
	case model.Degraded:
		return "note"
	}
	return "warning"
}

// placeholder matches SARIF's references to message arguments, which raftdiag does not use.
var placeholder = regexp.MustCompile(`\{(\d+)\}`)

// sarifMessage escapes text so that nothing in it is a link or a placeholder.
func sarifMessage(text string) sarifText {
	text = strings.ReplaceAll(capText(text), "](", "] (")
	text = placeholder.ReplaceAllString(text, "{ $1 }")
	if strings.TrimSpace(text) == "" {
		text = "(empty)"
	}
	return sarifText{text}
}

// sarifLines is sarifMessage for a text whose line breaks are raftdiag's own.
func sarifLines(text string) sarifText {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if strings.TrimSpace(line) != "" || len(lines) == 1 {
			lines[i] = sarifMessage(line).Text
		}
	}
	return sarifText{strings.Join(lines, "\n")}
}
