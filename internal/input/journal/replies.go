package journal

import (
	"regexp"
	"slices"
	"strings"
)

// Many servers refuse a write with HTTP 200, and many clients exit with 0 after printing an error. Such a write looks acknowledged,
// and then lost. Its reply tells it from the writes that reads have found:
//
//	{"success":true,"index":17}
//	{"success":false,"error":"not the leader"}

// A Reply is what stays the same among the replies to writes that have ended alike: their words, with a space between two.
type Reply string

var (
	// replyWord matches a word, and the key before it if that announces a code.
	replyWord = regexp.MustCompile(`(?i)((?:code|status|err|errno|error|ok|success)"?\s*[:=]\s*"?)?((?:\B-)?[\pL\pN]+)`)

	// failureWord matches the words with which a reply says that a write has failed, or may have.
	failureWord = regexp.MustCompile(`^(?:false|no|not\w*|err|error|fail\w*|refus\w*|reject\w*|denied|redirect\w*|retry|wrong\w*|` +
		`timeout|timed|deadline|unavailable|lost|abort\w*|cancel\w*|unknown)$`)
)

// NewReply returns the Reply of a text. It leaves out keys, values, indexes and times, and keeps the numbers that may be codes.
func NewReply(text string) Reply {
	var words []string
	for _, m := range replyWord.FindAllStringSubmatch(strings.ToLower(text), -1) {
		key, word := strings.Trim(m[1], "\":= \t"), m[2]
		isCode := key != "" || word == "0" || word == "-1"

		if key != "" {
			words = append(words, key)
		}
		if isCode || !strings.ContainsAny(word, "0123456789") {
			words = append(words, word)
		}
	}
	return Reply(strings.Join(words, " "))
}

// Successes counts the replies to the writes that are known to have taken effect.
type Successes map[Reply]int

// Usual returns the most frequent reply.
func (s Successes) Usual() (usual Reply) {
	most := 0
	for reply, count := range s {
		if count > most || count == most && reply < usual {
			usual, most = reply, count
		}
	}
	return usual
}

// MayRefuse reports whether a reply differs from these in a way that leaves it open whether the server has acknowledged its write.
func (s Successes) MayRefuse(reply Reply) bool {
	// A status of 2xx or an exit code of 0 without any text is an acknowledgement.
	if len(s) == 0 || reply == "" {
		return false
	}
	usual := s.Usual()

	// A write that has timed out may commit later, so some with this reply may have been found.
	usualWords := strings.Fields(string(usual))
	addsFailure := slices.ContainsFunc(strings.Fields(string(reply)), func(word string) bool {
		return failureWord.MatchString(word) && !slices.Contains(usualWords, word)
	})

	// If no two replies are alike, as with random IDs, another one is no sign.
	isNew := s[reply] == 0 && s[usual] > 1
	return addsFailure || isNew
}

// dropRefusals takes back the success of each write that no read has found, if its reply may be a refusal. It returns their $N.
func (l *callLog) dropRefusals() map[int]bool {
	isFound := map[int]bool{}
	for _, c := range l.calls {
		if c.ok && !c.isWrite() {
			isFound[c.n] = true
		}
	}

	found := Successes{}
	for _, c := range l.calls {
		if c.ok && c.isWrite() && isFound[c.n] {
			found[l.replies[c.reply]]++
		}
	}

	mayRefuse := map[int]bool{}
	for number, reply := range l.replies {
		mayRefuse[number] = found.MayRefuse(reply)
	}

	refused := map[int]bool{}
	for i, c := range l.calls {
		if c.ok && mayRefuse[c.reply] && !isFound[c.n] {
			l.calls[i].ok, refused[c.n] = false, true
		}
	}
	return refused
}
