package status

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// Offsets of Kafka are exclusive: the high watermark is one above the commit, and the end
// of a replica's log one above its last entry. LeaderEpoch is the term.

const metadataQuorum = "kafka-metadata-quorum describe"

var kafkaStatus = format{
	name:  metadataQuorum + " --status",
	heads: []string{"ClusterId: ", "LeaderId: "},
	read: func(p *page) []*answer {
		values, lines := map[string]string{}, map[string]int{}
		for {
			line, _ := p.peek()
			key, value, ok := strings.Cut(line, ": ")
			if !ok || strings.ContainsAny(key, " .") || lines[key] > 0 { // a date, a prompt, an exception or the next output
				break
			}
			p.next()
			values[key], lines[key] = strings.TrimSpace(value), p.lines
		}

		if values["LeaderEpoch"] == "" || values["HighWatermark"] == "" {
			return nil
		}

		a := p.newAnswer(lines["HighWatermark"])
		a.System = model.Kafka
		if id := values["LeaderId"]; id != "-1" && id != "" {
			a.Self = []string{id}
			a.setRole("Leader")
			a.Leader = a.Self
		} else {
			a.setLeader()
		}

		ifNumber(values["LeaderEpoch"], a.setTerm)
		if n := indexOf(values["HighWatermark"]); n != nil && *n > 0 {
			a.setCommit(uint64(*n) - 1)
		}

		for i, column := range []string{"CurrentVoters", "CurrentObservers"} {
			var list []any
			if json.Unmarshal([]byte(values[column]), &list) != nil {
				continue
			}

			for _, x := range list {
				s := model.Standing{Learner: i > 0, Line: int64(lines[column])}
				switch x := x.(type) {
				case float64:
					s.Words = []string{strconv.Itoa(int(x))}
				case map[string]any:
					id, _ := x["id"].(float64)
					s.Words = []string{strconv.Itoa(int(id))}
				}
				a.Peers, a.Complete = append(a.Peers, s), true
			}
		}

		a.Peers = markReformatted(a.Peers)
		return []*answer{a}
	},
}

// observerSilence is five fetch timeouts. The leader keeps listing an observer for minutes after it has stopped.
const observerSilence = 10 * time.Second

// markReformatted merges an observer into the voter that has its node ID. The two differ in their directory IDs: either the
// node was formatted again, or the observer is left over from before the voter was replaced.
func markReformatted(peers []model.Standing) (merged []model.Standing) {
	for _, p := range peers {
		i := slices.IndexFunc(merged, func(voter model.Standing) bool { return !voter.Learner && slices.Equal(voter.Words, p.Words) })
		if i < 0 {
			merged = append(merged, p)
		} else if isMoreRecent(p.Contact, merged[i].Contact) && p.Contact.Ago < observerSilence {
			merged[i].State = "Observer"
		}
	}
	return merged
}

func isMoreRecent(a, b *model.Contact) bool {
	if a == nil || b == nil {
		return false
	}
	return !a.Never && (b.Never || a.Ago < b.Ago)
}

// kafkaTimeout is all that the command prints if it finds no leader, or has a wrong address.
var kafkaTimeout = format{
	name:  metadataQuorum + " --status",
	heads: []string{"org.apache.kafka.common.errors.TimeoutException: "},
	opens: func(line []byte) bool { return strings.Contains(string(line), "describeMetadataQuorum") },
	read: func(p *page) []*answer {
		line, _ := p.next()
		a := p.newAnswer(1)
		a.System = model.Kafka
		_, a.Failed, _ = strings.Cut(line, ": ")
		for trace, _ := p.peek(); strings.HasSuffix(trace, line) || strings.HasPrefix(trace, "\tat "); trace, _ = p.peek() {
			p.next()
		}
		return []*answer{a}
	},
}

// kafkaReplication is the leader's view of the replicas. Contact is relative to the leader's own timestamp in the output.
var kafkaReplication = format{
	name:  metadataQuorum + " --replication",
	heads: []string{"NodeId"},
	opens: func(line []byte) bool { return strings.Contains(string(line), "LastCaughtUpTimestamp") },
	read: func(p *page) []*answer {
		t := p.takeColumns()
		a := p.newAnswer(1)
		a.System = model.Kafka
		now := int64(0)
		for _, r := range t.rows {
			if t.cell(r, "STATUS") == "Leader" {
				now, _ = strconv.ParseInt(t.cell(r, "LASTFETCHTIMESTAMP"), 10, 64)
			}
		}

		for _, r := range t.rows {
			s := model.Standing{Words: []string{t.cell(r, "NODEID")}, Learner: t.cell(r, "STATUS") == "Observer", Line: int64(r.line)}
			if n := indexOf(t.cell(r, "LOGENDOFFSET")); n != nil && *n > 0 {
				s.Match = new(*n - 1)
			}

			stamp := t.cell(r, "LASTFETCHTIMESTAMP")
			if ms, ok := strings.CutSuffix(stamp, " ms ago"); ok {
				if n, err := strconv.ParseInt(ms, 10, 64); err == nil {
					s.Contact = &model.Contact{Ago: time.Duration(n) * time.Millisecond}
				}
			} else if n, err := strconv.ParseInt(stamp, 10, 64); err == nil && n < 0 {
				s.Contact = &model.Contact{Never: true}
			} else if err == nil && now > 0 {
				s.Contact = &model.Contact{Ago: time.Duration(max(now-n, 0)) * time.Millisecond}
			}

			if t.cell(r, "STATUS") == "Leader" {
				s.Self, s.Contact, a.Pos.Line = true, nil, int64(r.line)
				a.Self = s.Words
				a.setRole("Leader")
				a.Leader = a.Self
				if s.Match != nil {
					a.setLast(uint64(*s.Match))
				}
			}
			a.Peers = append(a.Peers, s)
		}

		if len(a.Self) == 0 {
			return nil
		}
		if now > 1e12 {
			a.Time = model.Stamp(now * 1e6)
		}

		a.Peers, a.Complete = markReformatted(a.Peers), true
		return []*answer{a}
	},
}
