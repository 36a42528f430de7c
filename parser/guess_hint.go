package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/errclass"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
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
	if rec.Level != raftdiag.UnknownLevel && rec.Level < raftdiag.Info {
		return
	}
	text := rec.Msg[:min(len(rec.Msg), 2*maxFailureBytes)]
	classes := classesIn(text)
	thrown := rec.Level == raftdiag.UnknownLevel && bytes.Contains(text, []byte("Exception"))
	if rec.Level < raftdiag.Warn && !thrown && (classes&(failureWord|slowWord) == 0 || classes&benignWord != 0) || isAboutLease(rec) || ascii.HasPrefix(text, "at ") {
		return
	}
	text = bytes.Join([][]byte{text, rec.Get("error"), rec.Get("err")}, []byte(" "))
	y := &raftdiag.Symptom{Sign: raftdiag.UnknownError, Trouble: scan.Trouble(text), Level: rec.Level, What: raftdiag.Hint}
	switch {
	case y.Trouble == raftdiag.Cancelled:
		return
	case rec.Level < raftdiag.Fatal && scan.BeginsWord(clientWords, text): // its error is not one between the nodes
		y.Trouble = raftdiag.UnclearTrouble
	case y.Trouble == raftdiag.Corrupted && isRaftStorage(rec.Logger, text):
		y.Sign = raftdiag.StorageBroken
	case scan.IsOfDisk(y.Trouble):
	case scan.BeginsWord(skewWords, text) && !scan.BeginsWord([]string{"resolved"}, text):
		y.Sign = raftdiag.ClockSkew
	case rec.Level >= raftdiag.Fatal:
		y.Sign = raftdiag.Died
	case scan.IsExhausted(y.Trouble):
		y.Sign = raftdiag.Overload
	case scan.BeginsWord([]string{"snapshot"}, text) && scan.BeginsWord([]string{"send", "receiv", "retriev", "install", "chunk", "transfer", "replicat", "generat"}, rec.Logger, text):
		y.Sign = raftdiag.SnapshotSendFailed
	case scan.BeginsWord([]string{"timed out enqueuing"}, text):
		y.Sign = raftdiag.LoopSlow
	case y.Trouble == raftdiag.TimedOut && !errclass.IsAboutNetwork(ascii.String(text)):
		y.Sign = raftdiag.RequestFailed
	case y.Trouble != raftdiag.UnclearTrouble:
	case scan.BeginsWord([]string{"offline", "unreachable", "no healthy connection"}, text):
		y.Sign = raftdiag.ContactLost
	case scan.BeginsWord([]string{"drop"}, text) && scan.BeginsWord([]string{"buffer", "queue"}, text):
		y.Trouble = raftdiag.BufferFull
	case classes&failureWord != 0 && scan.BeginsWord(sentWords, text) && scan.BeginsWord([]string{"send", "connect", "dial"}, text):
		y.Sign = raftdiag.LinkDown
	case classes&slowWord != 0 || scan.BeginsWord([]string{"took too long"}, text):
		y.Sign = raftdiag.RequestSlow
	}
	it := item.Item{Row: -1, Role: item.Hint, Dialect: dialect.None, Envelope: rec.Envelope, Guess: rec.Guess, Zone: rec.Zone}
	switch {
	case (rec.Level >= raftdiag.Error || rec.Level == raftdiag.Warn && classes&failureWord != 0) && isRaftModule(rec):
		it.Role = item.ModuleHint
	case classes&raftWord != 0 || y.Sign == raftdiag.Overload || scan.IsOfDisk(y.Trouble) || scan.BeginsWord([]string{"raft", "vote", "join"}, rec.Logger, text):
		it.Role = item.RaftHint
	case p.hasRuleLines: // acceptsHint would drop it, and without its text the filter can skip such lines
		return
	}
	it.Event = raftdiag.Event{Kind: raftdiag.SymptomSeen, Set: raftdiag.HasSymptom, Time: rec.Time, Writer: rec.Writer, Symptom: y}
	p.SetText(&it.Event, withError(rec))
	p.Extra = append(p.Extra, it)
}

// isRaftModule reports whether the part of a server that runs Raft wrote a record: the library, its
// transport or its log.
func isRaftModule(r *envelope.Record) bool {
	name := bytes.ToLower(r.Logger)
	return ascii.HasSuffix(name, "raft") || ascii.HasPrefix(name, "raft") || string(name) == "wal" || bytes.Contains(name, []byte("raft.")) || r.IsOfRaft ||
		ascii.HasPrefix(r.Msg, "Node <") || ascii.HasPrefix(r.Msg, "Replicator ") || r.Envelope == envelope.NATS && ascii.HasPrefix(r.Msg, "JetStream cluster ")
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
func (r *resolver) acceptsHint(it *item.Item) bool {
	y := it.Event.Symptom
	if r.freeform.isRaftLog() {
		return false
	}
	if r.freeform.exact == 0 && r.src.events == 0 {
		return r.src.ofServer || it.Envelope == envelope.CockroachDB || y.Sign == raftdiag.Died && len(r.src.markers) > 0
	}
	return it.Role != item.Hint && r.src.formats[dialect.ReadyLoop] == [envelope.Count]int64{} && r.src.formats[dialect.Events] == [envelope.Count]int64{} &&
		(it.Role == item.ModuleHint || y.Sign != raftdiag.UnknownError || y.Trouble != raftdiag.UnclearTrouble && y.Trouble != raftdiag.NoTrouble)
}
