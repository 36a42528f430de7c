package fetch_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/fetch"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
)

// startKafka starts franz-go's test server with the topic logs.
func startKafka(t *testing.T, partitions int32, options ...kfake.Opt) []string {
	t.Helper()
	c, err := kfake.NewCluster(append([]kfake.Opt{kfake.NumBrokers(2), kfake.SeedTopics(partitions, "logs")}, options...)...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	return c.ListenAddrs()
}

func produce(t *testing.T, brokers []string, records ...*kgo.Record) {
	t.Helper()
	cl, err := kgo.NewClient(kgo.SeedBrokers(brokers...), kgo.DefaultProduceTopic("logs"), kgo.RecordPartitioner(kgo.ManualPartitioner()), kgo.ProducerBatchMaxBytes(4<<10))
	if err != nil {
		t.Fatal(err)
	}
	defer cl.Close()
	if err := cl.ProduceSync(t.Context(), records...).FirstErr(); err != nil {
		t.Fatal(err)
	}
}

// Every line of the range arrives once. Each node's order is restored, although its lines were partitioned round-robin and
// one node's were late.
func TestKafkaPartitions(t *testing.T) {
	brokers := startKafka(t, 3)
	want := map[string][]string{}
	records := []*kgo.Record{{Value: []byte(`{"host":"m0","message":"before","@timestamp":"2026-12-01T09:59:59Z"}`), Timestamp: begin.Add(-time.Second), Partition: 1}}
	var late []*kgo.Record
	const n = 12000
	for i := range n {
		at := begin.Add(time.Duration(i/7) * time.Millisecond) // so that many share a timestamp
		host := fmt.Sprintf("m%d", i%2)
		text := fmt.Sprintf("%s line %d", at.Format(time.RFC3339Nano), i)
		partition := int32(i % 3)
		to := &records
		if host == "m1" {
			to = &late
		}
		*to = append(*to, &kgo.Record{Value: fmt.Appendf(nil, `{"host":%q,"message":%q,"@timestamp":%q,"log":{"offset":%d}}`, host, text, at.Format(time.RFC3339Nano), i*80), Timestamp: at, Partition: partition})
		want[host] = append(want[host], text)
	}
	end := begin.Add(n * time.Millisecond)
	records = append(records, &kgo.Record{Value: []byte("after"), Timestamp: end, Partition: 2})
	late = append(late, &kgo.Record{Value: []byte("long after"), Timestamp: end.Add(2 * time.Hour), Partition: 2})
	produce(t, brokers, append(records, late...)...)

	var got lines
	if err := (fetch.Kafka{Brokers: brokers, Topics: []string{"logs"}}).Fetch(t.Context(), fetch.Range{Since: begin, Until: end}, &got); err != nil {
		t.Fatal(err)
	}
	for host := range want {
		sameLines(t, host, got.of(host), want[host])
	}
	if len(got.all) != n {
		t.Errorf("%d lines, want %d", len(got.all), n)
	}
}

// Lines without a collector's document belong to the partition, or to the key.
func TestKafkaPlainLines(t *testing.T) {
	brokers := startKafka(t, 2)
	produce(t, brokers,
		&kgo.Record{Key: []byte("m1"), Value: []byte("raft: L\n"), Timestamp: begin, Partition: 1},
		&kgo.Record{Key: []byte("m2"), Value: []byte(`{"level":"info","ts":"2026-12-01T10:00:00Z","msg":"L"}`), Timestamp: begin.Add(time.Second), Partition: 1})
	for by, want := range map[string]string{"": "[logs-1 logs-1]", "key": "[m1 m2]"} {
		var got lines
		if err := (fetch.Kafka{Brokers: brokers, Topics: []string{"logs"}, By: by}).Fetch(t.Context(), fetch.Range{Since: begin, Until: begin.Add(time.Minute)}, &got); err != nil {
			t.Fatal(err)
		}
		var writers []string
		for _, l := range got.all {
			writers = append(writers, l.Writer.Name)
		}
		if fmt.Sprint(writers) != want {
			t.Errorf("by %q: writers %v, want %s", by, writers, want)
		}
	}
}

// A standard Kafka properties file works for authentication. A rejected login does not reveal the password.
func TestKafkaLogin(t *testing.T) {
	for _, mechanism := range []string{"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"} {
		t.Run(mechanism, func(t *testing.T) {
			t.Parallel()
			brokers := startKafka(t, 1, kfake.EnableSASL(), kfake.Superuser(mechanism, "reader", `quite"secret`))
			for _, x := range []struct{ password, refused string }{{`quite\"secret`, ""}, {"another-secret", "hint: check security.protocol, the user and the password"}} {
				file := filepath.Join(t.TempDir(), "client.properties")
				text := "bootstrap.servers=" + strings.Join(brokers, ",") + "\nsecurity.protocol=SASL_PLAINTEXT\nsasl.mechanism=" + mechanism +
					"\nsasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \\\n  username=\"reader\" password=\"" + strings.ReplaceAll(x.password, `\`, `\\`) + "\";\n"
				if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
					t.Fatal(err)
				}
				config, err := fetch.ReadProperties(file)
				if err != nil {
					t.Fatal(err)
				}
				err = fetch.Kafka{Topics: []string{"logs"}, Config: config}.Fetch(t.Context(), fetch.Range{Since: begin, Until: begin.Add(time.Minute)}, &lines{})
				switch {
				case x.refused == "" && err != nil:
					t.Errorf("error %v", err)
				case x.refused != "" && (err == nil || !strings.Contains(err.Error(), x.refused) || strings.Contains(err.Error(), "secret")):
					t.Errorf("error %v, want one about %s without the password", err, x.refused)
				}
			}
		})
	}
}

func TestKafkaNoTopic(t *testing.T) {
	err := fetch.Kafka{Brokers: startKafka(t, 1), Topics: []string{"lgos"}}.Fetch(t.Context(), fetch.Range{Since: begin, Until: begin.Add(time.Minute)}, &lines{})
	if err == nil || !strings.Contains(err.Error(), "lgos") {
		t.Errorf("error %v", err)
	}
}

// A record from a host whose clock is ahead does not end the fetch, whether it is before the range or in it.
func TestKafkaRecordFromTheFuture(t *testing.T) {
	brokers := startKafka(t, 2)
	var records []*kgo.Record
	for i := range 20 {
		for partition, place := range []int{0, 10} {
			if i == place {
				records = append(records, &kgo.Record{Value: []byte("ahead"), Timestamp: begin.Add(3 * time.Hour), Partition: int32(partition)})
			}
			records = append(records, &kgo.Record{Value: fmt.Append(nil, i), Timestamp: begin.Add(time.Duration(i) * time.Second), Partition: int32(partition)})
		}
	}
	produce(t, brokers, records...)
	var got lines
	if err := (fetch.Kafka{Brokers: brokers, Topics: []string{"logs"}}).Fetch(t.Context(), fetch.Range{Since: begin, Until: begin.Add(time.Minute)}, &got); err != nil {
		t.Fatal(err)
	}
	if a, b := got.of("logs-0"), got.of("logs-1"); len(a) != 20 || len(b) != 20 {
		t.Errorf("got %v and %v, want 20 lines of each partition", a, b)
	}
}

// A field that no document has would put all nodes of a partition into one file.
func TestKafkaUnknownNodeField(t *testing.T) {
	brokers := startKafka(t, 1)
	produce(t, brokers, &kgo.Record{Value: []byte(`{"@timestamp":"2026-12-01T10:00:00Z","message":"L","host":"m1"}`), Timestamp: begin})
	var got lines
	source := fetch.Kafka{Brokers: brokers, Topics: []string{"logs"}, By: "member"}
	err := source.Fetch(t.Context(), fetch.Range{Since: begin, Until: begin.Add(time.Minute)}, &got)
	if !errors.Is(err, fetch.ErrNoNodeField) || len(got.all) > 0 {
		t.Errorf("%d lines, error %v", len(got.all), err)
	}
}
