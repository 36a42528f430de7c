package fields

import (
	"cmp"
	"hash/crc32"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A phrase is the meaning of a text or of a short value: "sending message", append_entries_reply_sent, MsgApp, out.
type phrase struct {
	vocabulary.TypeName
	classes vocabulary.Class
	way     vocabulary.Class // Sends or Receives, whichever comes first; 0 for neither
	role    raftdiag.Role    // the last one
	outcome string           // "success" or "failure", if the name of a response states it
	wording uint32           // a hash of the words, without the type
}

func (f *phrase) says(c vocabulary.Class) bool { return f.classes&c != 0 }

// saysOnly reports whether the phrase has no word outside the given classes.
func (f *phrase) saysOnly(c vocabulary.Class) bool {
	return f.classes&^(c|vocabulary.Filler) == 0 && f.Naming == 0
}

// maxPhraseBytes limits the part of a text that is read. What a line reports is at its start.
const maxPhraseBytes = 256

// phraseOf returns the meaning of s.
func (p *Reader) phraseOf(s []byte) phrase {
	s = s[:min(len(s), maxPhraseBytes)]
	f, ok := p.phrases[string(s)]
	if !ok {
		if p.phrases == nil || len(p.phrases) > maxCached {
			p.phrases = map[string]phrase{}
		}
		f = parsePhrase(splitWords(s))
		p.phrases[string(s)] = f
	}
	return f
}

func parsePhrase(words []string) (f phrase) {
	previous := ""
	for len(words) > 0 {
		if name, n := typeAt(words); n > 0 {
			if name.Naming > f.Naming {
				f.TypeName = name
			}
			words = words[n:]

			// AppendEntriesFailureResponse is a rejection, and no error of the transport.
			if len(words) > 1 && (words[0] == "success" || words[0] == "failure") && vocabulary.Words[words[1]] == vocabulary.Response {
				f.outcome, words = words[0], words[1:]
			}
			continue
		}

		word := words[0]
		words = words[1:]
		class := cmp.Or(vocabulary.Words[word], vocabulary.Unlisted)
		if previous == "timed" { // "out" is no direction here
			class = vocabulary.TimesOut
		}

		f.classes |= class
		f.way = cmp.Or(f.way, class&(vocabulary.Sends|vocabulary.Receives))
		f.wording = crc32.Update(f.wording, crc32.IEEETable, []byte(word))
		if f.role == raftdiag.UnknownRole || previous == "to" || previous == "->" {
			f.role = cmp.Or(vocabulary.Roles[previous+word], vocabulary.Roles[word], f.role)
		}
		previous = word
	}
	return f
}

// typeAt returns the longest name of a type that words begin with, and how many words it has.
func typeAt(words []string) (vocabulary.TypeName, int) {
	const longest = 5 // MsgRequestPreVoteResponse
	for n := min(len(words), longest); n > 0; n-- {
		name, ok := vocabulary.Types[strings.Join(words[:n], "")]

		// In "msg AppendEntries", the first two words are not raft-rs's MsgAppend.
		if ok && (n == len(words) || words[n] != "entries" || name.Naming != vocabulary.OfLibrary) {
			return name, n
		}
	}
	return vocabulary.TypeName{}, 0
}

var arrows = strings.NewReplacer("→", "->", "←", "<-", ">>", "->", "<<", "<-")

// splitWords returns the words and arrows of s in lower case. It also splits camel case.
func splitWords(s []byte) (words []string) {
	s = []byte(arrows.Replace(string(s)))
	for i := 0; i < len(s); {
		end := i + 1
		switch {
		case ascii.HasAnyPrefix(s[i:], "->", "<-"):
			end++
			words = append(words, string(s[i:end]))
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
