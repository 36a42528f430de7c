package vocabulary

import (
	"cmp"
	"hash/crc32"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// A Phrase is the meaning of a text or of a short value: "sending message", append_entries_reply_sent, MsgApp, out.
type Phrase struct {
	TypeName
	Classes Class
	Way     Class      // Sends or Receives, whichever comes first; 0 for neither
	Outcome Class      // Accepts or Rejects, if the name of a response states it
	Role    model.Role // the one that a change leads to
	Wording uint32     // a hash of the words, without the type

	IsNamedRequest, IsNamedResponse bool // by the word next to the type
	FollowsDecision                 bool // as in "grants vote"
	IsLoose                         bool // the type is an ordinary word on its own, as in "vote for 2"
}

// Says reports whether the phrase has a word of one of the classes.
func (f Phrase) Says(c Class) bool { return f.Classes&c != 0 }

// SaysOnly reports whether the phrase has no word outside the given classes.
func (f Phrase) SaysOnly(c Class) bool { return f.Classes&^(c|Filler) == 0 && f.Naming == 0 }

// maxPhraseBytes limits the part of a text that is read. What a line reports is at its start.
const maxPhraseBytes = 256

// Parse returns the meaning of a text.
func Parse(text []byte) (f Phrase) {
	previous := ""
	for words := Split(text[:min(len(text), maxPhraseBytes)]); len(words) > 0; {
		if name, n := typeAt(words); n > 0 {
			words = f.addType(name, words[n:], previous)
			continue
		}

		word := words[0]
		words = words[1:]
		f.addWord(word, previous, words)
		previous = word
	}
	return f
}

// addType takes the most specific name of a type, and returns the words after it.
func (f *Phrase) addType(name TypeName, rest []string, previous string) []string {
	var outcome Class
	if len(rest) > 1 && Words[rest[1]] == Response { // AppendEntriesFailureResponse is a rejection, and no error of the transport
		outcome = map[string]Class{"success": Accepts, "failure": Rejects}[rest[0]]
	}
	if outcome != 0 {
		rest = rest[1:]
	}
	if name.Naming <= f.Naming {
		return rest
	}

	suffix := slices.DeleteFunc(slices.Clone(rest[:min(len(rest), 2)]), func(w string) bool { return w == "rpc" || w == "msg" })
	next := Class(0)
	if len(suffix) > 0 {
		next = Words[suffix[0]]
	}

	f.TypeName, f.Outcome = name, outcome
	f.IsNamedResponse = next == Response || name.Type.IsResponse()
	f.IsNamedRequest = next&Request != 0
	f.FollowsDecision = Words[previous]&Decides != 0
	f.IsLoose = name.Naming == Generic && !f.IsNamedResponse && !f.IsNamedRequest && Words[previous]&Request == 0
	return rest
}

func (f *Phrase) addWord(word, previous string, rest []string) {
	class := cmp.Or(Words[word], Unlisted)
	next := ""
	if len(rest) > 0 {
		next = rest[0]
	}

	switch {
	case previous == "timed": // "out" is no direction here
		class = TimesOut
	case word == "timeout" && (previous == "election" || previous == "heartbeat"), word == "election" && next == "timeout": // a timer
		class = Unlisted
	case class&Receives != 0 && next == "down": // "stepping down"
		class, f.Role = Becomes, model.Follower
	case (word == "->" || word == "to") && roles[previous] != model.UnknownRole && roles[next] != model.UnknownRole && len(rest) == 1:
		class = Becomes
	case word == "not" && Words[next]&Accepts != 0:
		class = Rejects
	case word == "no" && slices.ContainsFunc(rest[:min(len(rest), 3)], func(w string) bool { return Words[w] == Response }):
		class = TimesOut // "got no response"
	case previous == "not":
		class &^= Accepts
	case previous == "can" && word == "t":
		class = Fails
	case class == Unlisted && len(word) <= len("recerived") && strings.HasPrefix(word, "rec") && strings.Contains(word, "v") &&
		!strings.HasPrefix(word, "recov"): // a misspelt "received"
		class = Receives
	}

	f.Classes |= class
	f.Way = cmp.Or(f.Way, class&(Sends|Receives))
	f.Wording = crc32.Update(f.Wording, crc32.IEEETable, []byte(word))

	isSource := previous == "from" || previous == "by" // "commit index updated by leader"
	if !isSource && (f.Role == model.UnknownRole || previous == "to" || previous == "->" || Words[previous]&Becomes != 0) {
		f.Role = cmp.Or(roles[previous+word], roles[word], f.Role)
	}
}

// typeAt returns the longest name of a type that words begin with, and how many words it has.
func typeAt(words []string) (TypeName, int) {
	const longest = 5 // MsgRequestPreVoteResponse
	for n := min(len(words), longest); n > 0; n-- {
		name, ok := Types[strings.Join(words[:n], "")]
		next := ""
		if n < len(words) {
			next = words[n]
		}

		// In "msg AppendEntries", the first two words are not raft-rs's MsgAppend. A heartbeat timeout is no message.
		isPart := next == "entries" && name.Naming == OfLibrary
		isOfTimer := name.Naming == Generic && (next == "timeout" || Words[next]&OtherTopic != 0)
		if ok && !isPart && !isOfTimer {
			return name, n
		}
	}
	return TypeName{}, 0
}

var arrows = strings.NewReplacer("→", "->", "←", "<-", ">>", "->", "<<", "<-", "=>", "->")

// Split returns the words and arrows of s in lower case. It also splits camel case.
func Split(s []byte) (words []string) {
	s = []byte(arrows.Replace(string(s)))
	for i := 0; i < len(s); {
		end := i + 1
		switch {
		case ascii.HasAnyPrefix(s[i:], "->", "<-"):
			end++
			words = append(words, string(s[i:end]))
		case s[i] == '<' || s[i] == '>':
			words = append(words, string(s[i]))
		case ascii.IsLetter(s[i]):
			for end < len(s) && ascii.IsLetter(s[end]) && !startsWord(s, end) {
				end++
			}
			words = append(words, strings.ToLower(string(s[i:end])))
		}
		i = end
	}
	return words
}

// startsWord reports whether s[i] begins a word, as the R and the S do in sendRPCStart.
func startsWord(s []byte, i int) bool {
	return ascii.IsUpper(s[i]) && (ascii.IsLower(s[i-1]) || ascii.IsLower(ascii.At(s, i+1)))
}
