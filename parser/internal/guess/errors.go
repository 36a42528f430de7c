package guess

import (
	"bytes"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// ReadError reads an error that matches no rule, from any program or component: a fatal error, a storage error, or any error
// about Raft.
func (p *Reader) ReadError(rec *envelope.Record, it *item.Item) bool {
	err := rec.Get("error")
	errClass := scan.Trouble(rec.Msg)
	if t := scan.Trouble(err); t != model.NoTrouble && t != model.UnclearTrouble {
		errClass = t
	}

	var sign model.Sign
	switch {
	case rec.Level >= model.Fatal:
		sign = model.Died
	case errClass == model.DiskFull || errClass == model.DiskBroken,
		errClass == model.Corrupted && isRaftStorage(rec.Logger, rec.Msg, err):
		sign = model.StorageBroken
	case scan.IsExhausted(errClass),
		errClass != model.Cancelled && scan.BeginsWord(consensusWords, rec.Logger, rec.Msg, err) && !IsAboutLease(rec):
		sign = model.UnknownError
	default:
		return false
	}

	p.setSymptom(it, rec, &model.Symptom{Sign: sign, Trouble: errClass, Level: rec.Level}, WithError(rec))
	isRaftExit := sign == model.Died && (rec.IsRaftServer() || rec.IsOfRaft)
	if isRaftExit || scan.IsStorageError(errClass) && isRaftStorage(rec.Logger, rec.Msg, err) {
		it.Dialect, it.Event.Symptom.What = dialect.OtherRaft, item.LastLine // counts even without other Raft lines
	}
	return true
}

// ReadAnyError reads an error whatever it is about. Beside a mapping, no guess turns it into a failed send or write.
func (p *Reader) ReadAnyError(rec *envelope.Record, it *item.Item) {
	text := WithError(rec)
	p.setSymptom(it, rec, &model.Symptom{Sign: model.UnknownError, Trouble: scan.Trouble(text), Level: rec.Level}, text)
}

// WithError returns the message followed by the record's error field, if any.
func WithError(r *envelope.Record) []byte {
	for _, key := range [...]string{"error", "err"} {
		if err := r.Get(key); len(err) > 0 && !bytes.Contains(r.Msg, err) {
			return slices.Concat(r.Msg, []byte(": "), err)
		}
	}
	return r.Msg
}

// isRaftStorage reports whether the texts name Raft and a file of its storage.
func isRaftStorage(texts ...[]byte) bool {
	return scan.BeginsWord([]string{"raft"}, texts...) &&
		scan.BeginsWord([]string{"wal", "segment", "snapshot", "storage", "bolt", "log store"}, texts...)
}

// consensusWords are the lower-case keywords of errors that may keep a node from committing.
var consensusWords = []string{"raft", "leadership", "not the leader", "quorum", "consensus", "election"}

// Wanted selects the items that AddFailures may add.
type Wanted struct {
	OwnFailure   bool // failures of an application that embeds a Raft library
	Hint         bool
	OnlyRaftHint bool // only hints that mention Raft, since the caller would drop the others
}

// An unknownLine is a record that matches no rule, with the classes of its keywords.
type unknownLine struct {
	*envelope.Record
	classes wordClass

	// Set by classify.
	text       []byte // the beginning of the message, and the errors in its fields
	errClass   model.Trouble
	isHarmless bool // it reports a cancellation, or is about a Kubernetes lease
}

// classify finds the line's error, and reports whether it can matter to Raft. It runs lazily, because the level and the
// keywords rule out most lines.
func (l *unknownLine) classify() bool {
	if l.text == nil {
		l.text = bytes.Join([][]byte{l.head(), l.Get("error"), l.Get("err")}, []byte(" "))
		l.errClass = scan.Trouble(l.text)
		if l.errClass == model.AddressUnknown && isAboutLeaderZero(l.text) {
			l.errClass, l.classes = model.UnclearTrouble, l.classes&^peerWord|requestWord // a request failed, not a link
		}
		l.isHarmless = l.errClass == model.Cancelled || IsAboutLease(l.Record)
	}
	return !l.isHarmless
}

// isAboutLeaderZero reports whether text mentions the leader and the node ID 0. Raft libraries use that ID for "no leader",
// so it has no address in a correct program either.
func isAboutLeaderZero(text []byte) bool {
	words := strings.FieldsFunc(strings.ToLower(string(text)), func(r rune) bool { return strings.ContainsRune(` ,:="()`, r) })
	i := slices.Index(words, "0")
	return i > 0 && slices.Contains([]string{"leader", "peer", "node", "id"}, words[i-1]) && slices.Contains(words, "leader")
}

// head is as much of the message as is searched for an error.
func (l *unknownLine) head() []byte { return l.Msg[:min(len(l.Msg), 2*maxFailureBytes)] }

// AddFailures appends to Extra the failures in a record that matches no rule.
func (p *Reader) AddFailures(rec *envelope.Record, w Wanted) {
	reaches := func(level model.Level) bool { return rec.Level == model.UnknownLevel || rec.Level >= level }
	mayBeApplication := !rec.IsKnownSystem() || rec.Envelope == envelope.Capnslog
	w.OwnFailure = w.OwnFailure && reaches(model.Warn) && mayBeApplication
	w.Hint = w.Hint && reaches(model.Info)
	if !w.OwnFailure && !w.Hint {
		return
	}

	l := unknownLine{Record: rec, classes: classesIn(rec.Msg)}
	if w.OwnFailure && bytes.Contains(l.head(), []byte(" address ")) {
		p.addMissingAddress(&l)
	}
	if w.OwnFailure && l.classes&(raftWord|trafficWord) != 0 && l.classes&benignWord == 0 {
		if l.classes&failureWord != 0 {
			p.addPeerFailure(&l)
		}
		if y := l.findOwnFailure(); y != nil {
			p.addSymptom(rec, item.OwnFailure, y, rec.Msg)
		}
	}

	if w.Hint && l.mayBeHint() {
		y := l.findHint()
		// A line that produces no hint can be skipped by the line filter.
		if role := l.hintRole(y); role != item.Hint || !w.OnlyRaftHint {
			p.addSymptom(rec, role, y, WithError(rec))
		}
	}
}

func (p *Reader) addSymptom(rec *envelope.Record, role item.Role, y *model.Symptom, text []byte) {
	it := item.Item{Row: -1, Role: role, Guess: rec.Guess, Zone: rec.Zone}
	p.setSymptom(&it, rec, y, text)
	p.Extra = append(p.Extra, it)
}

func (p *Reader) setSymptom(it *item.Item, rec *envelope.Record, y *model.Symptom, text []byte) {
	it.Event = model.Event{Kind: model.SymptomSeen, Set: model.HasSymptom, Time: rec.Time, Writer: rec.Writer, Symptom: y}
	it.Dialect, it.Envelope = dialect.None, rec.Envelope
	p.SetText(&it.Event, text)
}

// findOwnFailure returns the symptom of a failed send, proposal or write, or nil. An application
// reports these in its own words, and its Raft library often prints nothing meanwhile. The symptom
// names no cause; it keeps the log from passing for healthy.
func (l *unknownLine) findOwnFailure() *model.Symptom {
	if !l.classify() {
		return nil
	}

	// Without a level, "timeout" may be the name of a setting.
	warnsOfError := l.Level == model.Warn && l.errClass != model.UnclearTrouble
	failed := l.classes&failureWord != 0 || l.Level >= model.Error || warnsOfError
	ofRaft := l.classes&raftWord != 0
	y := model.Symptom{Sign: model.UnknownError, Trouble: l.errClass, Level: l.Level}

	switch {
	case ofRaft && (l.errClass == model.DiskFull || l.errClass == model.DiskBroken):
		y.Sign = model.StorageBroken
	case failed && (ofRaft || isTransport[l.errClass]):
		if l.classes&peerWord != 0 {
			y.What = model.OwnSend
		} else if l.classes&requestWord != 0 {
			y.What = model.OwnRequest
		}
	case ofRaft && l.classes&slowWord != 0:
		y.Sign, y.Trouble = model.RequestSlow, model.NoTrouble
	default:
		return nil
	}
	return new(y)
}

// mayBeHint reports whether the line describes a failure. Below warning level, that requires a keyword.
func (l *unknownLine) mayBeHint() bool {
	thrown := l.Level == model.UnknownLevel && bytes.Contains(l.head(), []byte("Exception"))
	hasWord := l.classes&(failureWord|slowWord) != 0 && l.classes&benignWord == 0
	isFailure, isStackFrame := l.Level >= model.Warn || thrown || hasWord, ascii.HasPrefix(l.Msg, "at ")
	return isFailure && !isStackFrame && l.classify()
}

// findHint returns the symptom of a failure that a Raft server reports in unknown words. A hint
// proves nothing; it suggests causes by the class of its error.
func (l *unknownLine) findHint() *model.Symptom {
	text := l.text
	y := &model.Symptom{Sign: model.UnknownError, Trouble: l.errClass, Level: l.Level, What: model.Hint}
	switch {
	case l.Level < model.Fatal && scan.BeginsWord(clientWords, text): // not an error between members
		y.Trouble = model.UnclearTrouble
	case y.Trouble == model.Corrupted && isRaftStorage(l.Logger, text):
		y.Sign = model.StorageBroken
	case scan.IsStorageError(y.Trouble):
	case scan.BeginsWord(skewWords, text) && !scan.BeginsWord([]string{"resolved"}, text):
		y.Sign = model.ClockSkew
	case l.Level >= model.Fatal:
		y.Sign = model.Died
	case scan.IsExhausted(y.Trouble):
		y.Sign = model.Overload
	case scan.BeginsWord([]string{"snapshot"}, text) &&
		scan.BeginsWord([]string{"send", "receiv", "retriev", "install", "chunk", "transfer", "replicat", "generat"}, l.Logger, text):
		y.Sign = model.SnapshotSendFailed
	case scan.BeginsWord([]string{"timed out enqueuing"}, text):
		y.Sign = model.LoopSlow
	case y.Trouble == model.TimedOut && !errclass.IsAboutNetwork(ascii.String(text)):
		y.Sign = model.RequestFailed
	case y.Trouble != model.UnclearTrouble:
	case scan.BeginsWord([]string{"offline", "unreachable", "no healthy connection"}, text):
		y.Sign = model.ContactLost
	case scan.BeginsWord([]string{"drop"}, text) && scan.BeginsWord([]string{"buffer", "queue"}, text):
		y.Trouble = model.BufferFull
	case l.classes&failureWord != 0 && scan.BeginsWord(sentWords, text) && scan.BeginsWord([]string{"send", "connect", "dial"}, text):
		y.Sign = model.LinkDown
	case l.classes&slowWord != 0 || scan.BeginsWord([]string{"took too long"}, text):
		y.Sign = model.RequestSlow
	}
	return y
}

// hintRole ranks a hint by how closely it relates to Raft.
func (l *unknownLine) hintRole(y *model.Symptom) item.Role {
	isSevere := l.Level >= model.Error || l.Level == model.Warn && l.classes&failureWord != 0
	switch {
	case isSevere && isRaftModule(l.Record):
		return item.ModuleHint
	case l.classes&raftWord != 0, y.Sign == model.Overload, scan.IsStorageError(y.Trouble),
		scan.BeginsWord([]string{"raft", "vote", "join"}, l.Logger, l.text):
		return item.RaftHint
	}
	return item.Hint
}

// isRaftModule reports whether the part of a server that runs Raft wrote a record: the library, its
// transport or its log.
func isRaftModule(r *envelope.Record) bool {
	name := bytes.ToLower(r.Logger)
	isRaftLogger := ascii.HasSuffix(name, "raft") || ascii.HasPrefix(name, "raft") || bytes.Contains(name, []byte("raft."))
	if r.IsOfRaft || isRaftLogger || string(name) == "wal" {
		return true
	}
	isJetStream := r.Envelope == envelope.NATS && ascii.HasPrefix(r.Msg, "JetStream cluster ")
	return isJetStream || ascii.HasAnyPrefix(r.Msg, "Node <", "Replicator ")
}

// Lower-case word prefixes for lines about clients and other services, peer traffic, and clock skew.
var (
	clientWords = []string{"cid:", "mid:", "lid:", "check ", "health check", "http: ", "dns", "acl", "metric",
		"telemetry", "plugin", "secret", "client connection", "client endpoint"}
	sentWords = []string{"raft", "peer", "heartbeat", "vote", "append", "follower", "leader"}
	skewWords = []string{"clock skew", "time skew", "clock drift", "clock offset",
		"clock unsynchronized", "clock considered unsynchronized", "cannot initialize clock"}
)

// isTransport marks the error classes of a request or message that got no response.
var isTransport = [256]bool{model.TimedOut: true, model.Refused: true, model.NoRoute: true,
	model.NameUnknown: true, model.AddressUnknown: true, model.BufferFull: true, model.Unavailable: true,
	model.TLSExpired: true, model.TLSAuthority: true, model.TLSHost: true}
