package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/workload"
)

// BenchmarkAnalyze measures analyze end to end. make profile uses it to generate the PGO profile.
func BenchmarkAnalyze(b *testing.B) {
	forms := []workload.Form{workload.Events, workload.ReadyLoop, workload.UnknownPrefix, workload.EtcdInfo, workload.EtcdDebug,
		workload.Consul, workload.NATS, workload.Slog, workload.Statements}
	analyze := func(form workload.Form, flags ...string) func(*testing.B) {
		return func(b *testing.B) {
			dir := b.TempDir()
			args := append([]string{"analyze", "--quiet", "-o", "json=" + filepath.Join(dir, "report.json")}, flags...)
			files, stats, err := workload.WriteFiles(workload.Config{Seed: 1, Form: form, Groups: 64, Size: 64 << 20}, dir)
			if err != nil {
				b.Fatal(err)
			}
			args = append(args, files...)
			b.SetBytes(stats.Bytes)
			b.ReportAllocs()
			for b.Loop() {
				if code := run(b.Context(), args, strings.NewReader(""), io.Discard, os.Stderr); code < 0 || code > 3 {
					b.Fatalf("exit code %d", code)
				}
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/float64(stats.Lines), "ns/line")
		}
	}

	for _, form := range forms {
		b.Run(strings.ReplaceAll(form.String(), " ", "-"), analyze(form))
	}
	b.Run("mapped", analyze(workload.Statements, "--format-file=../../internal/dev/bench/mapping.yaml"))

	b.Run("calls", func(b *testing.B) {
		trace := filepath.Join(b.TempDir(), "trace.log")
		stats, err := workload.WriteCallFile(workload.Config{Seed: 1, Groups: 3, Size: 64 << 20}, trace)
		if err != nil {
			b.Fatal(err)
		}

		b.SetBytes(stats.Bytes)
		b.ReportAllocs()
		for b.Loop() {
			if code := run(b.Context(), []string{"analyze", "--quiet", trace}, strings.NewReader(""), io.Discard, os.Stderr); code != 0 {
				b.Fatalf("exit code %d", code)
			}
		}
	})
}

// BenchmarkAnalyzeRecorded is the same for logs whose lines repeat.
func BenchmarkAnalyzeRecorded(b *testing.B) {
	etcd, err := workload.ReadRecording("../../fixtures/real/etcd-two-killed")
	if err != nil {
		b.Fatal(err)
	}
	for name, r := range map[string]workload.Recording{"etcd": etcd, "journal": etcd.InJournal(), "Kafka": workload.KafkaServers()} {
		b.Run(name, func(b *testing.B) {
			files, size, err := r.Prolong(b.TempDir(), 128<<20)
			if err != nil {
				b.Fatal(err)
			}
			b.SetBytes(size)
			for b.Loop() {
				if code := run(b.Context(), append([]string{"analyze", "--quiet"}, files...), strings.NewReader(""), io.Discard, os.Stderr); code < 0 || code > 3 {
					b.Fatalf("exit code %d", code)
				}
			}
		})
	}
}

// BenchmarkAnalyzeIncidents is the same for one log with the statements of all nodes.
func BenchmarkAnalyzeIncidents(b *testing.B) {
	for _, n := range []int{0, 1, 500} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			path, log := filepath.Join(b.TempDir(), "app.log"), workload.Incidents(n, 64<<20)
			if err := os.WriteFile(path, log, 0o600); err != nil {
				b.Fatal(err)
			}

			b.SetBytes(int64(len(log)))
			for b.Loop() {
				if code := run(b.Context(), []string{"analyze", "-q", "-o", "json", path}, strings.NewReader(""), io.Discard, os.Stderr); code > 1 {
					b.Fatalf("exit code %d", code)
				}
			}
		})
	}
}
