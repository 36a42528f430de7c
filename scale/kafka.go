package scale

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/apache/beam/sdks/v2/go/pkg/beam"
	"github.com/apache/beam/sdks/v2/go/pkg/beam/register"

	"github.com/raftdiag/raftdiag/fetch"
)

// Kafka is a time range of topics that hold logs.
type Kafka struct {
	Brokers []string // as in fetch.Kafka
	Topics  []string
	By      string // as in fetch.Kafka
	Range   fetch.Range
	// Properties is the path of a client's properties file. Each worker reads it there:
	// engines store and show a job's description, so credentials are not part of it.
	Properties string
}

func init() {
	beam.RegisterType(reflect.TypeFor[fetch.Partition]())
	beam.RegisterType(reflect.TypeFor[fetch.Writer]())
	register.DoFn4x1[context.Context, fetch.Partition, func(fetch.Writer, chunk), func(fetch.Writer), error](&readKafkaFn{})
	register.DoFn5x1[context.Context, fetch.Writer, func(*chunk) bool, func(*fetch.Writer) bool, func(chunk), error](&scanWriterFn{})
	register.Emitter2[fetch.Writer, chunk]()
	register.Emitter1[fetch.Writer]()
	register.Iter1[fetch.Writer]()
}

func (k Kafka) source() (s fetch.Kafka, err error) {
	s = fetch.Kafka{Brokers: k.Brokers, Topics: k.Topics, By: k.By}
	if k.Properties != "" {
		s.Config, err = fetch.ReadProperties(k.Properties)
	}
	return s, err
}

// scan fixes the offsets to read, and adds the transforms that read each partition,
// group the lines by their writer and scan each writer's log.
func (k Kafka) scan(ctx context.Context, s beam.Scope, o Options) (beam.PCollection, error) {
	source, err := k.source()
	if err != nil {
		return beam.PCollection{}, err
	}

	partitions, err := source.Partitions(ctx, k.Range)
	if err != nil {
		return beam.PCollection{}, err
	}
	if len(partitions) == 0 {
		return beam.PCollection{}, fmt.Errorf("no record in %s %s (hint: is --since early enough?)", strings.Join(k.Topics, ", "), k.Range)
	}

	runs, writers := beam.ParDo2(s, &readKafkaFn{k}, beam.Reshuffle(s, beam.CreateList(s, partitions)))
	return beam.ParDo(s, &scanWriterFn{o}, beam.GroupByKey(s, runs), beam.SideInput{Input: writers}), nil
}

// readKafkaFn emits the lines of one partition by their writers, and the writers.
type readKafkaFn struct{ Kafka Kafka }

func (f *readKafkaFn) ProcessElement(ctx context.Context, p fetch.Partition, runs func(fetch.Writer, chunk), writers func(fetch.Writer)) error {
	source, err := f.Kafka.source()
	if err != nil {
		return err
	}
	file := fmt.Sprintf("%s %010d", p.Topic, p.Number) // sorts as the partitions do
	return source.ReadPartition(ctx, f.Kafka.Range, p, func(w fetch.Writer, run io.Reader) error {
		writers(w)
		return send(file, run, func(c chunk) { runs(w, c) })
	})
}

// scanWriterFn puts the lines of one writer in order and scans them.
type scanWriterFn struct{ Options Options }

func (f *scanWriterFn) ProcessElement(ctx context.Context, w fetch.Writer, runs func(*chunk) bool, writers func(*fetch.Writer) bool, emit func(chunk)) error {
	return inTempDir(func(dir string) error {
		log, err := mergeRuns(w, dir)
		if err != nil {
			return err
		}
		return f.Options.scan(ctx, dir, map[string]string{log: logName(w, writers)}, emit)
	}, runs)
}

// mergeRuns makes the log of w from the runs in dir, and returns its path.
func mergeRuns(w fetch.Writer, dir string) (string, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return "", err
	}

	var runs []io.Reader
	for _, e := range entries {
		f, err := os.Open(filepath.Join(dir, e.Name()))
		if err != nil {
			return "", err
		}
		defer f.Close()
		runs = append(runs, f)
	}

	logs := filepath.Join(dir, "logs")
	sink, err := fetch.NewDir(logs)
	if err != nil {
		return "", err
	}
	if err := fetch.MergeRuns(w, runs, sink); err != nil {
		return "", err
	}
	return filepath.Join(logs, fetch.FileNames([]fetch.Writer{w})[0]), sink.Close()
}

// logName returns a name for the log of w that is unique among writers.
func logName(w fetch.Writer, writers func(*fetch.Writer) bool) string {
	var all []fetch.Writer
	for x := (fetch.Writer{}); writers(&x); {
		all = append(all, x)
	}
	slices.SortFunc(all, func(a, b fetch.Writer) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Container, b.Container), cmp.Compare(a.Space, b.Space))
	})
	all = slices.Compact(all)
	return fetch.FileNames(all)[slices.Index(all, w)]
}
