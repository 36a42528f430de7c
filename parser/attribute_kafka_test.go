package parser

import (
	"context"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// A line of code that all Kafka processes share counts only if the log shows KRaft, before or after it.
func TestKafkaModes(t *testing.T) {
	const (
		shared    = "[2026-03-02 08:00:01,100] ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)\n"
		exception = "org.apache.kafka.common.KafkaException: Socket server failed to bind to 0.0.0.0:9092: Address already in use.\n"
		zooKeeper = "[2026-03-02 08:00:02,100] INFO [KafkaServer id=1] shutting down (kafka.server.KafkaServer)\n"
		kraft     = "[2026-03-02 08:00:02,100] INFO [BrokerServer id=1] shutting down (kafka.server.BrokerServer)\n"
		client    = "[2026-03-02 08:00:01,100] INFO Kafka version: 4.0.0 (org.apache.kafka.common.utils.AppInfoParser)\n"
	)
	for _, c := range []struct {
		name, log string
		events    int
	}{
		{"KRaft", shared + kraft, 2},
		{"ZooKeeper", shared + exception + zooKeeper, 0},
		{"an exception without either", shared + exception, 2},
		{"a client", client, 0},
		{"one of each", "a-1  | " + shared + "a-1  | " + zooKeeper + "b-1  | " + kraft, 1},
	} {
		got := 0
		res, err := Read(context.Background(), []string{write(t, "server.log", []byte(c.log))}, Options{Open: func(string, int) func(*model.Event) {
			return func(e *model.Event) {
				if e.Symptom.Sign != model.OtherLine {
					got++
				}
			}
		}})
		if err == nil {
			res.Close()
		} else if c.events > 0 {
			t.Fatal(err)
		}
		if got != c.events {
			t.Errorf("%s: %d events, want %d", c.name, got, c.events)
		}
	}
}
