package hypotheses

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A logBuilder builds logs of symptoms for a test.
type logBuilder struct {
	store *timeline.Store
	feeds map[string]func(*model.Event)
	lines map[string]int64
}

const logStart = model.Stamp(1_700_000_000_000_000_000)

func newLogBuilder() *logBuilder {
	return &logBuilder{store: timeline.New(), feeds: map[string]func(*model.Event){}, lines: map[string]int64{}}
}

// put appends an event to a log, at an offset in seconds from logStart.
func (c *logBuilder) put(log string, at float64, e model.Event) {
	if c.feeds[log] == nil {
		c.feeds[log] = c.store.Open(log, len(c.feeds))
	}
	c.lines[log]++
	e.Pos = model.Position{Source: log, Line: c.lines[log]}
	e.Kind = cmp.Or(e.Kind, model.SymptomSeen)
	if e.Time == model.NoStamp && at >= 0 {
		e.Time = logStart + model.Stamp(at*1e9)
	}
	c.feeds[log](&e)
}

// say writes a plain symptom about a peer.
func (c *logBuilder) say(log string, at float64, sign model.Sign, peer ...string) {
	c.put(log, at, model.Event{Symptom: &model.Symptom{Sign: sign, Peer: peer}})
}

func (c *logBuilder) processes() []*timeline.Speaker { return c.store.Finish(nil).Speakers() }

func (c *logBuilder) judge() *model.Report { return Judge(c.store.Finish(nil), Options{}) }

var (
	oddSigns     = model.Signs()
	oddWords     = []string{"n1", "n2", "n3", "8e9e05c52164694d", "91bc3c398fb3c146", "10.0.0.1:2380", "10.0.0.2:2380", "127.0.0.1:2380", "localhost:1", "", "\x00", "0.0.0.0:9", "aB3dE5gH"}
	errorClasses = len(model.Troubles()) + 1
)

// randomSymptom draws an arbitrary symptom.
func randomSymptom(r *rand.Rand, groups int) model.Event {
	word := func() []string {
		list := make([]string, r.IntN(3))
		for i := range list {
			list[i] = oddWords[r.IntN(len(oddWords))]
		}
		return list
	}
	y := &model.Symptom{Sign: oddSigns[r.IntN(len(oddSigns))].Sign, Trouble: model.Trouble(r.IntN(errorClasses)), Way: model.Way(r.IntN(3)),
		Level: model.Level(r.IntN(7)), Self: word(), Peer: word()}
	if r.IntN(20) == 0 {
		y.Members = []model.Member{{Words: word()}, {Words: word(), Learner: r.IntN(2) == 0}}
	}
	e := model.Event{Symptom: y, Kind: model.SymptomSeen}
	switch r.IntN(40) {
	case 0:
		e.Kind, e.Symptom = model.Panicked, nil
	case 1:
		e.Kind, e.Symptom = model.Booted, nil
	case 2:
		e.Kind, e.Symptom = model.Stopped, nil
	case 3:
		e.Kind, e.Symptom = model.ConfigChanged, nil
	}
	set := func(f model.Field) bool {
		if r.IntN(3) > 0 {
			return false
		}
		e.Set |= f
		return true
	}
	if set(model.HasTerm) {
		e.Term = model.Term(r.IntN(9))
	}
	if set(model.HasIndex) {
		e.Index = model.Index(r.IntN(9))
	}
	if set(model.HasLast) {
		e.Last = model.Index(r.IntN(9))
	}
	if set(model.HasCommit) {
		e.Commit = model.Index(r.IntN(9))
	}
	if set(model.HasRole) || y.Sign == model.RoleTaken {
		e.Set |= model.HasRole
		e.Role = model.Role(r.IntN(5))
	}
	if set(model.HasDuration) {
		e.Duration = time.Duration(r.Int64N(int64(20*time.Second))) - time.Second
	}
	if groups > 0 {
		e.Group = fmt.Sprintf("g%d", r.IntN(groups))
	}
	return e
}

// No sequence of symptoms causes a panic, and the order of the logs does not affect the result.
func FuzzSymptoms(f *testing.F) {
	f.Add(uint64(1), uint64(1), 10, uint8(3), uint8(0))
	f.Add(uint64(2), uint64(1), 400, uint8(3), uint8(0))
	f.Add(uint64(3), uint64(7), 300, uint8(5), uint8(3))
	f.Add(uint64(4), uint64(7), 1, uint8(1), uint8(0))
	f.Add(uint64(5), uint64(9), 300, uint8(2), uint8(0))
	f.Fuzz(func(t *testing.T, a, b uint64, n int, logs, groups uint8) {
		if n < 0 || n > 600 || logs == 0 {
			return
		}
		r := rand.New(rand.NewPCG(a, b))
		stamps := r.IntN(5)
		type line struct {
			log string
			e   model.Event
		}
		var all []line
		at := logStart
		for range n {
			e := randomSymptom(r, int(groups))
			switch stamps {
			case 0: // none
			case 1: // equal
				e.Time = logStart
			case 2: // occasionally decreasing
				at += model.Stamp(r.Int64N(4e9)) - 1e9
				e.Time = at
			case 3:
				at += model.Stamp(r.Int64N(2e9))
				e.Time = at
			default: // some have none
				at += model.Stamp(r.Int64N(20e9))
				if r.IntN(4) > 0 {
					e.Time = at
				}
			}
			all = append(all, line{fmt.Sprintf("n%d.log", r.IntN(int(logs))+1), e})
		}
		judge := func(order []string) string {
			c := newLogBuilder()
			for _, log := range order {
				c.feeds[log] = c.store.Open(log, len(c.feeds))
			}
			for _, l := range all {
				c.put(l.log, -1, l.e)
			}
			if rep := c.judge(); rep.Verdict != nil {
				return brief(rep)
			}
			return "nothing read"
		}
		var names []string
		for i := range int(logs) {
			names = append(names, fmt.Sprintf("n%d.log", i+1))
		}
		was := judge(names)
		slices.Reverse(names)
		if is := judge(names); was != is {
			t.Errorf("the order of the logs changes the report:\n%s\nbecame\n%s", was, is)
		}
	})
}

// describeMembers lists the identified members with their aliases and logs.
func (c *logBuilder) describeMembers() string {
	list, doubles := history.IdentifyMembers(c.processes())
	s := ""
	for _, m := range list {
		s += m.Name + " [" + strings.Join(m.Aliases, " ") + "]"
		for _, sp := range m.Logs {
			s += " " + sp.Source
		}
		s += "\n"
	}
	for _, d := range doubles {
		s += "double " + d.ID + "\n"
	}
	return s
}

func words(w ...string) []string { return w }

// self logs the aliases of the process that writes a log.
func (c *logBuilder) self(log string, at float64, w ...string) {
	c.put(log, at, model.Event{Symptom: &model.Symptom{Sign: model.NamesItself, Self: w}})
}

func TestMembers(t *testing.T) {
	for _, x := range []struct {
		name  string
		write func(c *logBuilder)
		want  string
	}{
		{"a line that names id and address joins them", func(c *logBuilder) {
			c.self("a.log", 0, "8e9e05c52164694d", "etcd-0")
			c.say("a.log", 1, model.NamesPeer, "91bc3c398fb3c146", "10.0.0.2:2380")
			c.say("a.log", 2, model.LinkDown, "10.0.0.2:2380")
		}, "91bc3c398fb3c146 [10.0.0.2:2380 91bc3c398fb3c146]\netcd-0 [8e9e05c52164694d etcd-0] a.log\n"},
		{"what every host listens at means nobody", func(c *logBuilder) {
			c.self("a.log", 0, "n1", "0.0.0.0:2380")
			c.self("b.log", 0.1, "n2", "0.0.0.0:2380")
			c.self("a.log", 9, "n1")
			c.self("b.log", 9, "n2")
		}, "n1 [n1] a.log\nn2 [n2] b.log\n"},
		{"an address of two logs that run side by side does not join them", func(c *logBuilder) {
			for at := range 20 {
				c.self("a.log", float64(at)/4, "n1", "127.0.0.1:2380")
				c.self("b.log", float64(at)/4+0.1, "n2", "127.0.0.1:2380")
			}
		}, "n1 [127.0.0.1:2380 n1] a.log\nn2 [n2] b.log\n"},
		{"a log that is continued in another is one node's", func(c *logBuilder) {
			c.self("a.log.1", 0, "8e9e05c52164694d")
			c.self("a.log.1", 5, "8e9e05c52164694d")
			c.self("a.log", 6, "8e9e05c52164694d")
		}, "8e9e05c52164694d [8e9e05c52164694d] a.log.1 a.log\n"},
		{"a copy of a log is one node's", func(c *logBuilder) {
			for at := range 9 {
				c.self("a.log", float64(at), "8e9e05c52164694d")
				c.self("copy.log", float64(at), "8e9e05c52164694d")
			}
		}, "8e9e05c52164694d [8e9e05c52164694d] a.log copy.log\n"},
		{"two logs that run side by side under one id are two processes", func(c *logBuilder) {
			for at := range 40 {
				c.self("a.log", float64(at)/4, "8e9e05c52164694d")
				c.self("b.log", float64(at)/4+0.1, "8e9e05c52164694d")
			}
		}, "8e9e05c52164694d [8e9e05c52164694d] a.log\nb [] b.log\ndouble 8e9e05c52164694d\n"},
		{"without stamps, two logs that say the same are one node's", func(c *logBuilder) {
			c.self("a.log", -1, "8e9e05c52164694d")
			c.self("b.log", -1, "8e9e05c52164694d")
		}, "8e9e05c52164694d [8e9e05c52164694d] a.log b.log\n"},
		{"whoever is never addressed writes the log", func(c *logBuilder) {
			for at := range 3 {
				c.say("x.log", float64(at), model.VoteAsked, "n2")
				c.say("x.log", float64(at), model.VoteAsked, "n3")
				c.say("y.log", float64(at), model.VoteGranted, "n1")
				c.say("y.log", float64(at), model.LinkDown, "n3")
			}
		}, "n1 [n1] x.log\nn2 [n2] y.log\nn3 [n3]\n"},
		{"two that are left decide nothing", func(c *logBuilder) {
			c.say("x.log", 0, model.VoteAsked, "n2")
			c.say("y.log", 0, model.VoteGranted, "n1")
			c.say("y.log", 1, model.LinkUp, "n3")
			c.say("z.log", 1, model.LinkUp, "n4")
		}, "n1 [n1]\nn2 [n2]\nn3 [n3]\nn4 [n4]\nx [] x.log\ny [] y.log\nz [] z.log\n"},
		{"a stream of several nodes is cut by who speaks", func(c *logBuilder) {
			for at := range 6 {
				c.self("all.log", float64(at), "8e9e05c52164694d")
				c.self("all.log", float64(at)+0.2, "91bc3c398fb3c146")
			}
		}, "8e9e05c52164694d [8e9e05c52164694d]\n91bc3c398fb3c146 [91bc3c398fb3c146]\n"},
		{"empty words name nobody", func(c *logBuilder) {
			c.self("a.log", 0, "", "n1")
			c.say("a.log", 1, model.LinkDown, "", "n2")
			c.say("a.log", 1, model.LinkDown, "")
		}, "n1 [n1] a.log\nn2 [n2]\n"},
	} {
		t.Run(x.name, func(t *testing.T) {
			c := newLogBuilder()
			x.write(c)
			if got := c.describeMembers(); got != x.want {
				t.Errorf("got\n%swant\n%s", got, x.want)
			}
		})
	}
}

// inTerm is a symptom that names a term, and a role if there is one.
func inTerm(term model.Term, role model.Role, y *model.Symptom) model.Event {
	e := model.Event{Kind: model.SymptomSeen, Symptom: y}
	e.Set, e.Term = model.HasTerm, term
	if role != 0 {
		e.Set, e.Role = e.Set|model.HasRole, role
	}
	return e
}

// Elections reveal clock skew, because a node becomes leader before others learn of it.
func TestClockOffsets(t *testing.T) {
	write := func(off float64) *history.Evidence {
		c := newLogBuilder()
		vote := func(log string, at float64, sign model.Sign, self, peer string, term model.Term) {
			c.put(log, at, inTerm(term, 0, &model.Symptom{Sign: sign, Self: words(self), Peer: words(peer)}))
		}
		c.self("n3.log", 0, "n3")
		for i, leader := range []string{"n1", "n2"} {
			at, term := float64(10+20*i), model.Term(i+2)
			for _, o := range []string{"n1", "n2", "n3"} {
				clock := map[string]float64{"n2": off}
				if o == leader {
					continue
				}
				vote(leader+".log", at+clock[leader], model.VoteAsked, leader, o, term)
				vote(o+".log", at+0.001+clock[o], model.VoteGranted, o, leader, term)
				vote(leader+".log", at+0.002+clock[leader], model.VoteGot, leader, o, term)
			}
			c.put(leader+".log", at+0.003+map[string]float64{"n2": off}[leader], inTerm(term, model.Leader, &model.Symptom{Sign: model.RoleTaken, Self: words(leader)}))
		}
		return history.GatherEvidence(c.processes(), check.Options{})
	}
	for _, off := range []float64{0, 0.01, -1.5, 0.3, 1.5, 7200} {
		q := write(off)
		got := q.FindClockOffsets()
		want := off
		if off < 0.03 && off > -0.03 {
			want = 0
		}
		for _, m := range q.Members {
			d := time.Duration(got[m]).Seconds()
			if m.Name != "n2" && d != 0 || m.Name == "n2" && (d < want-0.005 || d > want+0.005) {
				t.Errorf("the clock of n2 is %v ahead: %s is said to be %v", off, m.Name, d)
			}
		}
	}
}
