package status

import (
	"bytes"
	"cmp"
	"net"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// A format is one layout of a status output.
type format struct {
	name  string // the command that prints it
	heads []string
	opens func(line []byte) bool // an optional further check of a first line that starts with one of heads
	// read consumes the output from the page. It returns nil if the text is not in this format.
	read func(p *page) []*answer
}

// formats are tried in this order.
var formats = []*format{
	&boxOutput, &endpointSimple, &healthText, &clusterHealth, &endpointFields, &endpointError, &memberText,
	&prometheusText, &varsLine, &curlError, &noAnswer,
	&infoBlocks, &peerColumns, &noClusterLeader, &autopilotState, &vaultStatus, &gossipMembers,
	&noMetaLeader, &clusterStatus, &rabbitStatus, &rabbitAlarms, &kafkaStatus, &kafkaReplication, &kafkaTimeout,
	&keeperLog, &keeperMonitor, &keeperIdle, &redisRaft, &dockerNodes, &dockerError, &kubectlPods, &kubectlPod,
	&talosStatus, &rpkHealth, &microk8sStatus, &k8sStatus, &dataDirectory, &jsonOutput,
}

// Readers lists the names of the outputs that are read, in alphabetical order.
func Readers() []string {
	var names []string
	for _, f := range formats {
		if f != &jsonOutput && f != &boxOutput {
			names = append(names, f.name)
		}
	}

	for _, d := range documents {
		names = append(names, d.name)
	}

	for _, b := range boxes {
		names = append(names, b.name)
	}

	slices.Sort(names)
	return slices.Compact(names)
}

// byHead indexes the formats by the first byte of their heads.
var byHead = func() (list [256][]headed) {
	for _, f := range formats {
		for _, h := range f.heads {
			list[h[0]] = append(list[h[0]], headed{h, f})
		}
	}
	return list
}()

type headed struct {
	head string
	of   *format
}

// quotePrefixLen returns the length of a pasted line's indentation and quote marks.
func quotePrefixLen(line []byte) int {
	for i, c := range line {
		isQuoteMark := c == '>' && (i+1 == len(line) || line[i+1] == ' ')
		if c != ' ' && c != '\t' && !isQuoteMark {
			return i
		}
	}
	return len(line)
}

// Opens reports whether line may start an output. It rejects nearly all log lines cheaply.
func Opens(line []byte) bool {
	if len(line) == 0 || isLogLine(line) {
		return false
	}

	if c := line[0]; c == ' ' || c == '\t' || c == '>' {
		line = line[quotePrefixLen(line):]
		if len(line) == 0 {
			return false
		}
	}

	for i := range byHead[line[0]] {
		if h := byHead[line[0]][i].head; len(line) >= len(h) && line[len(h)-1] == h[len(h)-1] && string(line[:len(h)]) == h {
			if f := byHead[line[0]][i].of; f.opens == nil || f.opens(line) {
				return true
			}
		}
	}
	return false
}

// isLogLine reports whether a line begins with a date or a process id, or as slog and zap write JSON.
func isLogLine(s []byte) bool {
	if len(s) <= 10 {
		return false
	}

	switch s[0] {
	case '2':
		hasDate := s[4] == '-' && s[7] == '-'
		return hasDate && (s[10] == 'T' || s[10] == ' ')
	case '[':
		return s[1] >= '0' && s[1] <= '9' && !slices.Contains(s[2:6], ':') // not [2001:db8::1]:2379
	}
	return string(s[:9]) == `{"time":"` || string(s[:9]) == `{"level":`
}

// A Finder finds the outputs in one text, in order.
type Finder struct {
	end  int // of the newest output
	last heading
}

// An Output is what a status command printed.
type Output struct {
	Lines  int // how many it has
	Bytes  int
	Above  int           // lines above it that belong to it: the command and the time
	Events []model.Event // one for each answer; their lines count from 1 at the first line of the output
}

// At parses the output that starts at offset from, which must be the start of a line. It returns nil if there is none.
func (f *Finder) At(text []byte, from int) *Output {
	line := text[from:]
	if nl := bytes.IndexByte(line, '\n'); nl >= 0 {
		line = line[:nl]
	}

	skip := quotePrefixLen(line)
	line = line[skip:]
	if len(line) == 0 {
		return nil
	}

	for _, h := range byHead[line[0]] {
		if !bytes.HasPrefix(line, []byte(h.head)) || h.of.opens != nil && !h.of.opens(line) {
			continue
		}

		p := &page{text: text[from:], quote: skip, format: h.of, head: func() heading { return f.last.findNext(text[f.end:from]) }}
		list := h.of.read(p)
		if len(list) == 0 || p.lines == 0 {
			continue
		}

		head := p.head()
		out := &Output{Lines: p.lines, Bytes: p.at, Above: head.lines}
		for _, a := range list {
			out.Events = append(out.Events, a.toEvent(&head, len(list) == 1))
		}

		f.end, f.last = from+p.at, head
		return out
	}
	return nil
}

// An answer is one node's status while it is being parsed.
type answer struct {
	model.Event
	model.Status
}

// toEvent converts the answer to an event, using the command and time in h. If it is the only answer in the output, the
// command's target also identifies the node.
func (a *answer) toEvent(h *heading, only bool) model.Event {
	e, s := a.Event, a.Status
	e.Kind, e.Set, e.Status = model.StatusSeen, e.Set|model.HasStatus, &s
	if e.Time == model.NoStamp {
		e.Time = h.time
	}

	s.Command, s.Typed, s.Begin = h.command, h.typed, 1
	switch s.System { // they share formats
	case model.UnknownSystem, model.Consul, model.Nomad, model.Vault:
		s.System = cmp.Or(h.askedSystem(), s.System)
	}

	if h.target != "" && len(s.Self) > 0 {
		for i, w := range s.Self { // a loopback address means the host on which the command ran
			host, _, err := net.SplitHostPort(w[strings.LastIndexByte(w, '/')+1:])
			if err == nil && (host == "localhost" || isLoopback(host)) {
				s.Self[i] = h.target
			}
		}
	}

	if only && h.target != "" && s.Format != endpointStatus && !slices.Contains(s.Self, h.target) {
		s.Self = append(s.Self, h.target)
	}
	return e
}

// newAnswer returns an answer positioned at the 1-based line of its most important value.
func (p *page) newAnswer(line int) *answer {
	a := &answer{}
	a.Pos.Line, a.Format = int64(line), p.format.name
	return a
}

func (a *answer) setTerm(n uint64)   { a.Term, a.Set = model.Term(n), a.Set|model.HasTerm }
func (a *answer) setLast(n uint64)   { a.Last, a.Set = model.Index(n), a.Set|model.HasLast }
func (a *answer) setCommit(n uint64) { a.Commit, a.Set = model.Index(n), a.Set|model.HasCommit }
func (a *answer) setApplied(n uint64) {
	a.Applied, a.Set = model.Index(n), a.Set|model.HasApplied
}

// setEntry records the term of the entry at index.
func (a *answer) setEntry(index, term uint64) {
	a.Index, a.LogTerm, a.Set = model.Index(index), model.Term(term), a.Set|model.HasIndex|model.HasLogTerm
}

// roles are the roles in the spellings of all systems, in lower case.
var roles = map[string]model.Role{
	"leader": model.Leader, "follower": model.Follower, "candidate": model.Candidate, "precandidate": model.PreCandidate, "pre_vote": model.PreCandidate,
}

func (a *answer) setRole(name string) {
	if r, ok := roles[strings.TrimPrefix(strings.ToLower(name), "state")]; ok {
		a.Role, a.Set = r, a.Set|model.HasRole
	}
}

// setLeader records the names of the leader that the node knows. It ignores "" and "0"; if no name remains, the node has no
// leader.
func (a *answer) setLeader(words ...string) {
	for _, w := range words {
		if w != "" && w != "0" {
			a.Leader = append(a.Leader, w)
		}
	}
	a.NoLeader = len(a.Leader) == 0
}

// lookBack is how many bytes Whole searches for the start of an unfinished output.
const lookBack = 1 << 14

// maxLogLines is how many log lines an output may hold, such as the warnings of a client.
const maxLogLines = 16

// Whole returns the length of the prefix of text that can be parsed without further input: an output at the end may be
// incomplete. text must end with a newline.
func Whole(text []byte) int {
	if from := findLastScrape(text); from < len(text) {
		return findHeadingStart(text, from)
	}

	least, logLines := max(0, len(text)-lookBack), 0
	for end := len(text); end > least; {
		from := bytes.LastIndexByte(text[:end-1], '\n') + 1
		if isLogLine(text[from:end]) {
			logLines++
			if logLines > maxLogLines {
				break
			}
		} else if Opens(text[from : end-1]) {
			var f Finder
			switch out := f.At(text, from); {
			case out != nil && from+out.Bytes < len(text):
				return len(text)
			case out != nil, isUnfinishedJSON(text[from:]):
				return findHeadingStart(text, from)
			}
		}
		end = from
	}
	return len(text)
}

// findHeadingStart returns where the command and the time begin that belong to the output at from.
func findHeadingStart(text []byte, from int) int {
	for range (heading{}).findNext(text[:from]).lines {
		from = bytes.LastIndexByte(text[:max(from-1, 0)], '\n') + 1
	}
	return from
}
