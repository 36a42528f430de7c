package lab

import (
	"fmt"
	"log/slog"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/model"
)

// VoiceDamages returns the damages that render a run in the voices cluster.Transport and cluster.Mixed. Each is named after
// its voice.
func VoiceDamages() []Damage {
	return []Damage{
		{Name: cluster.Transport.String(), IsLossy: true, voice: (*Run).printTransport,
			Doc: "each message where it is sent and received, and the errors there; no Ready loop and no progress"},
		{Name: cluster.Mixed.String(), Doc: "the Ready loop with the lines of the library's logger, start lines included",
			voice: (*Run).printMixed},
	}
}

// printTransport prints the transport's lines through one of the common Go loggers.
func (r *Run) printTransport(rng *rand.Rand) (*Style, []Line) {
	style := r.Style
	style.Layout = pick(rng, "files", "files", "files", "compose", "pods")
	forms := []string{"zap", "console", "logrus", "slog"}
	if len(r.Config.Names) == 1 { // the standard logger has no field for the group
		forms = append(forms, "log", "log", "log", "log")
	}

	p := &libraryPrinter{run: r, style: libraryStyle{form: pick(rng, forms...), group: "group"}}
	for _, h := range r.Transport {
		kind := model.NoKind
		if strings.HasPrefix(h.Text, "send ") {
			kind = model.HandedOver
		}
		p.print(h.Node, kind, h.Time, h.Level, h.Group, "app", h.Text)
	}

	var lines []Line
	for _, l := range p.lines {
		for text := range strings.SplitSeq(l.Text, "\n") {
			lines = append(lines, Line{Node: l.Node, Kind: l.Kind, Text: text})
		}
	}
	return &style, lines
}

// printMixed interleaves the Ready loop's lines with the library's, in the wording of either go.etcd.io/raft or raft-rs.
func (r *Run) printMixed(rng *rand.Rand) (*Style, []Line) {
	style := r.Style
	style.Voice = "text"
	if style.Layout == "merged" {
		style.Layout = "files" // merged text lines would not identify their node
	}

	isRust, hasDebug := rng.IntN(2) == 0, rng.IntN(3) == 0
	loop, heard := style.Print(r.Events), r.Library
	var lines []Line
	for i := 0; i <= len(r.Events); i++ {
		for ; len(heard) > 0 && heard[0].After <= i; heard = heard[1:] {
			h := heard[0]
			text, target, group := h.Text, "raft", "group="+h.Group+" %s"
			if isRust {
				text, target, group = translateToRust(h.Text), "raft::raft", "%s, group: "+h.Group
			}
			if text == "" || h.Level == slog.LevelDebug && !hasDebug {
				continue
			}
			if len(r.Config.Names) > 1 {
				text = fmt.Sprintf(group, text)
			}
			lines = append(lines, Line{Node: h.Node, Text: style.wrap(h.Node, h.Time, h.Level.String(), target, text)})
		}

		for ; len(loop) > 0 && loop[0].Event == &r.Events[i].Event; loop = loop[1:] {
			lines = append(lines, loop[0])
		}
	}
	return &style, lines
}

// rustLines pairs lines of go.etcd.io/raft with those that raft-rs prints at the
// same step. A group named ids holds hexadecimal ids, which raft-rs prints in decimal.
var rustLines = []struct {
	etcd *regexp.Regexp
	rust string
}{
	{regexp.MustCompile(`^newRaft (?P<ids>\w+) \[peers: \[(?P<ids>[\w,]*)\], term: (\d+), commit: (\d+), applied: (\d+), ` +
		`lastindex: (\d+), lastterm: (\d+)\]`),
		"newRaft, raft_id: %[1]s, peers: Configuration { incoming: Configuration { voters: {%[2]s} }, " +
			"outgoing: Configuration { voters: {} } }, last term: %[7]s, last index: %[6]s, applied: %[5]s, commit: %[4]s, term: %[3]s"},
	{regexp.MustCompile(`^(?P<ids>\w+) became ([\w-]+) at term (\d+)`),
		"became %[2]s at term %[3]s, raft_id: %[1]s, term: %[3]s"},
	{regexp.MustCompile(`^(?P<ids>\w+) is starting a new election at term (\d+)`),
		"starting a new election, raft_id: %s, term: %s"},
	{regexp.MustCompile(`^(?P<ids>\w+) \[(logterm: \d+, index: \d+), vote: (?P<ids>\w+)\] cast MsgVote for (?P<ids>\w+) (\[.*\] at term \d+)`),
		"[%[2]s, vote: %[3]s] cast vote for %[4]s %[5]s, raft_id: %[1]s"},
	{regexp.MustCompile(`^(?P<ids>\w+) stepped down to follower since quorum is not active`),
		"stepped down to follower since quorum is not active, raft_id: %s"},
}

// translateToRust returns the line of raft-rs for a line of go.etcd.io/raft, or
// "" if rustLines has none.
func translateToRust(text string) string {
	for _, l := range rustLines {
		match := l.etcd.FindStringSubmatch(text)
		if match == nil {
			continue
		}
		var args []any
		for i, value := range match[1:] {
			if l.etcd.SubexpNames()[i+1] == "ids" {
				value = convertToDecimal(value)
			}
			args = append(args, value)
		}
		return fmt.Sprintf(l.rust, args...)
	}
	return ""
}

// convertToDecimal turns "a,b" into "10, 11".
func convertToDecimal(ids string) string {
	var list []string
	for hex := range strings.SplitSeq(ids, ",") {
		if id, err := strconv.ParseUint(hex, 16, 64); err == nil {
			list = append(list, strconv.FormatUint(id, 10))
		}
	}
	return strings.Join(list, ", ")
}
