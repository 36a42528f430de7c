package report

import (
	"cmp"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/redact"
	"github.com/raftdiag/raftdiag/report/screen"
)

// GitHub shows at most ten annotations of one level for each step.
const (
	maxAnnotations = 5
	maxAnnotation  = 3000 // bytes of the text of one
)

// GitHub writes the answers of the worst groups as workflow commands, which GitHub Actions turns into annotations: an error
// for a fault, a warning for an undecided group, and a notice for a degraded one. A healthy cluster gets none.
func GitHub(w io.Writer, r *model.Report, o Options) error {
	r = redact.ShownReport(r)
	var b strings.Builder
	h := headOf(r)
	if r.Verdict == nil {
		label, _ := NothingRead(r)
		writeAnnotation(&b, "error", "", 0, "Raft: "+label, h.plain(maxAnnotation))
	}

	groups := groupsWorstFirst(r)
	if i := slices.Index(groups, h.group); i > 0 {
		groups = slices.Insert(slices.Delete(groups, i, i+1), 0, h.group)
	}

	shown, more, seen := 0, 0, annotated{}
	for _, g := range groups {
		if r.Verdict == nil || g.Verdict == model.Healthy {
			continue
		}
		if seen.repeats(answer.AnnotatedDeviation(g), g.Verdict) {
			continue
		}
		shown++
		if shown > maxAnnotations {
			more += max(g.Alike, 1)
			continue
		}
		annotateAnswer(&b, h.forGroup(g), o)
	}

	if more > 0 {
		writeAnnotation(&b, "warning", "", 0, "Raft: more findings", phrase.Count(more)+" more groups have findings; the report lists them.")
	}

	// Healthy and omitted groups have no annotation that would quote their test.
	if failures := listFailures(r); len(failures) > 1 || len(failures) == 1 && shown == 0 {
		for i := range failures {
			failures[i] = capText(failures[i])
		}
		writeAnnotation(&b, "notice", "", 0, "Raft: failed tests", failures...)
	}

	if allowed := listAllowed(r); len(allowed) > 0 {
		writeAnnotation(&b, "notice", "", 0, "Raft: allowed findings", allowed...)
	}

	_, err := io.WriteString(w, b.String())
	return err
}

// listAllowed describes the first accepted finding of each rule.
func listAllowed(r *model.Report) (texts []string) {
	isListed := map[string]bool{}
	for i := range r.Groups {
		for _, f := range r.Groups[i].Allowed {
			if !isListed[f.Rule] {
				isListed[f.Rule] = true
				texts = append(texts, capText("Allowed "+f.Rule+": "+f.Summary))
			}
		}
	}
	return texts
}

// annotateAnswer writes a group's first screen, at the code at fault or else at its first line of proof.
func annotateAnswer(b *strings.Builder, h head, o Options) {
	title := "Raft: " + string(screen.LabelOf(h.answer))
	if h.group.Group != "" {
		title += " in " + h.group.Group
	}

	file, line := "", int64(0)
	d := answer.AnnotatedDeviation(h.group)
	if path := o.codePath(d); path != "" {
		file, line = path, int64(d.Location.Line)
	} else if proof := h.answer.Proof; len(proof) > 0 {
		file, line = o.repositoryPath(proof[0].Source), proof[0].Line
	}

	writeAnnotation(b, annotationLevel(h.group.Verdict), file, line, title, h.plain(maxAnnotation))
}

func annotationLevel(v model.RunVerdict) string {
	switch v {
	case model.Unsafe, model.Fault:
		return "error"
	case model.Degraded, model.Healthy:
		return "notice"
	}
	return "warning"
}

// writeAnnotation writes one workflow command.
func writeAnnotation(b *strings.Builder, level, file string, line int64, title string, text ...string) {
	b.WriteString("::" + level + " ")
	if file != "" {
		b.WriteString("file=" + commandProperty(file) + ",")
		if line > 0 {
			fmt.Fprintf(b, "line=%d,", line)
		}
	}

	b.WriteString("title=" + commandProperty(ansi.Truncate(Safe(title), 200, "…")) + "::")
	var lines []string
	size := 0
	for _, t := range text {
		size += len(t)
		if size > maxAnnotation {
			break
		}
		for line := range strings.SplitSeq(t, "\n") {
			lines = append(lines, strings.TrimRight(Safe(line), " "))
		}
	}

	all := cmp.Or(strings.Join(lines, "\n"), "See the full report.") // GitHub drops a command without a text
	b.WriteString(commandData(all) + "\n")
}

// The runner undoes these escapes when it reads a command.
var (
	dataEscapes     = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	propertyEscapes = strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
)

func commandData(text string) string     { return dataEscapes.Replace(text) }
func commandProperty(text string) string { return propertyEscapes.Replace(Safe(text)) }

// repositoryPath returns an input's path in the repository, or "".
func (o Options) repositoryPath(source string) string {
	path := ""
	switch {
	case o.Files != nil:
		path = o.Files.Path(source)
	case source != "-" && filepath.IsLocal(source):
		path = filepath.ToSlash(filepath.Clean(source))
	}

	if path != Safe(path) || strings.TrimSpace(path) == "" { // not a plausible repository path
		return ""
	}
	return path
}

// codePath returns the path in the repository of the code that a deviation points to, or "". d may be nil.
func (o Options) codePath(d *model.Deviation) string {
	if d == nil || d.Location == nil || !filepath.IsLocal(d.Location.File) {
		return ""
	}
	return o.repositoryPath(filepath.Join(o.SourceRoot, d.Location.File))
}

// annotated holds the deviations that have an annotation, so that the runs of a flaky test share one.
type annotated map[string]bool

// repeats records d, which may be nil, and reports whether its line of code has that annotation already.
func (a annotated) repeats(d *model.Deviation, v model.RunVerdict) bool {
	if d == nil || d.Location == nil {
		return false
	}
	key := deviationKey(d) + " " + annotationLevel(v)
	isKnown := a[key]
	a[key] = true
	return isKnown
}
