package paths

import (
	"fmt"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/exchange"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
)

// noDelivery is H3: the entries, or the replies to them, are sent and do not arrive.
func noDelivery() hypothesis {
	return hypothesis{
		id: "H3", step: "delivery", title: "no delivery", rule: causes.NoDelivery,
		steps:    []exchange.Step{exchange.RequestReceived, exchange.ReplyReceived},
		describe: describeNoDelivery, counts: countDeliveries, checks: checkDelivery,
	}
}

func describeNoDelivery(s stop) string {
	switch {
	case len(s.Emptied) > 0:
		return fmt.Sprintf("%s from %s reaches %s without its entries", s.request(), s.sender(), s.peers())
	case s.Step() == exchange.RequestReceived:
		return fmt.Sprintf("%s from %s does not reach %s", s.request(), s.sender(), s.peers())
	}
	return fmt.Sprintf("%s from %s does not reach %s", s.reply(), s.peers(), s.sender())
}

func countDeliveries(s stop) string {
	if s.Step() < exchange.ReplyReceived {
		return fmt.Sprintf("%s received %s of %s %s", s.peers(), s.count(exchange.RequestReceived), s.count(exchange.RequestSent), s.request())
	}
	return fmt.Sprintf("%s received %s %s", s.sender(), s.count(exchange.ReplyReceived), s.reply())
}

func checkDelivery(s stop) []string {
	if len(s.Emptied) > 0 {
		return []string{"Check that the encoder and the decoder keep the entries of " + s.request() + "."}
	}

	// Lost messages do not show who lost them.
	return []string{
		"Log the result of each send. No line means that the program drops the message before its transport.",
		"If sends fail, check the peer's address, and that a broken connection is opened again.",
		"If they succeed, look for a filter by type, a size limit or an ignored error of decoding.",
	}
}
