package cluster

import (
	"fmt"
	"log/slog"
	"time"

	"github.com/raftdiag/raftdiag"
	"go.etcd.io/raft/v3"
)

// A LibraryLine is a line that the Raft library prints through its Logger, or
// that the transport prints.
type LibraryLine struct {
	Time  raftdiag.Stamp // by the node's clock
	Group string
	Level slog.Level
	Text  string
}

// quiet is a raft.Logger that writes nothing: the facts go through raftlog.
// Panics stay panics.
type quiet struct{}

func (quiet) Debug(...any)              {}
func (quiet) Debugf(string, ...any)     {}
func (quiet) Error(...any)              {}
func (quiet) Errorf(string, ...any)     {}
func (quiet) Info(...any)               {}
func (quiet) Infof(string, ...any)      {}
func (quiet) Warning(...any)            {}
func (quiet) Warningf(string, ...any)   {}
func (quiet) Fatal(v ...any)            { panic(fmt.Sprint(v...)) }
func (quiet) Fatalf(f string, v ...any) { panic(fmt.Sprintf(f, v...)) }
func (quiet) Panic(v ...any)            { panic(fmt.Sprint(v...)) }
func (quiet) Panicf(f string, v ...any) { panic(fmt.Sprintf(f, v...)) }

// library is what the replicas of a node give to Raft as its Logger.
func (n *node) library(group string) raft.Logger {
	if n.c.o.Library == nil && !n.writes(Mixed) {
		return quiet{}
	}
	return overhead{n, group}
}

// overhead is a raft.Logger whose lines go to Config.Library, and into the
// log in the voice Mixed.
type overhead struct {
	node  *node
	group string
}

func (o overhead) say(level slog.Level, text string) {
	n := o.node
	line := n.report(n.c.o.Library, o.group, level, text)
	if n.writes(Mixed) && level > slog.LevelDebug {
		fmt.Fprintf(n.pen, "%s %5s raft: %s%s\n", line.Time.Time().UTC().Format("2006-01-02T15:04:05.000000Z"), level, n.groupField(o.group), text)
	}
}

// report stamps a line by the node's clock and gives it to listen, unless that
// is nil or the process has ended.
func (n *node) report(listen func(uint64, LibraryLine), group string, level slog.Level, text string) LibraryLine {
	b := n.box
	at := n.now()
	if v := n.c.o.Virtual; v != nil {
		at = time.Unix(0, max(b.told, at.UnixNano())).UTC()
		if v.Clock != nil {
			at = v.Clock(b.id, at)
		}
	}
	line := LibraryLine{raftdiag.Stamp(at.UnixNano() + b.skew.Load()), group, level, text}
	n.pen.mu.Lock()
	ended := n.pen.dry
	n.pen.mu.Unlock()
	if listen != nil && !ended {
		listen(b.id, line)
	}
	return line
}

// writes reports whether the node's log is written in the voice.
func (n *node) writes(v Voice) bool { return n.c.o.Sink == nil && n.c.o.Voice == v }

// groupField names the group at the start of a line, if the node has several.
func (n *node) groupField(group string) string {
	if len(n.c.groups) == 1 || group == "" {
		return ""
	}
	return "group=" + group + " "
}

func (o overhead) Debug(v ...any)              { o.say(slog.LevelDebug, fmt.Sprint(v...)) }
func (o overhead) Debugf(f string, v ...any)   { o.say(slog.LevelDebug, fmt.Sprintf(f, v...)) }
func (o overhead) Info(v ...any)               { o.say(slog.LevelInfo, fmt.Sprint(v...)) }
func (o overhead) Infof(f string, v ...any)    { o.say(slog.LevelInfo, fmt.Sprintf(f, v...)) }
func (o overhead) Warning(v ...any)            { o.say(slog.LevelWarn, fmt.Sprint(v...)) }
func (o overhead) Warningf(f string, v ...any) { o.say(slog.LevelWarn, fmt.Sprintf(f, v...)) }
func (o overhead) Error(v ...any)              { o.say(slog.LevelError, fmt.Sprint(v...)) }
func (o overhead) Errorf(f string, v ...any)   { o.say(slog.LevelError, fmt.Sprintf(f, v...)) }
func (o overhead) Fatal(v ...any)              { quiet{}.Fatal(v...) }
func (o overhead) Fatalf(f string, v ...any)   { quiet{}.Fatalf(f, v...) }
func (o overhead) Panic(v ...any)              { quiet{}.Panic(v...) }
func (o overhead) Panicf(f string, v ...any)   { quiet{}.Panicf(f, v...) }
