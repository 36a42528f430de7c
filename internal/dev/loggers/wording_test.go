package loggers

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/model"
)

// A statement is a log line of either simulated Raft, before it has a notation.
type statement struct {
	at     time.Time
	node   int
	text   string
	fields []pair
}

// kind identifies the log statement.
func (s statement) kind() string { return strings.TrimSpace(s.text + " " + s.get("type")) }

func (s statement) get(key string) string {
	if i := slices.IndexFunc(s.fields, func(p pair) bool { return p.key == key }); i >= 0 {
		return fmt.Sprint(s.fields[i].value)
	}
	return ""
}

// etcdStatements returns the lines of a run of the reference cluster.
func etcdStatements(events []*model.Event) (list []statement) {
	plain := style{IDs: "%d", Case: "snake", Nesting: "flat", Direction: "text"}
	for _, e := range events {
		text, fields := plain.record(e)
		list = append(list, statement{e.Time.Time(), int(e.Node), text, fields})
	}
	return list
}

// paperStatements returns the lines of a run of the paper's Raft, in the order of their times.
func paperStatements(t *testing.T, run *paperraft.Run) (list []statement) {
	for i, file := range run.Logs() {
		for line := range bytes.Lines(file.Data) {
			s, err := decodeStatement(line)
			if err != nil {
				t.Fatal(err)
			}
			s.node = i + 1
			list = append(list, s)
		}
	}

	slices.SortStableFunc(list, func(a, b statement) int { return a.at.Compare(b.at) })
	return list
}

// decodeStatement reads a line of slog's JSON, and keeps the order of its keys.
func decodeStatement(line []byte) (s statement, err error) {
	d := json.NewDecoder(bytes.NewReader(line))
	for _, err = d.Token(); err == nil && d.More(); {
		var key json.Token
		var value any
		if key, err = d.Token(); err == nil {
			err = d.Decode(&value)
		}

		switch key {
		case "time":
			s.at, err = time.Parse(time.RFC3339Nano, fmt.Sprint(value))
		case "msg":
			s.text = fmt.Sprint(value)
		case "level", "node":
		default:
			s.fields = append(s.fields, pair{fmt.Sprint(key), value})
		}
	}
	return s, err
}

// A wording is one author's way of writing the statements.
type wording struct {
	Notation  string // the name of a logger, or of a kind of debug print
	IsMerged  bool
	Threads   bool     // a thread precedes the writer
	Addresses bool     // a sender knows its peers by their addresses
	Noise     bool     // unrelated lines are in between
	Invented  []string // keys and words that no vocabulary has
	Hidden    string   // a kind of statement all of whose words are invented
}

var prints = []string{"prose", "go struct", "rust struct", "java struct"}

func drawWording(rng *rand.Rand) wording {
	w := wording{Notation: pick(rng, pick(rng, loggerNames...), pick(rng, prints...)), IsMerged: rng.IntN(3) == 0,
		Threads: rng.IntN(2) == 0, Addresses: rng.IntN(4) == 0, Noise: rng.IntN(2) == 0}
	w.Invented = pick(rng, nil, nil, []string{"node"}, []string{"to", "from", "peer"}, []string{"sending", "received"}, []string{"type"})
	return w
}

func (w wording) String() string {
	text, _ := json.Marshal(w)
	return string(text)
}

// invent returns a word that means nothing, and is the same for the same word.
func invent(word string) string {
	const consonants, vowels = "zkwxjq", "aou"
	var b []byte
	for n := crc32.ChecksumIEEE([]byte(word)); len(b) < 6; n /= 18 {
		b = append(b, consonants[n%6], vowels[n/6%3])
	}
	return string(b)
}

// reword applies the inventions and the addresses to a statement, and returns the key of its writer.
func (w *wording) reword(s statement) (_ statement, nodeKey string) {
	isHidden := s.kind() == w.Hidden
	spell := func(word string) string {
		if isHidden || slices.Contains(w.Invented, word) {
			return invent(word)
		}
		return word
	}

	isSent := strings.HasPrefix(s.text, "sending")
	words := strings.Fields(s.text)
	for i := range words {
		words[i] = spell(words[i])
	}
	s.text = strings.Join(words, " ")

	// With addresses, a line has only the far end of its message.
	var fields []pair
	for _, f := range s.fields {
		switch isOwnEnd := f.key == "from" && isSent || f.key == "to" && !isSent; {
		case w.Addresses && isOwnEnd:
			continue
		case w.Addresses && (f.key == "to" || f.key == "peer"):
			f.value = address(f.value)
		case f.key == "type":
			if isHidden {
				f.value = invent(fmt.Sprint(f.value))
			}
		}
		fields = append(fields, pair{spell(f.key), f.value})
	}
	s.fields = fields

	if slices.Contains(w.Invented, "node") {
		return s, invent("node")
	}
	return s, "node"
}

func address(node any) string { return fmt.Sprintf("10.0.0.%v:7000", node) }

// noise has lines that any server logs, with words and keys that Raft uses too.
var noise = []statement{
	{text: "request served", fields: []pair{{"method", "GET"}, {"path", "/kv/a"}, {"status", 200}, {"id", 8812}}},
	{text: "cache refreshed", fields: []pair{{"shard", 7}, {"entries", 120}}},
	{text: "connection accepted", fields: []pair{{"remote", "10.1.9.9:51234"}}},
	{text: "election timer reset"},
	{text: "query finished", fields: []pair{{"term", "apple"}, {"index", "products"}, {"ok", true}}},
}

func (w *wording) render(list []statement, seed uint64) logs {
	rng := rand.New(rand.NewPCG(seed, 1))
	var line bytes.Buffer
	var log logFunc
	if !slices.Contains(prints, w.Notation) {
		log = openLogger(w.Notation, &line)
	}

	files, hasStarted := logs{}, map[int]bool{}
	write := func(s statement, nodeKey string) {
		line.Reset()
		thread := ""
		if w.Threads {
			thread = fmt.Sprint("worker-", 1+rng.IntN(4))
		}

		if log == nil {
			w.print(&line, s, thread)
		} else if fields := append([]pair{{nodeKey, s.node}}, s.fields...); w.Threads {
			log(s.at, s.text, append(fields, pair{"worker", thread}))
		} else {
			log(s.at, s.text, fields)
		}

		name := fmt.Sprintf("node%d.log", s.node)
		if w.IsMerged {
			name = "all.log"
		}
		files[name] = append(files[name], line.Bytes()...)
	}

	for _, plain := range list {
		s, nodeKey := w.reword(plain)
		if w.Addresses && !hasStarted[s.node] {
			hasStarted[s.node] = true
			write(statement{s.at, s.node, "listening", []pair{{"addr", address(s.node)}}}, nodeKey)
		}

		write(s, nodeKey)
		if w.Noise && rng.IntN(4) == 0 {
			other := pick(rng, noise...)
			write(statement{s.at, s.node, other.text, other.fields}, nodeKey)
		}
	}
	return files
}

// print writes a statement as a debug print. The far end of a message is in the sentence, and its other fields follow.
//
//	10:00:00.120 [worker-2] DEBUG node1 sending AppendEntries to 2 term=1 prevLogIndex=4
//	10:00:00.120 [worker-2] DEBUG node1 sending AppendEntries to 2 Args { term: 1, prevLogIndex: 4 }
func (w *wording) print(b *bytes.Buffer, s statement, thread string) {
	b.WriteString(s.at.Format("2006-01-02 15:04:05.000000 "))
	if thread != "" {
		fmt.Fprintf(b, "[%s] ", thread)
	}
	fmt.Fprintf(b, "DEBUG node%d %s", s.node, s.text)

	form := map[string][4]string{"prose": {"", "=", " ", ""}, "go struct": {"&{", ":", " ", "}"},
		"rust struct": {"Args { ", ": ", ", ", " }"}, "java struct": {"Args{", "=", ", ", "}"}}[w.Notation]
	hasBothEnds := s.get("from") != "" && s.get("to") != ""
	isMessage := s.get("from") != "" || s.get("to") != "" || s.get(invent("from")) != "" || s.get(invent("to")) != ""
	if !isMessage {
		form = [4]string{"", "=", " ", ""}
	}

	var rest []string
	for _, f := range s.fields {
		value := fmt.Sprint(f.value)
		if list, isList := f.value.([]any); isList || strings.Contains(value, " ") && list == nil {
			text, _ := json.Marshal(f.value)
			value = string(text)
		}

		if (f.key == "to" || f.key == "from") && !hasBothEnds {
			fmt.Fprintf(b, " %s %s", f.key, value)
		} else {
			rest = append(rest, f.key+form[1]+value)
		}
	}
	fmt.Fprintf(b, " %s%s%s\n", form[0], strings.Join(rest, form[2]), form[3])
}
