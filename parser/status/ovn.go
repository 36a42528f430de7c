package status

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

var (
	ovnServer = regexp.MustCompile(`^\s*([0-9a-f]{4}) \(([0-9a-f]{4}) at ([^)]+)\)((?: \([^)]*\))*)(?: next_index=(\d+) match_index=(\d+))?(?: last msg (\d+) ms ago)?`)
	ovnLog    = regexp.MustCompile(`^\[(\d+), (\d+)\]`)
	ovnLink   = regexp.MustCompile(`\((<-|->)([0-9a-f]{4})\)`)
)

// clusterStatus is the status of ovsdb-server. Its log range is half-open, and it counts uncommitted and unapplied entries
// from the end of the log. A connection in parentheses is down.
var clusterStatus = format{
	name:  "ovs-appctl cluster/status",
	heads: []string{"Name: ", "Cluster ID: "},
	opens: func(line []byte) bool { return len(line) < 100 },
	read: func(p *page) []*answer {
		a := p.newAnswer(1)
		a.System = model.OVN
		first, _ := p.peek()
		if group, ok := strings.CutPrefix(first, "Name: "); ok {
			a.Group = strings.TrimSpace(group)
			p.next()
		}
		if line, _ := p.peek(); !strings.HasPrefix(line, "Cluster ID: ") {
			return nil
		}

		nick, leader, last := "", "", uint64(0)
		down := map[string]bool{}
		count := func(text string) *uint64 {
			n := indexOf(text)
			if n == nil || uint64(*n) > last {
				return nil
			}
			return new(last - uint64(*n))
		}

		for {
			line, ok := p.peek()
			if !ok || strings.HasPrefix(line, "```") {
				break
			}

			if strings.TrimSpace(line) == "" {
				at, lines := p.at, p.lines
				p.next()
				if after, _ := p.peek(); !strings.HasPrefix(after, "Last Election") && !strings.HasPrefix(after, "Election timer") && !strings.HasPrefix(after, "Log: ") {
					p.at, p.lines = at, lines
					break
				}
				continue
			}

			if m := ovnServer.FindStringSubmatch(line); m != nil && strings.HasPrefix(line, " ") {
				p.next()
				s := model.Standing{Words: []string{m[1], strings.TrimPrefix(strings.TrimPrefix(m[3], "tcp:"), "ssl:")}, Self: strings.Contains(m[4], "(self)"),
					Next: indexOf(m[5]), Match: indexOf(m[6]), Down: down[m[1]], Line: int64(p.lines)}
				if s.Self {
					s.Next = nil
				}
				if _, vote, ok := strings.Cut(m[4], "(voted for "); ok {
					vote, _, _ = strings.Cut(vote, ")")
					s.Vote = []string{vote}
				}
				if ms, err := strconv.ParseInt(m[7], 10, 64); err == nil {
					s.Contact = &model.Contact{Ago: time.Duration(ms) * time.Millisecond}
				}

				a.Peers = append(a.Peers, s)
				continue
			}

			key, value, found := strings.Cut(line, ":")
			if !found || strings.HasPrefix(line, " ") {
				break
			}

			value = strings.TrimSpace(value)
			if len(a.Peers) > 0 {
				break
			}

			p.next()
			switch key {
			case "Server ID":
				nick, _, _ = strings.Cut(value, " ")
				a.Self = []string{nick}
			case "Address":
				a.Self = append(a.Self, strings.TrimPrefix(strings.TrimPrefix(value, "tcp:"), "ssl:"))
			case "Role":
				a.setRole(value)
				a.Pos.Line = int64(p.lines)
			case "Term":
				ifNumber(value, a.setTerm)
			case "Leader":
				leader, a.LeaderLine = value, int64(p.lines)
			case "Election timer":
				if ms, err := strconv.ParseInt(value, 10, 64); err == nil {
					a.Election = time.Duration(ms) * time.Millisecond
				}
			case "Log":
				if m := ovnLog.FindStringSubmatch(value); m != nil {
					if end := indexOf(m[2]); end != nil && *end > 0 {
						last = uint64(*end) - 1
						a.setLast(last)
					}
				}
			case "Entries not yet committed":
				if n := count(value); n != nil {
					a.setCommit(*n)
					a.Pos.Line = int64(p.lines)
				}
			case "Entries not yet applied":
				if n := count(value); n != nil {
					a.setApplied(*n)
				}
			case "Connections":
				for _, m := range ovnLink.FindAllStringSubmatch(value, -1) {
					down[m[2]] = true
				}
			}
		}

		switch leader {
		case "self":
			a.setLeader(nick)
		case "unknown", "":
			a.setLeader()
		default:
			a.setLeader(leader)
		}

		a.Complete = len(a.Peers) > 0 && a.Role != model.UnknownRole
		return []*answer{a}
	},
}
