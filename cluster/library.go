package cluster

import (
	"fmt"
	"log/slog"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"go.etcd.io/raft/v3"
)

// A LibraryLine is a line that the Raft library prints through its Logger, or
// that the transport prints.
type LibraryLine struct {
	Time  model.Stamp // by the node's clock
	Group string
	Level slog.Level
	Text  string
}

// quiet is a raft.Logger that writes nothing: the facts go through the eventLog.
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

// library returns the raft.Logger for a replica.
func (n *node) library(group string) raft.Logger {
	if n.c.o.Library == nil && !n.writes(Mixed) {
		return quiet{}
	}
	return libraryLogger{n, group}
}

// libraryLogger sends its lines to Config.Library, and to the node's log in the voice Mixed.
type libraryLogger struct {
	node  *node
	group string
}

func (o libraryLogger) say(level slog.Level, text string) {
	n := o.node
	line := n.report(n.c.o.Library, o.group, level, text)
	if n.writes(Mixed) && level > slog.LevelDebug {
		fmt.Fprintf(n.processLog, "%s %5s raft: %s%s\n", line.Time.Time().UTC().Format("2006-01-02T15:04:05.000000Z"), level,
			n.groupField(o.group), text)
	}
}

// report timestamps a line with the node's clock and passes it to listen, unless that is nil or the process has exited.
func (n *node) report(listen func(uint64, LibraryLine), group string, level slog.Level, text string) LibraryLine {
	b := n.host
	at := n.now()
	if v := n.c.o.Virtual; v != nil {
		at = time.Unix(0, max(b.lastLineAt, at.UnixNano())).UTC()
		if v.Clock != nil {
			at = v.Clock(b.id, at)
		}
	}

	line := LibraryLine{model.Stamp(at.UnixNano() + b.skew.Load()), group, level, text}
	n.processLog.mu.Lock()
	ended := n.processLog.closed
	n.processLog.mu.Unlock()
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

func (o libraryLogger) Debug(v ...any)              { o.say(slog.LevelDebug, fmt.Sprint(v...)) }
func (o libraryLogger) Debugf(f string, v ...any)   { o.say(slog.LevelDebug, fmt.Sprintf(f, v...)) }
func (o libraryLogger) Info(v ...any)               { o.say(slog.LevelInfo, fmt.Sprint(v...)) }
func (o libraryLogger) Infof(f string, v ...any)    { o.say(slog.LevelInfo, fmt.Sprintf(f, v...)) }
func (o libraryLogger) Warning(v ...any)            { o.say(slog.LevelWarn, fmt.Sprint(v...)) }
func (o libraryLogger) Warningf(f string, v ...any) { o.say(slog.LevelWarn, fmt.Sprintf(f, v...)) }
func (o libraryLogger) Error(v ...any)              { o.say(slog.LevelError, fmt.Sprint(v...)) }
func (o libraryLogger) Errorf(f string, v ...any)   { o.say(slog.LevelError, fmt.Sprintf(f, v...)) }
func (o libraryLogger) Fatal(v ...any)              { quiet{}.Fatal(v...) }
func (o libraryLogger) Fatalf(f string, v ...any)   { quiet{}.Fatalf(f, v...) }
func (o libraryLogger) Panic(v ...any)              { quiet{}.Panic(v...) }
func (o libraryLogger) Panicf(f string, v ...any)   { quiet{}.Panicf(f, v...) }
