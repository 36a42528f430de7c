package fetch

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

// Kafka is an Apache Kafka cluster, or another with its protocol. No consumer group
// is used, so nothing on the cluster changes.
type Kafka struct {
	Brokers []string // HOST:PORT, in addition to those of Config
	Topics  []string
	By      string // the field of a collector's JSON that names the writer, or "key" for the record's key

	// Config holds the client's properties by their names in Kafka's own clients:
	// bootstrap.servers, security.protocol, sasl.jaas.config and others.
	Config map[string]string
}

// idleTimeout is how long to wait for records while a partition is unfinished.
const idleTimeout = time.Minute

// A Partition is the records of one partition that may be in a time range.
type Partition struct {
	Topic  string
	Number int32
	Next   int64 // the offset to read
	End    int64 // the offset after the last record
}

func (p *Partition) done() bool { return p.Next >= p.End }

// Fetch reads all partitions from the start of the range to their current end. A writer's lines may be spread over
// partitions; they are merged by time.
func (k Kafka) Fetch(ctx context.Context, r Range, to Sink) error {
	parts, err := k.Partitions(ctx, r)
	if err != nil || len(parts) == 0 {
		return err
	}

	dir := ""
	if d, ok := to.(*Dir); ok {
		dir = d.Unfinished() // has room for the logs
	}

	by := k.nodeField()
	return k.consume(ctx, r, parts, by, dir, func(s *spool) error {
		if err := by.check(); err != nil {
			return err
		}
		return s.drain(to)
	})
}

func (k Kafka) nodeField() *nodeField {
	if k.By == "key" {
		return &nodeField{}
	}
	return &nodeField{name: k.By}
}

// Partitions returns those that may have records in the range, in order. With ReadPartition
// and MergeRuns, it divides the work of Fetch among machines.
func (k Kafka) Partitions(ctx context.Context, r Range) (parts []Partition, err error) {
	err = k.withOptions(func(options []kgo.Opt) error {
		parts, err = k.partitions(ctx, r, options)
		return err
	})
	return parts, err
}

// ReadPartition calls each with the lines that each writer has in p, as a run for MergeRuns.
func (k Kafka) ReadPartition(ctx context.Context, r Range, p Partition, each func(w Writer, run io.Reader) error) error {
	return k.consume(ctx, r, []Partition{p}, k.nodeField(), "", func(s *spool) error {
		return s.eachWriter(func(w Writer, runs []io.Reader) error { return each(w, runs[0]) })
	})
}

// withOptions calls do with the options of a client, and takes secrets out of its error.
func (k Kafka) withOptions(do func([]kgo.Opt) error) error {
	config, err := readKafkaConfig(k.Config)
	if err != nil {
		return err
	}

	brokers := append(slices.Clone(k.Brokers), config.brokers...)
	if len(brokers) == 0 {
		return errors.New("no broker specified")
	}

	options := []kgo.Opt{kgo.SeedBrokers(brokers...), kgo.ClientID("raftdiag-fetch"),
		kgo.RequestRetries(attempts), kgo.RetryTimeout(time.Minute)}
	return config.secret.hide(do(append(options, config.options...)))
}

// consume reads parts into a spool within dir, and calls then with it.
func (k Kafka) consume(ctx context.Context, r Range, parts []Partition, by *nodeField, dir string, then func(*spool) error) error {
	starts := map[string]map[int32]kgo.Offset{}
	for _, p := range parts {
		if starts[p.Topic] == nil {
			starts[p.Topic] = map[int32]kgo.Offset{}
		}
		starts[p.Topic][p.Number] = kgo.NewOffset().At(p.Next)
	}

	wait, err := newSpool(dir)
	if err != nil {
		return err
	}
	defer wait.remove()

	err = k.withOptions(func(options []kgo.Opt) error {
		cl, err := kgo.NewClient(append(options,
			kgo.ConsumePartitions(starts),
			kgo.ConsumeResetOffset(kgo.NoResetOffset()), // records that are deleted meanwhile are an error
			kgo.FetchIsolationLevel(kgo.ReadCommitted()),
			kgo.KeepControlRecords(), // the last record before the end may be one
			kgo.FetchMaxWait(500*time.Millisecond),
		)...)
		if err != nil {
			return fmt.Errorf("connect to Kafka: %w", err)
		}
		defer cl.Close()
		return k.read(ctx, cl, parts, r, by, wait)
	})

	if err != nil {
		return err
	}
	return then(wait)
}

// partitions returns those that may have records in the range. Each must be read to its end, because producers set the
// timestamps, which therefore need not increase.
func (k Kafka) partitions(ctx context.Context, r Range, options []kgo.Opt) ([]Partition, error) {
	cl, err := kgo.NewClient(options...)
	if err != nil {
		return nil, fmt.Errorf("connect to Kafka: %w", err)
	}
	defer cl.Close()

	ctx, cancel := context.WithTimeout(ctx, 2*time.Minute)
	defer cancel()

	if err := cl.Ping(ctx); errors.Is(err, io.EOF) {
		return nil, errors.New("connect to Kafka: the broker closed the connection (hint: check security.protocol, the user and the password)")
	} else if err != nil {
		return nil, fmt.Errorf("connect to Kafka: %w", err)
	}

	admin := kadm.NewClient(cl)
	list := func(f func() (kadm.ListedOffsets, error)) (kadm.ListedOffsets, error) {
		found, err := f()
		if err == nil {
			err = found.Error()
		}
		if err != nil {
			return nil, fmt.Errorf("list the offsets of %s: %w", strings.Join(k.Topics, ", "), err)
		}
		return found, nil
	}

	ends, err := list(func() (kadm.ListedOffsets, error) { return admin.ListCommittedOffsets(ctx, k.Topics...) })
	if err != nil {
		return nil, err
	}

	begins, err := list(func() (kadm.ListedOffsets, error) {
		return admin.ListOffsetsAfterMilli(ctx, r.Since.UnixMilli(), k.Topics...)
	})
	if err != nil {
		return nil, err
	}

	var parts []Partition
	ends.Each(func(end kadm.ListedOffset) {
		begin, _ := begins.Lookup(end.Topic, end.Partition)
		if begin.Offset < end.Offset {
			parts = append(parts, Partition{Topic: end.Topic, Number: end.Partition, Next: begin.Offset, End: end.Offset})
		}
	})

	slices.SortFunc(parts, func(a, b Partition) int {
		if c := strings.Compare(a.Topic, b.Topic); c != 0 {
			return c
		}
		return int(a.Number - b.Number)
	})
	return parts, nil
}

// read polls until all partitions are at their end.
func (k Kafka) read(ctx context.Context, cl *kgo.Client, parts []Partition, r Range, by *nodeField, to *spool) error {
	type place struct {
		topic  string
		number int32
	}

	at := map[place]int{} // in parts
	for i, p := range parts {
		at[place{p.Topic, p.Number}] = i
	}

	heard := time.Now()
	for left := len(parts); left > 0; {
		poll, cancel := context.WithTimeout(ctx, 5*time.Second)
		fetches := cl.PollFetches(poll)
		cancel()
		if ctx.Err() != nil {
			return ctx.Err()
		}

		for _, e := range fetches.Errors() {
			if !errors.Is(e.Err, context.DeadlineExceeded) {
				return fmt.Errorf("read partition %d of %s: %w", e.Partition, e.Topic, e.Err)
			}
		}

		for _, rec := range fetches.Records() {
			n, ok := at[place{rec.Topic, rec.Partition}]
			if !ok || rec.Offset < parts[n].Next {
				continue
			}
			p := &parts[n]
			hasLine := !rec.Attrs.IsControl() && len(rec.Value) > 0
			if hasLine && rec.Offset < p.End && r.Holds(rec.Timestamp) {
				if err := to.add(n, k.record(rec, by)); err != nil {
					return fmt.Errorf("store the lines of %s: %w", p.Topic, err)
				}
			}
			p.Next, heard = rec.Offset+1, time.Now()
		}

		left = 0
		for _, p := range parts {
			if p.done() {
				cl.PauseFetchPartitions(map[string][]int32{p.Topic: {p.Number}})
				continue
			}
			left++
			if time.Since(heard) > idleTimeout {
				return fmt.Errorf("read partition %d of %s: no data received for %s, at offset %d of %d", p.Number, p.Topic, idleTimeout, p.Next, p.End)
			}
		}
	}
	return nil
}

func (k Kafka) record(rec *kgo.Record, by *nodeField) record {
	text := string(rec.Value)
	if !utf8.ValidString(text) {
		text = strings.ToValidUTF8(text, "\uFFFD")
	}

	l, offset, ok := readDocument(text, by)
	if !ok {
		l = Line{Text: strings.TrimRight(text, "\r\n")}
	}
	if k.By == "key" {
		l.Writer = Writer{Name: string(rec.Key)}
	}
	if l.Writer.Name == "" {
		l.Writer = Writer{Name: fmt.Sprintf("%s-%d", rec.Topic, rec.Partition)}
	}
	if l.Time.IsZero() {
		l.Time = rec.Timestamp
	}
	return record{rec.Timestamp.UnixNano(), offset, l}
}
