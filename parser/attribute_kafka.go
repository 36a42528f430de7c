package parser

import (
	"bytes"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// Much of Kafka's code is the same in a KRaft node, in a broker that uses ZooKeeper and in a
// client. The lines of that code count only if their writer shows KRaft.

// kraftNames are parts of the loggers and contexts that only KRaft has.
var kraftNames = []string{"Raft", ".raft.", ".snapshot.", ".image.", ".metadata.", ".fault.", "apache.kafka.controller.", "QuorumController", "MetadataLoader",
	"BrokerServer", "SharedServer", "BrokerLifecycleManager", "ControllerServer", "ControllerApis", "ControllerRegistration"}

// kraftWords are the same in messages.
var kraftWords = []string{"__cluster_metadata", "KRaft controller", "listenerType=CONTROLLER"}

// findKafkaMode tells the mode of a record that a rule of Kafka has read.
func (p *reader) findKafkaMode(rec *envelope.Record) item.KafkaMode {
	logger, context := rec.Logger, rec.Get("kafka")
	if len(logger) == 0 {
		logger = p.rec.Logger // of the line in which the record was found
	}
	holds := func(text []byte, words ...string) bool {
		return slices.ContainsFunc(words, func(w string) bool { return bytes.Contains(text, ascii.Bytes(w)) })
	}
	switch {
	case holds(context, kraftNames...) || holds(logger, kraftNames...) || holds(rec.Msg, kraftWords...):
		return item.WithKRaft
	case holds(context, "KafkaServer") || holds(logger, "kafka.server.KafkaServer") || holds(rec.Msg, "ZK controller"):
		return item.WithZooKeeper
	case !holds(logger, "kafka.") || holds(context, "ToController"):
		return item.LikelyKRaft
	}
	return item.AnyKafka
}

// checkKafkaMode turns a line of Kafka into one about other matters, unless its writer shows KRaft.
// It does the same with all lines of a broker that uses ZooKeeper, since their words resemble those of Raft.
func (r *resolver) checkKafkaMode(it *item.Item) {
	e := &it.Event
	mode := r.kafka[e.Writer]
	if it.Kafka > mode {
		mode, r.kafka[e.Writer] = it.Kafka, it.Kafka
	}
	isOfKafka := it.Dialect == dialect.KRaft
	isGuess := it.Dialect == dialect.None || it.Dialect == dialect.Freeform
	isFatal := e.Symptom != nil && e.Symptom.Sign == raftdiag.Died // a server may exit before any line shows KRaft
	if isOfKafka && mode == item.AnyKafka && !isFatal || it.Kafka == item.WithZooKeeper || mode == item.WithZooKeeper && (isOfKafka || isGuess) {
		*it = item.Item{Line: it.Line, Row: -1, Envelope: it.Envelope, Event: raftdiag.Event{Time: e.Time, Writer: e.Writer}}
		it.SetOtherLine(e.Time, it.Envelope)
	}
}
