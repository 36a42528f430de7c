package lab_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
)

// A numbering is where a program starts counting: the last index of its empty log, and its term before the first election.
type numbering struct{ index, term int64 }

// Promise 33: a term or an index in a report or a listing is the one in its line, wherever the program starts counting. So if all lines
// of a run have their numbers moved, each statement that stays has its numbers moved as far.
func TestValuesAsLogged(t *testing.T) {
	compared := 0
	forSeeds(t, "bug", seedRange{quick: 4, full: 24, nightly: 400}.list(), func(t *testing.T, seed uint64) {
		bug := pickOne(rand.New(rand.NewPCG(seed, 33)), paperraft.Bugs())
		run := ordinary.DrawLateBug(bug, seed)
		if seed%2 == 0 { // the first entry may be the stuck one
			run.Config.BugFrom = 0
		}

		truth, logs := run.Run()
		if truth.PrintsFromZero {
			logs = numbering{index: 1}.apply(logs)
		}

		usual := listNumbers(t, logs)
		for _, from := range []numbering{{-1, 0}, {-1, -1}, {1, 1}} {
			t.Run(fmt.Sprint(from), func(t *testing.T) { compared += compareNumbers(t, usual, listNumbers(t, from.apply(logs)), from) })
		}
	})
	if compared == 0 {
		t.Error("no number was compared")
	}
}

var (
	indexKeys = []stage.Key{stage.Index, stage.LastIndex, stage.PrevLogIndex, stage.LastLogIndex, stage.LastIncludedIndex, stage.Commit,
		stage.Match, stage.Next}
	termKeys = []stage.Key{stage.Term, stage.PrevLogTerm, stage.LastLogTerm, stage.LastIncludedTerm, stage.EntryTerm}
)

// apply returns a copy of logs that count from 0, as a program with the numbering prints them.
func (n numbering) apply(logs simapp.Logs) (moved simapp.Logs) {
	for _, log := range logs {
		changed := simapp.Log{Node: log.Node}
		for _, l := range log.Lines {
			l = new(*l)
			l.Fields = maps.Clone(l.Fields)
			for key, value := range l.Fields {
				if number, isNumber := value.(int64); isNumber && slices.Contains(indexKeys, key) {
					l.Fields[key] = number + n.index
				} else if isNumber && slices.Contains(termKeys, key) {
					l.Fields[key] = number + n.term
				}
			}
			changed.Lines = append(changed.Lines, l)
		}
		moved = append(moved, changed)
	}
	return moved
}

// A statedNumber is a term or an index of a report, in a field or in a sentence.
type statedNumber struct {
	value  int64
	isTerm bool
	text   string
}

var (
	anyNumber     = regexp.MustCompile(`((?i:nodes?|leader) \d+)|-?\d[\d.,]*`) // apart from that of a node
	numberInWords = regexp.MustCompile(`(?i)\b(term|entry|entries|index|leaderCommit|acknowledged write|up to|ends? at|stuck at|stays at|` +
		`matched at|is still|reached|rose to|should become|should reach|should commit|be at (?:least|most)|prev_index|last_index|hint|` +
		`commit|applied|append|append at|ack|proposes|client of)[ =](-?\d+)\b`)
	indexFields = []string{"index", "last_index", "commit", "applied", "match", "next", "last"}

	// Two reports may differ in more than their numbers. These fields tell whether two objects are about the same.
	identifyingFields = []string{"node", "leader", "line", "start", "rule"}
)

// listNumbers returns the terms and indexes of all outputs on some logs. Each has a key from its place, its wording and its line, if any.
func listNumbers(t *testing.T, logs simapp.Logs) map[string]statedNumber {
	numbers := map[string]statedNumber{}
	var walk func(path, name string, value any)
	walk = func(path, name string, value any) {
		switch value := value.(type) {
		case map[string]any:
			if _, isQuote := value["source"]; isQuote {
				delete(value, "text")
			}
			for _, key := range []string{"commit", "term"} {
				if value[key+"_unknown"] == true {
					delete(value, key)
				}
			}
			for _, key := range identifyingFields {
				if id, isSet := value[key]; isSet {
					path += fmt.Sprint(" ", id)
				}
			}
			minusOne, _ := value["minus_one"].([]any)
			for _, key := range minusOne {
				value[key.(string)] = -1.0
			}
			for key, inner := range value {
				walk(path+"."+key, key, inner)
			}
		case []any:
			for k, inner := range value {
				walk(fmt.Sprint(path, "[", k, "/", len(value), "]"), name, inner)
			}
		case float64:
			isNone := value == 0 && strings.HasSuffix(path, ".writes.commit") // that field cannot be null
			if !isNone && (name == "term" || slices.Contains(indexFields, name)) {
				numbers[path] = statedNumber{int64(value), name == "term", fmt.Sprint(value)}
			}
		case string:
			for k, m := range numberInWords.FindAllStringSubmatchIndex(value, -1) {
				number, _ := strconv.ParseInt(value[m[4]:m[5]], 10, 64)
				isTerm := strings.EqualFold(value[m[2]:m[3]], "term") || strings.HasPrefix(value, "term should")
				numbers[fmt.Sprint(path, k, anyNumber.ReplaceAllString(value, "$1#"))] = statedNumber{number, isTerm, value}
			}
		}
	}
	walk("", "", listOutputs(t, logs))
	return numbers
}

// compareNumbers checks the numbers that both reports have, and returns their count.
func compareNumbers(t *testing.T, usual, moved map[string]statedNumber, from numbering) (count int) {
	for key, got := range moved {
		was, isInBoth := usual[key]
		if !isInBoth {
			continue
		}

		count++
		want := was.value + from.index
		if got.isTerm {
			want = was.value + from.term
		}
		if got.value != want {
			t.Errorf("%s: %d should be %d\n%s\n%s", key, got.value, want, got.text, was.text)
		}
	}
	return count
}

// newScriptFromZero is newScript for a program whose empty log ends at index -1.
func newScriptFromZero() *script {
	s := &script{followers: []int{2, 3}, last: -1, commit: -1}
	s.start()
	s.elect(1)
	return s
}

func TestEmptyLogDoesNotEndAtZero(t *testing.T) {
	s := newScriptFromZero().serve(4)
	s.log(2, "starting node", "term=1 last_index=-1 voters=[1,2,3]")
	expectOnScreen(t, s, true, "it had acknowledged entry 3, and its log is empty")
}

func TestLastIndexIsNotBelowApplied(t *testing.T) {
	s := newScript().serve(4)
	s.log(2, "applied", "index=9")
	if last := analyze(t, "applied", s.files()).Groups[0].Nodes[1].Last; last != nil {
		t.Errorf("got the last index %d", *last)
	}
}

func TestFirstUnappliedEntryIsNamed(t *testing.T) {
	s := newScript().serve(4)
	s.omitted = []string{"applied", "proposal done"}
	expectOnScreen(t, s.serve(20), true, "committed entry 5 and did not apply it")
}

func TestWarningIsNotQuotedForItsTime(t *testing.T) {
	s := newScript().serve(4)
	s.serveBeside(20, func() {
		s.deliver(1, 3, "type=AppendEntries term=1 prev_log_index=4 prev_log_term=1 entries=1 commit=4")
		s.print(2, "WARN the cache is cold")
	})
	expectOnScreen(t, s, false, "the cache is cold")
}
