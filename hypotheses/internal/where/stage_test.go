package where_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/dev/corpus"
	"github.com/raftdiag/raftdiag/model"
)

// exchange is the round trip of entry 4 to follower N.
var exchange = []string{
	"1 sent type=MsgApp from=1 to=N term=2 log_term=2 index=3 commit=3 entries=1",
	"N received type=MsgApp from=1 to=N term=2 log_term=2 index=3 commit=3 entries=1",
	"N sent type=MsgAppResp from=N to=1 term=2 index=4 reject=false",
	"1 received type=MsgAppResp from=N to=1 term=2 index=4 reject=false",
}

var heartbeat = []string{
	"1 sent type=MsgHeartbeat from=1 to=N term=2 commit=3",
	"N received type=MsgHeartbeat from=1 to=N term=2 commit=3",
	"N sent type=MsgHeartbeatResp from=N to=1 term=2",
	"1 received type=MsgHeartbeatResp from=N to=1 term=2",
}

// echo is an empty append that follows entry 4, and its correct rejection by a follower that lacks that entry.
var echo = replace(exchange, "index=3", "index=4", "entries=1", "entries=0", "false", "true")

// ends are the lines of one follower, by where entry 4 ends: once, and then in each round.
var ends = map[string]struct{ once, each []string }{
	"unsent":          {nil, heartbeat},
	"lost":            {exchange[:1], heartbeat},
	"unanswered":      {exchange[:2], heartbeat},
	"unheard":         {exchange[:3], heartbeat},
	"uncounted":       {exchange, slices.Concat(heartbeat, exchange)},
	"counted":         {exchange, heartbeat},
	"rejected":        {nil, slices.Concat(heartbeat, replace(exchange, "index=4 reject=false", "index=3 reject=true hint=0"))},
	"unsent-echo":     {nil, slices.Concat(heartbeat, echo)},
	"lost-echo":       {nil, slices.Concat(heartbeat, exchange[:1], echo)},
	"unanswered-echo": {nil, slices.Concat(heartbeat, exchange[:2], echo)},
	"never-retried":   {exchange[:1], slices.Concat(heartbeat, echo)},
	"stopped":         {[]string{"N stop", exchange[0]}, heartbeat[:1]},
	"silent":          {exchange[:1], heartbeat[:1]},
	"dies-receiving":  {exchange[:2], heartbeat[:1]},
	"dies-responding": {exchange[:3], heartbeat[:1]},
	"dies-counted":    {exchange, heartbeat[:1]},
	"forgotten":       {nil, nil},
	"refusing":        {exchange[:1], []string{heartbeat[0], "1 send_failed peer=N text=connection_refused"}},
}

func replace(lines []string, pairs ...string) []string {
	return strings.Split(strings.NewReplacer(pairs...).Replace(strings.Join(lines, "\n")), "\n")
}

// stage returns the script of a cluster that commits entry 3, and not entry 4. followers are the ends of nodes 2, 3 and so on.
func stage(config string, followers ...string) string {
	lines := []string{"1 config " + config, "1 state role=Leader term=2 commit=2 lead=1"}
	add := func(of func(end string) []string) {
		for i, end := range followers {
			lines = append(lines, replace(of(end), "N", fmt.Sprint(i+2))...)
		}
	}

	add(func(string) []string {
		return replace(exchange, "index=3 commit=3", "index=2 commit=2", "index=4", "index=3")
	})
	lines = append(lines, "repeat 4", "1 state role=Leader term=2 commit=3 lead=1")
	add(func(string) []string { return heartbeat })
	lines = append(lines, "end", "1 proposed index=4 term=2")

	add(func(end string) []string { return ends[end].once })
	lines = append(lines, "repeat 20", "1 state role=Leader term=2 commit=3 lead=1")
	add(func(end string) []string { return ends[end].each })
	add(func(end string) []string {
		if end == "counted" {
			return []string{"1 progress peer=N match=4 next=5"}
		}
		return []string{"1 progress peer=N match=3 next=5"}
	})
	return strings.Join(append(lines, "end"), "\n")
}

// without removes the matches of a pattern from a script.
func without(script, pattern string) string {
	return regexp.MustCompile("(?m)"+pattern).ReplaceAllString(script, "")
}

// judge returns the answer on a script, and checks the laws of its rows.
func judge(t *testing.T, script string, o hypotheses.Options) *model.Answer {
	t.Helper()

	r := hypotheses.Judge(corpus.RunScript(t, script), o)
	hypotheses.Decide(r)
	for _, breach := range corpus.CheckRows(r.Answer, &r.Groups[0]) {
		t.Errorf("%s, below %q", breach, r.Answer.Headline)
	}
	return r.Answer
}
