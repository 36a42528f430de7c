package envelope_test

import (
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/draws"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
)

func TestMain(m *testing.M) {
	for _, f := range parser.Formats() {
		envelope.FormatSamples = append(envelope.FormatSamples, f.Samples...)
	}
	draws.Main(m)
}
