package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/errclass"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// No list of rules knows every line of every version. A failure that a Raft server reports in
// unknown words becomes a hint: it proves nothing, and suggests causes by the class of its error.

// serverMarks are texts by which a log is taken for that of a Raft server.
var serverMarks = template.NewIndex([]string{
	"raft:", "raft.", "raft_", "raft-", "raft]", "raft ", "Raft", "RAFT", "dqlite", "Dqlite", "io.atomix", "ra_server", "ratis.", "@group-", "[Follower]", "[Leader]",
	"etcdserver", "rafthttp", "etcdmain", "[etcd]", "consul: ", "consul[", "nomad: ", "nomad[", "agent.server", "JetStream", "] STREAM: ", "/jetstream/", "consensus_manager",
	"[region_id=", "region_id: ", "pd_client", "PD cluster", "tso.go:", "] cluster - ", "groups.go:", "oracle.go:", "heartbeat round", "/internal/database",
	"QuorumController", "NodeToController", "ControllerRegistration", "io.zeebe", "as voter",
	"catalog manager", "hybrid_clock.cc", "tablet_bootstrap.cc", "master_main.cc", "tablet_server_main.cc", "] CONN: ",
})

// notMarks are words that end like a mark.
var notMarks = []string{"craft", "draft ", "draft_", "draft-", "draft:", "graft"}

// isServerText reports whether a text is from the log of a Raft server.
func (p *reader) isServerText(text []byte) bool {
	for _, word := range notMarks {
		if bytes.Contains(text, []byte(word)) {
			text = bytes.ReplaceAll(text, []byte(word), nil)
		}
	}
	p.found = serverMarks.Find(text, p.found[:0])
	return len(p.found) > 0
}

// addHint adds an item for the newest record, which no rule knows, if it reports a failure.
// Below the level of warnings, that takes a word for the failure.
func (p *reader) addHint() {
	rec := &p.rec
	if rec.level != raftdiag.UnknownLevel && rec.level < raftdiag.Info {
		return
	}
	text := rec.msg[:min(len(rec.msg), 2*maxFailureBytes)]
	classes := classesIn(text)
	thrown := rec.level == raftdiag.UnknownLevel && bytes.Contains(text, []byte("Exception"))
	if rec.level < raftdiag.Warn && !thrown && (classes&(failureWord|slowWord) == 0 || classes&benignWord != 0) || isAboutLease(rec) || ascii.HasPrefix(text, "at ") {
		return
	}
	text = bytes.Join([][]byte{text, rec.get("error"), rec.get("err")}, []byte(" "))
	y := &raftdiag.Symptom{Sign: raftdiag.UnknownError, Trouble: troubleOf(text), Level: rec.level, What: raftdiag.Hint}
	switch {
	case y.Trouble == raftdiag.Cancelled:
		return
	case rec.level < raftdiag.Fatal && beginsWord(clientWords, text): // its error is not one between the nodes
		y.Trouble = raftdiag.UnclearTrouble
	case y.Trouble == raftdiag.Corrupted && isRaftStorage(rec.logger, text):
		y.Sign = raftdiag.StorageBroken
	case onDisk(y.Trouble):
	case beginsWord(skewWords, text) && !beginsWord([]string{"resolved"}, text):
		y.Sign = raftdiag.ClockSkew
	case rec.level >= raftdiag.Fatal:
		y.Sign = raftdiag.Died
	case isExhausted(y.Trouble):
		y.Sign = raftdiag.Overload
	case beginsWord([]string{"snapshot"}, text) && beginsWord([]string{"send", "receiv", "retriev", "install", "chunk", "transfer", "replicat", "generat"}, rec.logger, text):
		y.Sign = raftdiag.SnapshotSendFailed
	case beginsWord([]string{"timed out enqueuing"}, text):
		y.Sign = raftdiag.LoopSlow
	case y.Trouble == raftdiag.TimedOut && !errclass.IsAboutNetwork(stringOf(text)):
		y.Sign = raftdiag.RequestFailed
	case y.Trouble != raftdiag.UnclearTrouble:
	case beginsWord([]string{"offline", "unreachable", "no healthy connection"}, text):
		y.Sign = raftdiag.ContactLost
	case beginsWord([]string{"drop"}, text) && beginsWord([]string{"buffer", "queue"}, text):
		y.Trouble = raftdiag.BufferFull
	case classes&failureWord != 0 && beginsWord(sentWords, text) && beginsWord([]string{"send", "connect", "dial"}, text):
		y.Sign = raftdiag.LinkDown
	case classes&slowWord != 0 || beginsWord([]string{"took too long"}, text):
		y.Sign = raftdiag.RequestSlow
	}
	it := item{row: -1, role: hint, dialect: anyDialect, env: rec.env, guess: rec.guess, zone: rec.zone}
	switch {
	case (rec.level >= raftdiag.Error || rec.level == raftdiag.Warn && classes&failureWord != 0) && rec.isRaftModule():
		it.role = moduleHint
	case classes&raftWord != 0 || y.Sign == raftdiag.Overload || onDisk(y.Trouble) || beginsWord([]string{"raft", "vote", "join"}, rec.logger, text):
		it.role = raftHint
	case p.hasRuleLines: // acceptsHint would drop it, and without its text the filter can skip such lines
		return
	}
	it.ev = raftdiag.Event{Kind: raftdiag.SymptomSeen, Set: raftdiag.HasSymptom, Time: rec.time, Writer: rec.writer, Symptom: y}
	p.say(&it.ev, rec.withError())
	p.extra = append(p.extra, it)
}

// isRaftModule reports whether the part of a server that runs Raft wrote a record: the library, its
// transport or its log.
func (r *record) isRaftModule() bool {
	name := bytes.ToLower(r.logger)
	return ascii.HasSuffix(name, "raft") || ascii.HasPrefix(name, "raft") || string(name) == "wal" || bytes.Contains(name, []byte("raft.")) || r.ofRaft ||
		ascii.HasPrefix(r.msg, "Node <") || ascii.HasPrefix(r.msg, "Replicator ") || r.env == natsLog && ascii.HasPrefix(r.msg, "JetStream cluster ")
}

// Beginnings of words, in lower case: of lines about clients and other services, of what passes
// between nodes, and of clocks.
var (
	clientWords = []string{"cid:", "mid:", "lid:", "check ", "health check", "http: ", "dns", "acl", "metric",
		"telemetry", "plugin", "secret", "client connection", "client endpoint"}
	sentWords = []string{"raft", "peer", "heartbeat", "vote", "append", "follower", "leader"}
	skewWords = []string{"clock skew", "time skew", "clock drift", "clock offset",
		"clock unsynchronized", "clock considered unsynchronized", "cannot initialize clock"}
)

// acceptsHint reports whether a hint of the current source is passed on. Beside lines that
// rules know, it must speak of Raft and suggest a cause, or be of the Raft module; logs that show messages need none.
func (r *resolver) acceptsHint(it *item) bool {
	y := it.ev.Symptom
	if r.freeform.isRaftLog() {
		return false
	}
	if r.freeform.exact == 0 && r.src.events == 0 {
		return r.src.ofServer || it.env == crdbLog || y.Sign == raftdiag.Died && len(r.src.markers) > 0
	}
	return it.role != hint && r.src.formats[readyloop] == [numEnvelopes]int64{} && r.src.formats[ownEvents] == [numEnvelopes]int64{} &&
		(it.role == moduleHint || y.Sign != raftdiag.UnknownError || y.Trouble != raftdiag.UnclearTrouble && y.Trouble != raftdiag.NoTrouble)
}
