package ownoutput

import (
	"regexp"
	"strings"
)

// The patterns match plain text. When an output changes, add its new start and keep the old one, which users have saved.
// TestOwnOutputIsNoLog of cmd/raftdiag fails for an output that is missing.

const (
	warningPrefix = "raftdiag: "

	states = `(?:DOWN|IMPAIRED|RECOVERED|OK|UNKNOWN|UNSAFE|NOTHING READ|NO RAFT)`

	// headline is the first line of a diagnosis, or of check. It is a sentence, or fills its row.
	headline = `(?:` + states + `|(?:LOGGING|MAPPING) OK|FAIL)  \S(?:.*\.\n|.{24,}\n {4,}\S)`

	// timelineTitle is the first line of the views of timeline that follow a write.
	timelineTitle = `Entry \d+ (?:of group .+ )?(?:is|was|has|does not) |The next write |No write (?:of group .+ )?is logged\.`

	// watchLine is a change that watch prints, as text or as JSON.
	watchLine = `(?:[\d:. -]{8,24}(?: \S+)?|no time in the logs)  [A-Z]{2,9} +[a-z]+(?: after [^:]+)?: |` +
		`\{"time":"[^"]*","state":"[a-z]+","previous":`

	annotation = `::(?:error|warning|notice) (?:\S.*,)?title=Raft%3A`

	// timelineView begins the other views of timeline.
	timelineView = `The slowest of \d.* timed writes?:\n|The cluster was bootstrapped .*\. This is number \d|Key \S+\. |` +
		`(?:Node )?\S+ led term \d+(?:\.|, and)|No line shows a leader of term \d+\.\n|` +
		`\S+(?: reply)? from .+ to .+: [a-z][a-z ]+\.(?:.*\n){1,3}\n +node  |` +
		`(?:Cluster|Group .+|Events)\n\n? +(?:node  |\d|No )`

	diffText      = `(?:DIFFERENT|NO DIFFERENCE FOUND)\ngood  `
	digestTitle   = `DIGEST of [\d,]+ lines?[,.] `
	draftTitle    = `# \S+: what each kind of line means\.` // of formats learn
	markdownTitle = `## ` + states + ` · `
	jsonReport    = `\{\s*"schema":\s*"raftdiag/(?:report|timeline|diff)/`
	jsonCheck     = `\{\s*"lines":\s*\d+,\s*"seconds":\s*[\d.e+-]+,\s*"groups":`
	sarif         = `\{\s*"\$schema":\s*"[^"]*sarif[^}]*"name":\s*"raftdiag"`
	junit         = `(?:<\?xml [^>]*>\s*)?<testsuites name="raftdiag"`
	html          = `<!doctype html>\n(?:<.*\n){0,8}<title>raftdiag</title>`
	perfetto      = `\{"displayTimeUnit":"ms","otherData":\{"group":`
	csvHeader     = `record,group,node,direction,peer,type,term,`
	mermaid       = `sequenceDiagram\n  (?:participant n\d|Note )`
	shiViz        = `\Q(?<host>\S+) (?<clock>{.*?}) (?<time>\S+) (?<event>.*)\E`
)

func compileHeads(patterns ...string) *regexp.Regexp {
	return regexp.MustCompile(`^(?:` + strings.Join(patterns, "|") + `)`)
}

var documentHead = compileHeads(
	`raftdiag steps \d+\n`,                                         // scan and judge
	`\{\s*"plan":\s*"[^"]*",\s*"seed":\s*\d+,\s*"impact":`,         // truth.json
	`\{\s*"system":\s*"[^"]*",\s*"version":\s*"[^"]*",\s*"fault":`, // that of a recording
	`\{\s*"marks":\s*\[\s*\{\s*"tool":`,                            // grade
	`#!/bin/sh\n# Collects the status and logs of `,

	// The samples in the guides of explain cannot be told from a log that follows them.
	`# (?:Structured logs(?: in .*)?|Statements on .*|Tracing .* with rafttrace|What raftdiag check covers|Field names|`+
		`How other wordings are guessed|Exports and collectors|Commit latency|Mappings|Packs and format files|`+
		`How the output of test runners is read|Which lines are statements|Details of raftdiag stress)\n\n`,
)

var reportHead = compileHeads(digestTitle, draftTitle, markdownTitle, jsonReport, jsonCheck, sarif, junit, html,
	perfetto, csvHeader, mermaid, shiViz)

var screenHead = compileHeads(
	headline, watchLine, annotation,

	// timeline and demo
	timelineTitle, timelineView,

	// run, stress and kube
	`=== \d.* runs?: |\d[\d, of]* runs? (?:failed\.|broke an invariant of Raft|violated the safety of Raft)`,
	`(?:[A-Z$].*\n){0,3}Logs: .+\n(?:.*\n)*?(?:ok|FAIL) +[a-z-]+ +\d+\.\d s `,
	`(?:listing pods\n|== .+ in namespace \S+: )`,

	diffText,
	`[A-Z][A-Z ]+ LOGS OF .*\n +runs  |## [A-Z][a-z ]+ logs of .*\n\nLeft: runs `, // grade

	`raftdiag finds out why a Raft cluster is stuck\.|proposal-dropped:\n  [a-z-]+, `, // the help, and cluster --list-faults

	// formats
	`\S.*: [\d,]+ lines?\n +[\d,]+ +[\d.]+ %  `,
	`Message formats: what a line means\n|  boot +a node, or one group|  other +a line that is unrelated to Raft`,

	// explain
	`States\n  UNSAFE  |Read-only status commands for |Exit codes of raftdiag |Supported systems\. |A write goes through these stages\.`,
	`When logs are inconclusive, pass |What the logs of etcd, |To read an unsupported log format, |Restoring a cluster whose only `,
	`\w[\w ,./+-]* \((?:hypothesis|cause|note, not a fault|safety violation|mistake|openraft|dialect|envelope)\): `,
	`[\w"].*\n(?:  .*\n)*?  Meaning  `,
	`[a-z][a-z-]+[: ].*\n(?:.+\n)?\n(?:What the logs show|Rule|In logs)\n`,
)
