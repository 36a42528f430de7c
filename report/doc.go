// Package report renders findings: as text for a terminal, as JSON, as Markdown, and for CI platforms as JUnit XML,
// SARIF and annotations. It also renders the transcript of a group and the chronology of its logs.
//
// Every form begins with the layout of package screen. brief.go fits that into 22 rows, and plain.go into the
// messages of CI formats. full.go and fullgroup.go lay out the full report once, for text.go and markdown.go to draw;
// postmortem.go folds it below the first screen. scene*.go draw each timeline of messages, as text or Mermaid.
//
// The folders prepare what the outputs show: screen the first screen, chart the timelines, and redact the masked copy.
// None of these packages imports the parser or the judges: they show the answers that a report has, and decide none.
//
// Everything that a report holds may have come from a log, so nothing in it is trusted: all text passes through
// [Safe] and then through the escaping of its form.
package report
