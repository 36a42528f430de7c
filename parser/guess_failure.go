package parser

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// An application on a Raft library reports failed sends, proposals and writes in its own
// words, and the library often prints nothing meanwhile. Such a line names no cause here.
// It keeps the log from passing for healthy.

// A wordClass says what a word tells about a line.
type wordClass uint8

const (
	failureWord wordClass = 1 << iota
	slowWord
	raftWord    // a part of Raft: any failure of it counts
	trafficWord // any program has these: only errors of isTransport count
	requestWord // what a client waits for
	peerWord    // what goes to another node
	benignWord
)

// wordClasses has the words in lower case.
var wordClasses = func() map[string]wordClass {
	classes := map[string]wordClass{}
	for class, words := range map[wordClass]string{
		failureWord: "fail fails failed failing failure error cannot can't couldn't unable timed dropped dropping refused rejected unreachable unavailable offline exceeded stuck stalled skew",
		slowWord:    "slow",
		raftWord: "raft consensus quorum propose syncpropose proposing proposal proposals commit committing committed apply applying append appending entries replicate replicating replication " +
			"leader follower heartbeat snapshot wal peer peers persist fsync",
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

// isTransport has the errors of a request or message that got no answer.
var isTransport = [256]bool{raftdiag.TimedOut: true, raftdiag.Refused: true, raftdiag.NoRoute: true, raftdiag.NameUnknown: true, raftdiag.AddressUnknown: true,
	raftdiag.BufferFull: true, raftdiag.Unavailable: true, raftdiag.TLSExpired: true, raftdiag.TLSAuthority: true, raftdiag.TLSHost: true}

// maxFailureBytes is how much of a message is searched for these words.
const maxFailureBytes = 256

// classesIn returns the classes of the words of a text. Keys (failed=0), parts of paths and
// words that are denied or counted as none ("no error", "0 failed") have no class.
func classesIn(text []byte) (classes wordClass) {
	var room [maxFailureBytes]byte
	s := room[:copy(room[:], text)]
	var before []byte
	for i := 0; i < len(s); i++ {
		from := i
		for ; i < len(s) && (ascii.IsLetter(s[i]) || ascii.IsDigit(s[i]) || s[i] == '\'' || s[i] == '/' || s[i] == '_'); i++ {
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

// addFailure adds an item for the newest record, which no rule knows, if it reports a failure
// on the way of a write.
func (p *reader) addFailure() {
	rec := &p.rec
	if rec.Level != raftdiag.UnknownLevel && rec.Level < raftdiag.Warn || rec.IsKnownSystem() && rec.Envelope != envelope.Capnslog {
		return
	}
	classes := classesIn(rec.Msg)
	if classes&(raftWord|trafficWord) == 0 || classes&benignWord != 0 {
		return
	}
	if classes&failureWord != 0 {
		p.addPeerFailure()
	}
	err := bytes.Join([][]byte{rec.Msg[:min(len(rec.Msg), 2*maxFailureBytes)], rec.Get("error"), rec.Get("err")}, []byte(" "))
	trouble := scan.Trouble(err)
	// Without a level, "timeout" may be the name of a setting.
	failed := classes&failureWord != 0 || rec.Level >= raftdiag.Error || rec.Level == raftdiag.Warn && trouble != raftdiag.UnclearTrouble
	ofRaft := classes&raftWord != 0
	var sign raftdiag.Sign
	switch {
	case trouble == raftdiag.Cancelled || isAboutLease(rec):
		return
	case ofRaft && (trouble == raftdiag.DiskFull || trouble == raftdiag.DiskBroken):
		sign = raftdiag.StorageBroken
	case failed && (ofRaft || isTransport[trouble]):
		sign = raftdiag.UnknownError
	case ofRaft && classes&slowWord != 0:
		sign, trouble = raftdiag.RequestSlow, raftdiag.NoTrouble
	default:
		return
	}
	it := item.Item{Row: -1, Role: item.OwnFailure, Dialect: dialect.None, Envelope: rec.Envelope, Guess: rec.Guess, Zone: rec.Zone}
	it.Event = raftdiag.Event{Kind: raftdiag.SymptomSeen, Set: raftdiag.HasSymptom, Time: rec.Time, Writer: rec.Writer,
		Symptom: &raftdiag.Symptom{Sign: sign, Trouble: trouble, Level: rec.Level}}
	switch {
	case sign != raftdiag.UnknownError:
	case classes&peerWord != 0:
		it.Event.Symptom.What = raftdiag.OwnSend
	case classes&requestWord != 0:
		it.Event.Symptom.What = raftdiag.OwnRequest
	}
	p.SetText(&it.Event, rec.Msg)
	p.Extra = append(p.Extra, it)
}

// acceptsFailures reports whether w is an application on a Raft library. The failures of
// servers such as etcd, k3s or Vault have rules, and their other warnings are not about Raft.
func (r *resolver) acceptsFailures(w *writer) bool {
	if !w.all.symptoms || r.freeform.isRaftLog() {
		return false
	}
	system := r.src.system()
	if system == raftdiag.Etcd { // also the answer for a program that logs as etcd does
		return r.src.formats[dialect.EtcdServer] == [envelope.Count]int64{}
	}
	return system == raftdiag.UnknownSystem || system == raftdiag.Fabric || system.IsLibrary()
}
