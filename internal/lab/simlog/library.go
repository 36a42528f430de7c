package simlog

import (
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A libraryStyle describes an application that gives the Raft library a logger and itself logs only a few lines about the
// process and its transport.
type libraryStyle struct {
	form    string // a key of goFormats
	debug   bool   // the library's debug lines too
	node    bool   // it uses raft.Node, which logs leader changes
	wording string // of the application: plain, fields, fabric, none
	every   int    // log every nth failure of a link
	clients bool   // it logs failed requests
	layout  Layout
	group   string // name of the field that names the group
}

func drawLibraryStyle(rng *rand.Rand, hasSeveralGroups bool) libraryStyle {
	forms := []string{"zap", "zap", "epoch", "console", "logrus", "slog", "fabric"}
	if !hasSeveralGroups { // these formats have no field for the group
		forms = append(forms, "default", "default", "default", "capnslog", "bare")
	}

	l := libraryStyle{
		form:    pick(rng, forms...),
		debug:   rng.IntN(2) == 0,
		node:    rng.IntN(2) == 0,
		wording: pick(rng, "plain", "plain", "fields", "fabric", "none"),
		every:   pick(rng, 1, 1, 20),
		clients: rng.IntN(3) > 0,
		layout:  pick(rng, FilePerNode, FilePerNode, FilePerNode, Compose, Kubectl),
		group:   pick(rng, "group", "group_id", "shard"),
	}

	if l.form == "fabric" {
		l.wording = "fabric"
	} else if l.wording == "fields" && slices.Contains([]string{"default", "capnslog", "bare"}, l.form) {
		l.wording = "plain"
	}
	return l
}

// PrintLibrary prints the library's lines and a few of the application, through a random logger. It sets the style's layout.
func (s *Stream) PrintLibrary(rng *rand.Rand, style *Style) []Line {
	lib := drawLibraryStyle(rng, s.HasSeveralGroups)
	style.Layout = lib.layout

	p := &libraryPrinter{stream: s, style: lib, lead: map[string]uint64{}, failed: map[string]int{}}
	for l, w := range s.withLibrary(lib.debug) {
		if l != nil {
			p.print(l.Node, model.NoKind, l.Time, l.Level, l.Group, "raft", l.Text)
		} else {
			p.printEvent(w)
		}
	}
	return p.lines
}

// PrintTransport prints the transport's lines through a random logger. It sets the style's layout.
func (s *Stream) PrintTransport(rng *rand.Rand, style *Style) []Line {
	style.Layout = pick(rng, FilePerNode, FilePerNode, FilePerNode, Compose, Kubectl)
	forms := []string{"zap", "console", "logrus", "slog"}
	if !s.HasSeveralGroups { // the standard logger has no field for the group
		forms = append(forms, "log", "log", "log", "log")
	}

	p := &libraryPrinter{stream: s, style: libraryStyle{form: pick(rng, forms...), group: "group"}}
	for _, l := range s.Transport {
		kind := model.NoKind
		if strings.HasPrefix(l.Text, "send ") {
			kind = model.HandedOver
		}
		p.print(l.Node, kind, l.Time, l.Level, l.Group, "app", l.Text)
	}
	return p.lines
}

type libraryPrinter struct {
	stream *Stream
	style  libraryStyle
	lines  []Line
	lead   map[string]uint64 // by node and group
	failed map[string]int    // by node and peer
	seq    int
}

// printEvent prints the application's line for an event. Most events have none.
func (p *libraryPrinter) printEvent(w *NodeEvent) {
	e := &w.Event
	app := func(level slog.Level, text string, fields ...slog.Attr) {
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
			app(slog.LevelWarn, "failed to send raft message", slog.String("to", hex(peer)),
				slog.String("type", e.Type.String()), slog.String("error", e.Text))
		case p.style.wording == "fabric":
			app(slog.LevelError, fmt.Sprintf("Failed to send StepRequest to %d, because: %s", uint64(peer), e.Text))
		default:
			app(slog.LevelWarn, fmt.Sprintf("failed to send message to %s: %s", hex(peer), e.Text))
		}
	case model.StepFailed:
		if by {
			app(slog.LevelWarn, "failed to process raft message", slog.String("from", hex(e.From)), slog.String("error", e.Text))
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
			p.print(w.Node, e.Kind, e.Time, LevelPanic, e.Group, "raft", e.Text)
		}
		for _, t := range []string{"panic: " + e.Text, "", "goroutine 52 [running]:",
			"go.etcd.io/raft/v3.(*raft).Step(0xc0001f2000, {0x3, 0x1, 0x2})",
			"\t/go/pkg/mod/go.etcd.io/raft/v3@v3.6.0/raft.go:1262 +0xf45"} {
			p.lines = append(p.lines, Line{Node: w.Node, Time: e.Time, Kind: e.Kind, Text: t})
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

// print formats a message with the application's logger. logger is raft or app.
func (p *libraryPrinter) print(node uint64, kind model.Kind, at model.Stamp, level slog.Level, group, logger, text string,
	fields ...slog.Attr) {
	form := p.style.form
	r := Record{Time: at.Time(), Level: level, Logger: logger, Text: text, Fields: fields}

	switch {
	case form == "fabric":
		p.seq++
		r.Tag, r.Logger = fmt.Sprintf("%04x", p.seq), map[string]string{"raft": "Step", "app": "run"}[logger]
		if group != "" {
			r.Fields = append(r.Fields, slog.String("channel", group))
		}
		r.Fields = append(r.Fields, slog.Uint64("node", node))
	case p.stream.HasSeveralGroups:
		r.Fields = slices.Insert(fields, 0, slog.String(p.style.group, group))
	case form == "default" && logger == "app":
		form = "standard"
	case form == "capnslog" && logger == "app":
		r.Logger = "server"
	}
	p.lines = appendSplit(p.lines, Line{Node: node, Time: at, Kind: kind, Text: goFormats[form].Sprint(r)})
}
