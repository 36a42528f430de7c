package scan

import (
	"bytes"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// Config reads the lists of voters and learners as etcd raft or raft-rs prints them. It returns nil if there are no voters.
func Config(s []byte) *model.Config {
	c := &model.Config{}
	if at := bytes.Index(s, []byte("voters=(")); at >= 0 {
		s = s[at+len("voters="):]
		c.Voters = IDList(s, false)
		if end := bytes.IndexByte(s, ')'); end >= 0 && ascii.HasPrefix(s[end+1:], "&&(") {
			c.VotersOutgoing = IDList(s[end+3:], false)
		}
		c.Learners = IDsAfter(s, "learners=")
		c.LearnersNext = IDsAfter(s, "learners_next=")
		c.AutoLeave = bytes.Contains(s, []byte("autoleave"))
	} else {
		for _, opening := range [...]string{"incoming: Configuration { voters: ", "voters: ",
			"voters: Configuration { incoming: Configuration { voters: "} {
			c.Voters = IDsAfter(s, opening)
			if len(c.Voters) > 0 {
				break
			}
		}

		for _, opening := range [...]string{"outgoing: Configuration { voters: ", "voters_outgoing: "} {
			c.VotersOutgoing = IDsAfter(s, opening)
			if len(c.VotersOutgoing) > 0 {
				break
			}
		}

		c.Learners = IDsAfter(s, "learners: ")
		c.LearnersNext = IDsAfter(s, "learners_next: ")
		c.AutoLeave = bytes.Contains(s, []byte("auto_leave: true"))
	}

	if len(c.Voters) == 0 {
		return nil
	}
	return c
}

// IDsAfter reads the list of ids that follows a text.
func IDsAfter(s []byte, opening string) []model.NodeID {
	for {
		at := bytes.Index(s, []byte(opening))
		if at < 0 {
			return nil
		}
		s = s[at+len(opening):]
		if ascii.IsOpenBracket(ascii.At(s, 0)) {
			return IDList(s, false)
		}
	}
}

// IDList reads (1 2 3), [1, 2, 3] or {1, 2, 3}.
func IDList(s []byte, hex bool) []model.NodeID {
	var out []model.NodeID
	for i := 1; i < len(s) && len(out) < 64; {
		switch c := s[i]; {
		case c == ' ' || c == ',':
			i++
		default:
			n, w := ascii.ReadUint(s[i:])
			if hex {
				n, w = ascii.ReadHex(s[i:])
			}
			if w == 0 || n == 0 {
				return out
			}
			out = append(out, model.NodeID(n))
			i += w
		}
	}
	return out
}

// EtcdVoters reads a configuration whose IDs are decimal up to raft 3.6 and hexadecimal from 3.7. An ID with a letter
// implies hexadecimal. Otherwise it picks the base in which self, the logging node, is a member.
func EtcdVoters(s []byte, self uint64) *model.Config {
	base := 10
	for w := range bytes.FieldsFuncSeq(s[:bytes.LastIndexByte(s, ')')+1], IsIDSeparator) {
		if isHexID(w) {
			base = 16
		}
	}

	c := votersIn(s, base)
	if base == 10 && self > 9 && !isMember(c, self) {
		if x := votersIn(s, 16); isMember(x, self) {
			return x
		}
	}
	return c
}

// isMember reports whether a node is a voter or a learner.
func isMember(c *model.Config, id uint64) bool {
	return slices.Contains(slices.Concat(c.Voters, c.VotersOutgoing, c.Learners, c.LearnersNext), model.NodeID(id))
}

func votersIn(s []byte, base int) *model.Config {
	list := func(after string) (out []model.NodeID) {
		i := bytes.Index(s, []byte(after))
		if i < 0 {
			return nil
		}

		rest := s[i+len(after):]
		end := bytes.IndexByte(rest, ')')
		if end < 0 {
			return nil
		}

		for w := range bytes.FieldsSeq(rest[:end]) {
			n, err := strconv.ParseUint(string(w), base, 64)
			if err != nil {
				return nil
			}
			out = append(out, model.NodeID(n))
		}
		return out
	}

	return &model.Config{AutoLeave: bytes.Contains(s, []byte("autoleave")),
		Voters: list("voters=("), VotersOutgoing: list("&&("), Learners: list("learners=("), LearnersNext: list("learners_next=(")}
}

// isHexID reports whether w has at most 16 hexadecimal digits, including a letter.
func isHexID(w []byte) bool {
	letters := false
	for _, c := range w {
		switch {
		case ascii.IsDigit(c):
		case c >= 'a' && c <= 'f':
			letters = true
		default:
			return false
		}
	}
	return letters && len(w) <= 16
}

// IsIDSeparator reports whether r separates or encloses the IDs of a list.
func IsIDSeparator(r rune) bool { return strings.ContainsRune("[](){}, ", r) }
