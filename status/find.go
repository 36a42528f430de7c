package status

import (
	"bytes"
	"cmp"
	"net"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// A format is one way in which outputs are printed.
type format struct {
	name  string // the command that prints it
	heads []string
	opens func(line []byte) bool // whether a line that begins with a head may be the first; nil if all may
	// read takes the lines of the output off the page. It answers nothing if they
	// are something else.
	read    func(p *page) []*answer
	samples []sample
}

// A sample is an output, and what it means: the events as String has them, one a
// line.
type sample struct{ text, means string }

// formats are tried in this order.
var formats = []*format{
	&boxOutput, &endpointSimple, &healthText, &clusterHealth, &endpointFields, &endpointError, &memberText,
	&prometheusText, &varsLine, &curlError, &noAnswer,
	&infoBlocks, &peerColumns, &noClusterLeader, &autopilotState, &vaultStatus, &gossipMembers,
	&noMetaLeader, &clusterStatus, &rabbitStatus, &rabbitAlarms, &kafkaStatus, &kafkaReplication,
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

// byHead are the formats by the first byte of an output.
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

// quotePrefixLen cuts off what a paste puts in front of a line: blanks and marks of quoting.
func quotePrefixLen(line []byte) int {
	i := 0
	for i < len(line) && (line[i] == ' ' || line[i] == '\t' || line[i] == '>' && (i+1 == len(line) || line[i+1] == ' ')) {
		i++
	}
	return i
}

// Opens reports whether an output may begin with a line. It answers no at once to
// nearly all lines of logs.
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
		return s[4] == '-' && s[7] == '-' && (s[10] == 'T' || s[10] == ' ')
	case '[':
		return s[1] >= '0' && s[1] <= '9' && s[2] != ':' && s[3] != ':' && s[4] != ':' && s[5] != ':' // not [2001:db8::1]:2379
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
	Above  int              // lines above it that belong to it: the command and the time
	Events []raftdiag.Event // one for each answer; their lines count from 1 at the first line of the output
}

// At reads the output that begins with the line at a place of the text; nil if
// none does.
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

// An answer is what one node said, while it is read.
type answer struct {
	raftdiag.Event
	raftdiag.Status
}

// toEvent is the answer as an event, under the command that is above the output. Where it
// is the only one, the command says whom it asked.
func (a *answer) toEvent(h *heading, only bool) raftdiag.Event {
	e, s := a.Event, a.Status
	e.Kind, e.Set, e.Status = raftdiag.StatusSeen, e.Set|raftdiag.HasStatus, &s
	if e.Time == raftdiag.NoStamp {
		e.Time = h.time
	}
	s.Command, s.Typed, s.Begin = h.command, h.typed, 1
	switch s.System { // they share formats
	case raftdiag.UnknownSystem, raftdiag.Consul, raftdiag.Nomad, raftdiag.Vault:
		s.System = cmp.Or(h.askedSystem(), s.System)
	}
	if h.asked != "" && len(s.Self) > 0 {
		for i, w := range s.Self { // it was asked on its own machine
			host, _, err := net.SplitHostPort(w[strings.LastIndexByte(w, '/')+1:])
			if err == nil && (host == "localhost" || isLoopback(host)) {
				s.Self[i] = h.asked
			}
		}
	}
	if only && h.asked != "" && s.Format != endpointStatus && !slices.Contains(s.Self, h.asked) {
		s.Self = append(s.Self, h.asked)
	}
	return e
}

// newAnswer begins an answer whose main number stands on a line, counted from 1.
func (p *page) newAnswer(line int) *answer {
	a := &answer{}
	a.Pos.Line, a.Format = int64(line), p.format.name
	return a
}

func (a *answer) setTerm(n uint64)   { a.Term, a.Set = raftdiag.Term(n), a.Set|raftdiag.HasTerm }
func (a *answer) setLast(n uint64)   { a.Last, a.Set = raftdiag.Index(n), a.Set|raftdiag.HasLast }
func (a *answer) setCommit(n uint64) { a.Commit, a.Set = raftdiag.Index(n), a.Set|raftdiag.HasCommit }
func (a *answer) setApplied(n uint64) {
	a.Applied, a.Set = raftdiag.Index(n), a.Set|raftdiag.HasApplied
}

// setEntry says which term an entry has.
func (a *answer) setEntry(index, term uint64) {
	a.Index, a.LogTerm, a.Set = raftdiag.Index(index), raftdiag.Term(term), a.Set|raftdiag.HasIndex|raftdiag.HasLogTerm
}

// roles are the roles in the spellings of all systems, in lower case.
var roles = map[string]raftdiag.Role{
	"leader": raftdiag.Leader, "follower": raftdiag.Follower, "candidate": raftdiag.Candidate, "precandidate": raftdiag.PreCandidate, "pre_vote": raftdiag.PreCandidate,
}

func (a *answer) setRole(name string) {
	if r, ok := roles[strings.TrimPrefix(strings.ToLower(name), "state")]; ok {
		a.Role, a.Set = r, a.Set|raftdiag.HasRole
	}
}

// setLeader notes the leader that the node knows by a word; none and its spellings say
// that it knows none.
func (a *answer) setLeader(words ...string) {
	for _, w := range words {
		if w != "" && w != "0" {
			a.Leader = append(a.Leader, w)
		}
	}
	a.NoLeader = len(a.Leader) == 0
}

// lookBack is how much text is searched for the beginning of an output that a cut
// would go through.
const lookBack = 1 << 14

// mostLogLines is how many log lines an output may hold, such as the warnings of a client.
const mostLogLines = 16

// Whole is how much of a text, which ends with a line's end and goes on, can be read
// without what follows: an output at its end may not be over.
func Whole(text []byte) int {
	if from := findLastScrape(text); from < len(text) {
		return findHeadingStart(text, from)
	}
	least, logLines := max(0, len(text)-lookBack), 0
	for end := len(text); end > least; {
		from := bytes.LastIndexByte(text[:end-1], '\n') + 1
		if isLogLine(text[from:end]) {
			if logLines++; logLines > mostLogLines {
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
