package main

import (
	_ "embed"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/raftdiag/raftdiag/internal/dev/workload"
)

// An input is a kind of logs, of any size.
type input struct {
	name  string
	write writer
	query query // with which DuckDB counts its lines by message
}

// A writer writes about o.size bytes of logs into dir, and returns the files and their size.
type writer func(o options, dir string) (files []string, size int64, err error)

// inputs are the benchmarked logs. In the generated ones, most Raft lines have unique numbers.
var inputs = []input{
	{"etcd, a dead peer", recorded("etcd-follower-killed", nil), countByKey("msg")},
	{"etcd, no quorum", recorded("etcd-two-killed", nil), countByKey("msg")},
	{"Consul, a dead peer", recorded("consul-follower-killed", nil), countByKey("@message")},
	{"NATS, a dead peer", recorded("nats-follower-killed", nil), countByText(42)},
	{"a journal, 2 % of it etcd's", recorded("etcd-follower-killed", workload.Recording.InJournal), countByText(33)},
	{"Kafka, 20 % of it KRaft's", func(o options, dir string) ([]string, int64, error) {
		return workload.KafkaServers().Prolong(dir, o.size)
	}, countByText(27)},
	{"generated etcd at info", generated(workload.EtcdInfo), countByKey("msg")},
	{"generated etcd at debug", generated(workload.EtcdDebug), countByKey("msg")},
	{"generated Ready-loop text", generated(workload.ReadyLoop), countByText(29)},
	{"generated events", generated(workload.Events), countByKey("kind")},
	{"generated slog JSON", generated(workload.Slog), countByKey("msg")},
	{"generated calls, one cluster", generatedCalls(1), countCalls},
	{"generated calls, 64 clusters", generatedCalls(64), countCalls},
	{"generated statements, healthy", generatedIncidents(0), countByKey("msg")},
	{"generated statements, 1 incident", generatedIncidents(1), countByKey("msg")},
	{"generated statements, 100 incidents", generatedIncidents(100), countByKey("msg")},
	{"generated statements, 1,000 incidents", generatedIncidents(1000), countByKey("msg")},
	{"generated statements, many groups", generated(workload.Statements), countByKey("msg")},
	{"generated statements, through a mapping", mappedStatements, countByKey("msg")},
}

// recorded prolongs a recording of a real cluster, after an edit if there is one.
func recorded(name string, edit func(workload.Recording) workload.Recording) writer {
	return func(o options, dir string) ([]string, int64, error) {
		r, err := workload.ReadRecording(filepath.Join(o.recordings, name))
		if err != nil {
			return nil, 0, fmt.Errorf("%w (hint: run this at the root of the repository, or give -recordings)", err)
		}
		if edit != nil {
			r = edit(r)
		}
		return r.Prolong(dir, o.size)
	}
}

func generated(form workload.Form) writer {
	return func(o options, dir string) ([]string, int64, error) {
		files, stats, err := generate(o, form, dir)
		return files, stats.Bytes, err
	}
}

// mappingName is that of the format file with which an input is read, if its folder has one.
const mappingName = "mapping.yaml"

//go:embed mapping.yaml
var statementMapping []byte

// mappedStatements writes statements, and a mapping that takes all of them from their own reader.
func mappedStatements(o options, dir string) ([]string, int64, error) {
	files, size, err := generated(workload.Statements)(o, dir)
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, mappingName), statementMapping, 0o600)
	}
	return files, size, err
}

// generatedCalls writes one call trace. Only the last calls of each cluster become events, so more clusters cost more.
func generatedCalls(clusters int) writer {
	return func(o options, dir string) ([]string, int64, error) {
		path := filepath.Join(dir, "trace.log")
		stats, err := workload.WriteCallFile(workload.Config{Seed: 1, Groups: clusters, Size: o.size}, path)
		return []string{path}, stats.Bytes, err
	}
}

// generatedIncidents writes one log of one group. It has fewer than n incidents if the size is too small for them.
func generatedIncidents(n int) writer {
	return func(o options, dir string) ([]string, int64, error) {
		path := filepath.Join(dir, "app.log")
		if err := os.MkdirAll(dir, 0o700); err != nil {
			return nil, 0, err
		}
		f, err := os.Create(path)
		if err != nil {
			return nil, 0, err
		}

		size, err := workload.WriteIncidents(f, min(n, int(o.size/workload.IncidentSize)), o.size)
		return []string{path}, size, errors.Join(err, f.Close())
	}
}

// A query returns SQL for a list of files.
type query func(files string) string

// countByKey counts lines of JSON by the value of a key.
func countByKey(key string) query {
	return func(files string) string {
		return fmt.Sprintf(`select %q, count(*) from read_json(%s, format='newline_delimited', columns={%[1]q: 'VARCHAR'}, ignore_errors=true) group by 1`, key, files)
	}
}

// countCalls counts calls by their operation.
func countCalls(files string) string {
	return fmt.Sprintf(`select call.op, count(*) from read_json(%s, format='newline_delimited', columns={call: 'STRUCT(op VARCHAR)'}, ignore_errors=true) group by 1`, files)
}

// countByText groups text lines by the 24 characters after their timestamp.
func countByText(column int) query {
	return func(files string) string {
		return fmt.Sprintf(`select substr(line, %d, 24), count(*) from read_csv(%s, columns={line: 'VARCHAR'}, delim=chr(1), quote='', escape='', header=false, auto_detect=false) group by 1`, column, files)
	}
}
