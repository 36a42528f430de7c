package lab

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/model"
)

// A LoggerLine is a line from the logger of the Raft library or the transport. After is the number of Run.Events that
// precede it.
type LoggerLine struct {
	Node  uint64
	After int
	cluster.LibraryLine
}

// A libraryStyle describes an application that gives the Raft library a logger and itself logs only a few lines about the
// process and its transport.
type libraryStyle struct {
	form    string // default, log, capnslog, zap, epoch, console, logrus, slog, fabric, bare
	debug   bool   // the library's debug lines too
	node    bool   // it uses raft.Node, which logs leader changes
	wording string // of the application: plain, fields, fabric, none
	every   int    // log every nth failure of a link
	clients bool   // it logs failed requests
	layout  string
	group   string // name of the field that names the group
}

func drawLibraryStyle(rng *rand.Rand, groups int) libraryStyle {
	forms := []string{"zap", "zap", "epoch", "console", "logrus", "slog", "fabric"}
	if groups == 1 { // these formats have no field for the group
		forms = append(forms, "default", "default", "default", "capnslog", "bare")
	}

	l := libraryStyle{
		form:    pick(rng, forms...),
		debug:   rng.IntN(2) == 0,
		node:    rng.IntN(2) == 0,
		wording: pick(rng, "plain", "plain", "fields", "fabric", "none"),
		every:   pick(rng, 1, 1, 20),
		clients: rng.IntN(3) > 0,
		layout:  pick(rng, "files", "files", "files", "compose", "pods"),
		group:   pick(rng, "group", "group_id", "shard"),
	}

	if l.form == "fabric" {
		l.wording = "fabric"
	} else if l.wording == "fields" && slices.Contains([]string{"default", "capnslog", "bare"}, l.form) {
		l.wording = "plain"
	}
	return l
}

type field struct{ key, value string }

// library renders the run in a random libraryStyle.
func (r *Run) library(rng *rand.Rand) (*Style, []Line) {
	style := r.Style
	lib := drawLibraryStyle(rng, len(r.Config.Names))
	style.Layout = lib.layout
	p := &libraryPrinter{run: r, style: lib, lead: map[string]uint64{}, failed: map[string]int{}}
	heard := r.Library

	for i := 0; i <= len(r.Events); i++ {
		for len(heard) > 0 && (i == len(r.Events) || heard[0].After <= i) {
			h := heard[0]
			heard = heard[1:]
			if h.Level > slog.LevelDebug || lib.debug {
				p.print(h.Node, model.NoKind, h.Time, h.Level, h.Group, "raft", h.Text)
			}
		}
		if i < len(r.Events) {
			p.printEvent(&r.Events[i])
		}
	}
	return &style, p.lines
}

type libraryPrinter struct {
	run    *Run
	style  libraryStyle
	lines  []Line
	lead   map[string]uint64 // by node and group
	failed map[string]int    // by node and peer
	seq    int
}

// printEvent prints the application's line for an event. Most events have none.
func (p *libraryPrinter) printEvent(w *NodeEvent) {
	e := &w.Event
	app := func(level slog.Level, text string, fields ...field) {
		if p.style.wording != "none" {
			p.print(w.Node, e.Kind, e.Time, level, e.Group, "app", text, fields...)
		}
	}

	by := p.style.wording == "fields"
	hex := func(n model.NodeID) string { return strconv.FormatUint(uint64(n), 16) }
	switch e.Kind {
	case model.State:
		if p.style.node && e.Has(model.HasLead|model.HasTerm) {
			p.printLeaderChange(w)
		}
	case model.Booted:
		app(slog.LevelInfo, "starting raft node "+hex(e.Node))
	case model.Stopped:
		app(slog.LevelInfo, "raft node stopped")
	case model.SendFailed:
		peer := e.To
		if e.Has(model.HasPeer) {
			peer = e.Peer
		}

		link := fmt.Sprint(w.Node, peer)
		p.failed[link]++
		if (p.failed[link]-1)%p.style.every != 0 {
			return
		}

		switch {
		case by:
			app(slog.LevelWarn, "failed to send raft message", field{"to", hex(peer)}, field{"type", e.Type.String()}, field{"error", e.Text})
		case p.style.wording == "fabric":
			app(slog.LevelError, fmt.Sprintf("Failed to send StepRequest to %d, because: %s", uint64(peer), e.Text))
		default:
			app(slog.LevelWarn, fmt.Sprintf("failed to send message to %s: %s", hex(peer), e.Text))
		}
	case model.StepFailed:
		if by {
			app(slog.LevelWarn, "failed to process raft message", field{"from", hex(e.From)}, field{"error", e.Text})
		} else {
			app(slog.LevelWarn, fmt.Sprintf("failed to process raft message from %s: %s", hex(e.From), e.Text))
		}
	case model.StorageFailed:
		app(slog.LevelError, "failed to save raft state: "+e.Text)
	case model.ApplyFailed:
		app(slog.LevelError, "failed to apply entries: "+e.Text)
	case model.Slow:
		app(slog.LevelWarn, fmt.Sprintf("slow %s: took %s", e.Text, e.Duration.Round(time.Microsecond)))
	case model.ProposalTimedOut:
		if p.style.clients {
			app(slog.LevelWarn, "request timed out after "+e.Duration.Round(time.Millisecond).String())
		}
	case model.ProposalDropped:
		if p.style.clients {
			app(slog.LevelWarn, "failed to propose: "+e.Text)
		}
	case model.Panicked:
		if p.style.form != "bare" {
			level := slog.LevelError + 4
			p.print(w.Node, e.Kind, e.Time, level, e.Group, "raft", e.Text)
		}
		for _, t := range []string{"panic: " + e.Text, "", "goroutine 52 [running]:",
			"go.etcd.io/raft/v3.(*raft).Step(0xc0001f2000, {0x3, 0x1, 0x2})",
			"\t/go/pkg/mod/go.etcd.io/raft/v3@v3.6.0/raft.go:1262 +0xf45"} {
			p.lines = append(p.lines, Line{Node: w.Node, Kind: e.Kind, Text: t})
		}
	}
}

// printLeaderChange prints raft.Node's line for a change of leader.
func (p *libraryPrinter) printLeaderChange(w *NodeEvent) {
	e := &w.Event
	key := fmt.Sprint(w.Node, " ", e.Group)
	was, now := p.lead[key], uint64(e.Lead)
	if was == now {
		return
	}

	p.lead[key] = now
	text := fmt.Sprintf("raft.node: %x lost leader %x at term %d", uint64(e.Node), was, uint64(e.Term))
	switch {
	case now != 0 && was == 0:
		text = fmt.Sprintf("raft.node: %x elected leader %x at term %d", uint64(e.Node), now, uint64(e.Term))
	case now != 0:
		text = fmt.Sprintf("raft.node: %x changed leader from %x to %x at term %d", uint64(e.Node), was, now, uint64(e.Term))
	}
	p.print(w.Node, model.NoKind, e.Time, slog.LevelInfo, e.Group, "raft", text)
}

// print formats a message with the application's logger.
func (p *libraryPrinter) print(node uint64, kind model.Kind, stamp model.Stamp, level slog.Level, group, logger, text string,
	fields ...field) {
	at := stamp.Time().UTC()
	panics := level > slog.LevelError
	name := strings.ToLower(level.String())
	if panics {
		name = "panic"
	}
	if len(p.run.Config.Names) > 1 && p.style.form != "fabric" {
		fields = append([]field{{p.style.group, group}}, fields...)
	}

	var s string
	switch p.style.form {
	case "default":
		s = "raft" + at.Format("2006/01/02 15:04:05 ")
		if logger != "raft" {
			s = at.Format("2006/01/02 15:04:05 ")
		} else if !panics {
			s += map[string]string{"debug": "DEBUG", "info": "INFO", "warn": "WARN", "error": "ERROR"}[name] + ": "
		}
		s += text
	case "log":
		s = at.Format("2006/01/02 15:04:05.000000 ") + text
	case "capnslog":
		letter := strings.ToUpper(name[:1])
		if panics {
			letter = "C"
		}
		s = fmt.Sprintf("%s %s | %s: %s", at.Format("2006-01-02 15:04:05.000000"), letter,
			map[string]string{"raft": "raft", "app": "server"}[logger], text)
	case "zap", "epoch":
		ts := strconv.Quote(at.Format("2006-01-02T15:04:05.000Z"))
		if p.style.form == "epoch" {
			ts = strconv.FormatFloat(float64(at.UnixNano())/1e9, 'f', 6, 64)
		}
		s = fmt.Sprintf(`{"level":%q,"ts":%s,"logger":%q,"caller":"raft/logger.go:42","msg":%s`, name, ts, logger, quoted(text))
		for _, f := range fields {
			s += fmt.Sprintf(",%q:%s", f.key, quoted(f.value))
		}
		s += "}"
	case "console":
		s = fmt.Sprintf("%s\t%s\t%s\traft/logger.go:42\t%s", at.Format("2006-01-02T15:04:05.000Z0700"), name, logger, text)
		if len(fields) > 0 {
			var list []string
			for _, f := range fields {
				list = append(list, fmt.Sprintf("%q: %s", f.key, quoted(f.value)))
			}
			s += "\t{" + strings.Join(list, ", ") + "}"
		}
	case "logrus":
		if name == "warn" {
			name = "warning"
		}
		s = fmt.Sprintf("time=%q level=%s msg=%q", at.Format("2006-01-02T15:04:05.000000000Z"), name, text)
		for _, f := range fields {
			s += " " + f.key + "=" + logfmt(f.value)
		}
	case "slog":
		s = fmt.Sprintf("time=%s level=%s msg=%s", at.Format("2006-01-02T15:04:05.000Z"), min(level, slog.LevelError), logfmt(text))
		for _, f := range fields {
			s += " " + f.key + "=" + logfmt(f.value)
		}
	case "fabric":
		p.seq++
		label := map[string]string{"debug": "DEBU", "info": "INFO", "warn": "WARN", "error": "ERRO", "panic": "PANI"}[name]
		s = fmt.Sprintf("%s UTC %04x %s [orderer.consensus.etcdraft] %s -> %s",
			at.Format("2006-01-02 15:04:05.000"), p.seq, label, map[string]string{"raft": "Step", "app": "run"}[logger], text)
		for _, f := range fields {
			s += " " + f.key + "=" + logfmt(f.value)
		}
		if group != "" {
			s += " channel=" + group
		}
		s += fmt.Sprint(" node=", node)
	default:
		s = text
	}
	p.lines = append(p.lines, Line{Node: node, Kind: kind, Text: s})
}

// quoted returns s as a JSON string.
func quoted(s string) string {
	b, err := json.Marshal(s)
	if err != nil {
		panic(err) // a string always marshals
	}
	return string(b)
}

// logfmt quotes s if slog's text handler would.
func logfmt(s string) string {
	if s == "" || strings.ContainsAny(s, " =\"\n\t") {
		return strconv.Quote(s)
	}
	return s
}
