package parser

import (
	"fmt"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/logpath"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// A bundle holds the logs of many programs, and rules can misread their lines: any program shuts down, panics or fails to
// connect. If the bundle has a Raft server's log, the other programs' logs are skipped and counted.

// provesServer reports whether only a Raft server, or the kernel about one, writes the line.
func provesServer(it *item.Item) bool {
	e := &it.Event
	y := e.Symptom
	switch {
	case it.Part != item.NoPart:
		return it.Part == item.MessagePart || it.Part == item.TracePart
	case it.Dialect == dialect.Freeform, e.Kind == model.Garbled, e.Kind == model.Stopped:
		return false
	case e.Kind == model.Panicked:
		return e.Has(model.HasLast)
	case e.Kind != model.SymptomSeen:
		return true
	case y.What == model.ClientLink || y.What == model.ClientRequest || y.What == model.Hint:
		return false
	}

	isSpecific := len(y.Self) > 0 || y.Condition != ""
	switch y.Sign {
	case model.OtherLine, model.UnknownError:
		return false
	case model.Died, model.StorageBroken:
		return isSpecific || y.What != "" || y.Trouble == model.Corrupted
	case model.NoiseLine, model.Serving, model.ShuttingDown, model.LinkUp,
		model.LinkDown, model.RequestFailed, model.RequestSlow:
		return isSpecific
	}
	return true
}

// servers records where the logs of confirmed Raft servers were found.
type servers struct{ containers, programs, processes, dirs map[string]bool }

func (s servers) exist() bool { return len(s.containers)+len(s.dirs) > 0 }

func (r *Result) findServers(all []*source) servers {
	found := servers{map[string]bool{}, map[string]bool{}, map[string]bool{}, map[string]bool{}}
	for _, s := range all {
		res := r.streams[s]
		if res == nil || res.st.sources[0] != s {
			continue
		}

		for name, w := range res.writers {
			if !w.isServer && !res.isProse() {
				continue
			}
			if _, container := logpath.Container(s.name, name); container != "" {
				found.containers[container] = true
			} else {
				found.programs[logpath.Program(s.name)], found.dirs[logpath.Dir(s.name)] = true, true
				found.processes[logpath.Process(s.name)] = true
			}
		}
	}
	return found
}

// markBystanders marks the writers that are other programs. A server may fail before it starts Raft, so a log is kept if it
// shares a container name, program or directory with a confirmed server. If there is no server, clients' lines are kept,
// except undated ones in a cluster dump, which may be months old.
func (r *Result) markBystanders(all []*source, known servers) {
	for _, s := range all {
		res := r.streams[s]
		if res == nil || res.st.sources[0] != s || res.isProse() {
			continue
		}

		hasContainers, isDump := false, false
		for name := range res.writers {
			namespace, container := logpath.Container("", name)
			hasContainers, isDump = hasContainers || container != "", isDump || namespace != ""
		}

		for name, w := range res.writers {
			switch _, container := logpath.Container(s.name, name); {
			case w.isServer:
			case !known.exist():
				w.isBystander = isDump && !w.isDated
			case container != "":
				w.isBystander = len(known.containers) > 0 && !known.containers[container]
			case hasContainers:
				w.isBystander = len(known.containers) > 0
			case r.isInBundle(s):
				w.isBystander = !known.programs[logpath.Program(s.name)] && !known.dirs[logpath.Dir(s.name)]
			}
		}
	}
}

// bundleSize is the number of logs at which they were probably collected in bulk instead of selected by hand.
const bundleSize = 6

func (r *Result) isInBundle(s *source) bool { return s.archive != nil || len(r.sources) >= bundleSize }

// IsBystander reports whether a writer of a source is another program than a Raft server, whose
// lines must not be judged. Pass it to timeline's Store.DiscardSpeakers.
func (r *Result) IsBystander(source, writer string) bool {
	res := r.streams[r.sources[source]]
	return res != nil && res.writers[writer] != nil && res.writers[writer].isBystander
}

// hasOnlyBystanders reports whether the stream has writers, and all are other programs.
func (res *resolver) hasOnlyBystanders() bool {
	for _, w := range res.writers {
		if !w.isBystander {
			return false
		}
	}
	return len(res.writers) > 0
}

// hasServer reports whether some writer of the stream proves to be a Raft server. res may be nil.
func (res *resolver) hasServer() bool {
	return res != nil && slices.ContainsFunc(slices.Collect(maps.Values(res.writers)), func(w *writerParts) bool { return w.isServer })
}

// hasEvents reports whether any piece of the source's log has an event.
func (r *Result) hasEvents(s *source) bool {
	res := r.streams[s]
	return res != nil && slices.ContainsFunc(res.st.sources, func(piece *source) bool { return piece.events > 0 })
}

// isPassedOver reports whether a source belongs to another program. A log without events that is named like a server's or
// mentions Raft is listed with an error instead, because a node's log may be missing.
func (r *Result) isPassedOver(s *source, known servers) bool {
	switch res := r.streams[s]; {
	case s.archive != nil && s.err == nil:
		return !r.hasEvents(s) || res.hasOnlyBystanders()
	case res == nil || s.err != nil || !known.exist():
		return false
	case r.hasEvents(s):
		return res.hasOnlyBystanders()
	case !r.isInBundle(s):
		return false
	}

	if _, container := logpath.Container(s.name, ""); container != "" {
		return !known.containers[container] || s.lines == 0
	}
	if known.processes[logpath.Process(s.name)] || r.streams[s].hasOnlyBystanders() {
		return true
	}
	if s.restored == nil {
		s.coverage = r.survey(s)
	}

	const mostly = 4 // a log is about Raft if more than one line in this many is
	return !known.programs[logpath.Program(s.name)] && (s.coverage == nil || s.coverage.Missed*mostly <= s.coverage.Lines)
}

// passOver returns the sources without those of other programs, and counts these in notes. An
// archive without any Raft line leaves one row.
func (r *Result) passOver(all []*source, cancelled bool) []*source {
	known := r.findServers(all)
	r.hasServer = known.exist()
	r.markBystanders(all, known)
	var kept []*source
	logs, passed, lines := map[*archive]int64{}, map[*archive]int64{}, map[*archive]int64{} // the key is nil outside archives

	for _, s := range all {
		s.isSkipped = r.isPassedOver(s, known)
		if s.isSkipped {
			passed[s.archive]++
			lines[s.archive] += s.originalLines()
			if s.archive == nil {
				why := fmt.Sprintf("read %s: skipped, because it is not the log of a Raft server", s.name)
				r.PassedOver = append(r.PassedOver, model.Input{Source: s.name, Lines: s.originalLines(), Error: &why, IsPassedOver: true})
			}
			continue
		}
		logs[s.archive]++
		kept = append(kept, s)
		r.noteBystanders(s)
	}

	if passed[nil] > 0 {
		r.addRoutineNote("%s read, %s skipped", count(logs[nil], "log"), count(passed[nil], "other file"))
	}

	for _, h := range r.archives {
		others := passed[h] + int64(h.found.Passed)
		if h.found.Err != nil {
			r.Notes = append(r.Notes, fmt.Sprintf("%s was not read in full: %v", h.name, h.found.Err))
		}
		if n := logs[h]; n > 0 {
			r.addRoutineNote("%s: %s, %s, %s skipped", h.name, h.found.Form, count(n, "log"), count(others, "other file"))
			continue
		}

		in := model.Input{Source: h.name, Format: h.found.Form, Lines: lines[h]}
		if !cancelled {
			text := fmt.Sprintf("read %s: no line of the %s in this archive was recognised (hint: check that it contains the nodes' logs)",
				h.name, count(others, "file"))
			if h.found.Err != nil {
				text = fmt.Sprintf("read %s: %v", h.name, h.found.Err)
			}
			in.Error = &text
		}
		r.Inputs = append(r.Inputs, in)
	}
	return kept
}

// noteBystanders counts the other programs within a source, and limits its times to those of the rest.
func (r *Result) noteBystanders(s *source) {
	res := r.streams[s]
	if res == nil || res.st.sources[0] != s {
		return
	}

	var others int64
	var first, last model.Stamp
	for name, all := range res.writers {
		if all.isBystander {
			s.hasBystanders = true
			if name != "" {
				others++
			}
			continue
		}
		for _, w := range all.list {
			last = max(last, w.latest)
			if w.begin != model.NoStamp && (first == model.NoStamp || w.begin < first) {
				first = w.begin
			}
		}
	}

	if others == 0 {
		return
	}
	if res.hasOnlyBystanders() {
		return // already reported as the input's error
	}

	r.Notes = append(r.Notes, fmt.Sprintf("%s: the lines of %s were skipped", s.name, count(others, "other program")))
	if first != model.NoStamp && len(res.st.sources) == 1 {
		s.first, s.last, s.lastOther = max(s.first, first), min(s.last, last), min(s.lastOther, last)
	}
}
