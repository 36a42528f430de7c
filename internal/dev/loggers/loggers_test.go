// Package loggers tries raftlog and the reader of structured records with the loggers that programs use. It is a module of
// its own, so that none of them becomes a dependency of raftdiag.
package loggers

import (
	"bytes"
	"errors"
	"io"
	"log/slog"
	"testing"
	"time"

	"github.com/go-logr/zerologr"
	"github.com/hashicorp/go-hclog"
	"github.com/rs/zerolog"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/raftlog"
)

// hooks connect each logger as the documentation of raftlog says.
var hooks = map[string]func(io.Writer) raftlog.Sink{
	"slog json": func(w io.Writer) raftlog.Sink { return raftlog.Slog(slog.New(slog.NewJSONHandler(w, nil))) },
	"slog text": func(w io.Writer) raftlog.Sink { return raftlog.Slog(slog.New(slog.NewTextHandler(w, nil))) },
	"zap json":  func(w io.Writer) raftlog.Sink { return raftlog.KeyValues(newZap(w, false).Sugar().Infow) },
	"zap text":  func(w io.Writer) raftlog.Sink { return raftlog.KeyValues(newZap(w, true).Sugar().Infow) },
	"zerolog": func(w io.Writer) raftlog.Sink {
		logger := newZerolog(w)
		return raftlog.KeyValues(func(msg string, kv ...any) { logger.Info().Fields(kv).Msg(msg) })
	},
	"hclog json": func(w io.Writer) raftlog.Sink {
		return raftlog.KeyValues(hclog.New(&hclog.LoggerOptions{Output: w, JSONFormat: true}).Info)
	},
	"hclog text": func(w io.Writer) raftlog.Sink {
		return raftlog.KeyValues(hclog.New(&hclog.LoggerOptions{Output: w}).Info)
	},
	"logr": func(w io.Writer) raftlog.Sink {
		logger := newZerolog(w)
		return raftlog.KeyValues(zerologr.New(&logger).Info)
	},
}

func newZap(w io.Writer, people bool) *zap.Logger {
	encoder := zapcore.NewJSONEncoder(zap.NewProductionEncoderConfig())
	if people {
		encoder = zapcore.NewConsoleEncoder(zap.NewDevelopmentEncoderConfig())
	}
	return zap.New(zapcore.NewCore(encoder, zapcore.AddSync(w), zap.InfoLevel), zap.AddCaller())
}

func newZerolog(w io.Writer) zerolog.Logger { return zerolog.New(w).With().Timestamp().Logger() }

// A keeper is a Sink that keeps copies of events.
type keeper struct{ events []model.Event }

func (k *keeper) Enabled() bool       { return true }
func (k *keeper) Emit(e *model.Event) { k.events = append(k.events, *e) }

// Events round-trip through each logger's output.
func TestReadBack(t *testing.T) {
	for name, hook := range hooks {
		t.Run(name, func(t *testing.T) {
			var out bytes.Buffer
			kept := &keeper{}
			say(raftlog.New(raftlog.Tee(kept, hook(&out)), 1<<63+5, "orders-7"))

			var got []model.Event
			_, err := parser.Read(t.Context(), []string{"-"}, parser.Options{
				Stdin: bytes.NewReader(out.Bytes()),
				Open: func(string, int) func(*model.Event) {
					return func(e *model.Event) { got = append(got, *e) }
				},
			})
			if err != nil {
				t.Fatal(err)
			}
			if len(got) != len(kept.events) {
				t.Fatalf("%d events of %d were read from\n%s", len(got), len(kept.events), out.String())
			}
			for i, want := range kept.events {
				if age := time.Since(got[i].Time.Time()); age < 0 || age > time.Hour {
					t.Errorf("time %v of %s", got[i].Time.Time(), got[i].String())
				}
				if got[i].String() != want.String() || got[i].Node != want.Node || got[i].Group != want.Group {
					t.Errorf("read %s\nwant %s", got[i].String(), want.String())
				}
			}
		})
	}
}

// say logs events with every type of value.
func say(l *raftlog.Log) {
	members := raftpb.ConfState{Voters: []uint64{1, 2, 3}, Learners: []uint64{1 << 62}}
	l.Boot(raftpb.HardState{Term: 4, Vote: 1, Commit: 3}, members, 2, 9, 3)
	m := raftpb.Message{Type: raftpb.MsgAppResp, From: 1<<63 + 5, To: 1 << 62, Term: 7, Index: 9, Reject: true, RejectHint: 4, LogTerm: 3}
	l.HandedOver(m)
	l.SendFailed(m, errors.New(`dial tcp 10.0.0.1:2380: "refused"`))
	l.Replied(5, 1500*time.Microsecond)
	l.Config(members, 7)
	l.Stopped("shutdown")
}
