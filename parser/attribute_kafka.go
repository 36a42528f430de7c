package parser

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// Much of Kafka's code is the same in a KRaft node, in a broker that uses ZooKeeper and in a
// client. The lines of that code count only if their writer shows KRaft.

// kraftNames are parts of the loggers and contexts that only KRaft has.
var kraftNames = []string{"Raft", ".raft.", ".snapshot.", ".image.", ".metadata.", ".fault.", "apache.kafka.controller.", "QuorumController", "MetadataLoader",
	"BrokerServer", "SharedServer", "BrokerLifecycleManager", "ControllerServer", "ControllerApis", "ControllerRegistration"}

// kraftWords are parts of messages that only KRaft logs.
var kraftWords = []string{"__cluster_metadata", "KRaft controller", "listenerType=CONTROLLER"}

// findKafkaMode classifies a record that matched a Kafka rule.
func (p *reader) findKafkaMode(rec *envelope.Record) item.KafkaMode {
	logger, context := rec.Logger, rec.Get("kafka")
	if len(logger) == 0 {
		logger = p.rec.Logger // of the line in which the record was found
	}

	switch {
	case containsOneOf(context, kraftNames...) || containsOneOf(logger, kraftNames...) || containsOneOf(rec.Msg, kraftWords...):
		return item.WithKRaft
	case containsOneOf(context, "KafkaServer"), containsOneOf(logger, "kafka.server.KafkaServer"), containsOneOf(rec.Msg, "ZK controller"):
		return item.WithZooKeeper
	case !containsOneOf(logger, "kafka.") || containsOneOf(context, "ToController"):
		return item.LikelyKRaft
	}
	return item.AnyKafka
}

// checkKafkaMode reclassifies a Kafka line as unrelated unless its writer is known to run KRaft. It also discards the
// guesses for a broker that uses ZooKeeper, whose wording resembles Raft's.
func (r *resolver) checkKafkaMode(it *item.Item) {
	e := &it.Event
	mode := r.kafka[e.Writer]
	if it.Kafka > mode {
		mode, r.kafka[e.Writer] = it.Kafka, it.Kafka
	}

	isOfKafka := it.Dialect == dialect.KRaft
	isFatal := e.Symptom != nil && e.Symptom.Sign == model.Died // a server may exit before any line shows KRaft
	isUnconfirmed := isOfKafka && mode == item.AnyKafka && !isFatal
	isFromZooKeeperBroker := mode == item.WithZooKeeper && (isOfKafka || !isExact(it.Dialect))
	if isUnconfirmed || it.Kafka == item.WithZooKeeper || isFromZooKeeperBroker {
		*it = item.Item{Line: it.Line, Row: -1, Envelope: it.Envelope, Event: model.Event{Time: e.Time, Writer: e.Writer}}
		it.SetOtherLine(e.Time, it.Envelope)
	}
}
