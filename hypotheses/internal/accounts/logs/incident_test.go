package logs

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// describeSpan returns the span that some words stand for.
func describeSpan(words string) *span {
	s := &span{}
	confirm := func(state check.State, h *catalogue.Hypothesis) {
		s.State = state
		s.Confirm(h, []model.Quote{{}})
	}

	for word := range strings.FieldsSeq(words) {
		switch word {
		case "outage":
			confirm(check.Down, catalogue.NoQuorum)
		case "delay":
			confirm(check.Delayed, catalogue.NoLeader)
		case "member":
			s.State = check.Impaired
		case "share":
			s.State, s.outcome = check.Impaired, model.WriteDegraded
		case "doubt":
		case "2", "3":
			s.Nodes = append(s.Nodes, model.NodeID(word[0]-'0'))
		case "ended":
			s.To.Line = &model.Where{}
		case "own":
			s.isOwnFault = true
		case "partial":
			s.isPartial = true
		case "breach":
			s.isBreach = true
		case "aftermath":
			s.isAftermath = true
		case "located":
			s.MemberPoint = causes.NoDelivery
		case "failed":
			s.outcome = model.WriteFailed
		case "crash":
			s.Overdue, s.Causes = &model.Overdue{}, []model.Cause{{Name: causes.NodeDown}}
		default:
			panic("unknown word " + word)
		}
	}
	return s
}

func TestJoin(t *testing.T) {
	for list, want := range map[string]string{
		"outage, outage 2":              "outage",
		"outage ended, outage":          "outage ended, outage",
		"outage, delay":                 "outage",
		"delay, outage":                 "delay, outage",
		"member 2, outage":              "outage",
		"member 2, outage partial":      "outage partial, member 2",
		"member 2 own, outage":          "outage, member 2 own",
		"member 2 own, outage 2":        "outage 2",
		"member 2 breach, outage 2":     "outage 2, member 2 breach",
		"member 2, outage 2 ended":      "outage 2 ended, member 2",
		"member 2, member 2 own":        "member 2",
		"member 2, member 3":            "member 2, member 3",
		"share 2, member 2":             "member 2",
		"doubt, outage":                 "outage",
		"doubt, outage ended":           "outage ended, doubt",
		"doubt aftermath, outage ended": "outage ended",
		"doubt, member 2":               "member 2, doubt",
		"doubt, member 2 crash":         "member 2 crash",
	} {
		var spans []*span
		names := map[*span]string{}
		for words := range strings.SplitSeq(list, ", ") {
			s := describeSpan(words)
			spans, names[s] = append(spans, s), words
		}

		var leads []string
		for _, x := range new(input).join(spans) {
			leads = append(leads, names[x.lead()])
		}
		if got := strings.Join(leads, ", "); got != want {
			t.Errorf("the spans %q make the incidents %q, want %q", list, got, want)
		}
	}
}

func TestBalance(t *testing.T) {
	const level = model.StandingLevel
	for _, c := range []struct {
		words    string
		status   model.MemberStatus // of node 2
		outcome  model.WriteOutcome
		standing model.MemberStanding
	}{
		{"outage 2", model.MemberRunning, model.WriteOverdue, level},
		{"outage failed", model.MemberRunning, model.WriteFailed, level},
		{"outage partial", model.MemberRunning, model.WriteDegraded, level},
		{"share 2", model.MemberRunning, model.WriteDegraded, level},
		{"doubt", model.MemberRunning, model.WriteNotShown, level},
		{"member 3", model.MemberRunning, "", level},
		{"member 2", model.MemberRunning, "", model.StandingDegraded},
		{"member 2 located", model.MemberRunning, "", model.StandingStalled},
		{"member 2", model.MemberDown, "", model.StandingSilent},
	} {
		open := one(describeSpan(c.words))
		outcome, standing := findOutcome(open), new(input).findStanding(open, 2, level, c.status)
		if outcome != c.outcome || standing != c.standing {
			t.Errorf("%s: the writes are %q and node 2 is %s, want %q and %s", c.words, outcome, standing, c.outcome, c.standing)
		}
	}
}

// A slow disk lets its node respond, so every voter may be in step while it lasts.
func TestFaultOutlastsItsPeriod(t *testing.T) {
	lane := &timeline.Lane{Node: 2}
	first := period{end: timeline.Cut{2: 120}}
	in := &input{periods: []period{first, {begin: timeline.Cut{2: 100}}}}
	newFault := func(name string, at int) *span {
		s := describeSpan("member 2 own")
		s.At, s.Causes = timeline.Proof{Lane: lane, I: at}, []model.Cause{{Name: name}}
		return s
	}

	for name, c := range map[string]struct {
		later     *span
		incidents int
	}{
		"it goes on":          {newFault(causes.SlowDisk, 110), 1},
		"it comes back later": {newFault(causes.SlowDisk, 130), 2},
		"another one begins":  {newFault(causes.Overloaded, 110), 2},
	} {
		earlier := newFault(causes.SlowDisk, 10)
		earlier.To.Line, earlier.closedBy = &model.Where{}, &first

		if got := len(in.join([]*span{c.later, earlier})); got != c.incidents {
			t.Errorf("%s: got %d incidents, want %d", name, got, c.incidents)
		}
	}
}
