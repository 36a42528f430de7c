package guess

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// A wordClass is a bit set of keyword categories.
type wordClass uint8

const (
	failureWord wordClass = 1 << iota
	slowWord
	raftWord    // a Raft concept: any failure counts
	trafficWord // common in all programs: only transport errors count
	requestWord // a client request
	peerWord    // traffic to another node
	benignWord
)

// wordClasses has the words in lower case.
var wordClasses = func() map[string]wordClass {
	classes := map[string]wordClass{}
	for class, words := range map[wordClass]string{
		failureWord: `fail fails failed failing failure error cannot can't couldn't unable timed dropped dropping refused rejected
			unreachable unavailable offline exceeded stuck stalled skew`,
		slowWord: "slow",
		raftWord: `raft consensus quorum propose syncpropose proposing proposal proposals commit committing committed apply
			applying append appending entries replicate replicating replication leader follower heartbeat snapshot wal peer peers
			persist fsync`,
		trafficWord: "request requests write writes put set command operation send sending message messages rpc transport node member replica",
		requestWord: "request requests write writes put set command operation propose syncpropose proposing proposal proposals commit",
		peerWord:    "send sending message messages peer peers follower replica transport tcp",
		benignWord:  "recovered succeeded successfully metrics telemetry tracing",
	} {
		for _, w := range strings.Fields(words) {
			classes[w] |= class
		}
	}
	return classes
}()

// maxFailureBytes is how much of a message is searched for these words.
const maxFailureBytes = 256

var inKeyword = ascii.NewSet(ascii.Alnum + "'/_")

// classesIn returns the classes of the words in text. It ignores keys (failed=0), path components, and negated failures ("no
// error", "0 failed").
func classesIn(text []byte) (classes wordClass) {
	var room [maxFailureBytes]byte
	s := room[:copy(room[:], text)]
	var before []byte
	for i := 0; i < len(s); i++ {
		from := i
		for ; i < len(s) && inKeyword[s[i]]; i++ {
			s[i] |= 0x20
		}

		if i == from {
			continue
		}

		word, rest := s[from:i], s[i:]
		class := wordClasses[string(word)]
		switch string(before) {
		case "no", "0", "without":
			class &^= failureWord | slowWord
			if string(word) == "leader" || string(word) == "quorum" {
				class |= failureWord
			}
		case "could", "did":
			if string(word) == "not" {
				class = failureWord
			}
		case "by": // connection reset by peer
			class &^= raftWord
		}

		if string(word) == "failure" && namesSetting(rest) {
			class = 0
		}
		if !ascii.HasPrefix(rest, "=") && !ascii.HasPrefix(rest, ": 0") && !ascii.HasPrefix(rest, ": <nil>") {
			classes |= class
		}
		before = word
	}
	return classes
}

// namesSetting reports whether the text after the word "failure" makes it the name of a setting or a component.
func namesSetting(rest []byte) bool {
	word, _, _ := bytes.Cut(bytes.TrimLeft(rest, " -"), []byte(" "))
	switch strings.ToLower(strings.TrimRight(string(word), "s:,")) {
	case "domain", "detector", "tolerance", "policy", "zone":
		return true
	}
	return false
}

// NamesFailure reports whether a message has a word for a failure and none for a recovery.
func NamesFailure(msg []byte) bool { return classesIn(msg)&(failureWord|benignWord) == failureWord }

// IsUneventful reports whether a message names neither a failure nor a change of the cluster.
func IsUneventful(msg []byte) bool {
	return classesIn(msg)&(failureWord|slowWord) == 0 && !scan.BeginsWord(stateWords, msg)
}

// stateWords are word prefixes that suggest a change of cluster state, even without a failure.
var stateWords = []string{"leader", "elect", "candidate", "vot", "quorum", "peer", "follower", "heartbeat", "replica", "snapshot"}
