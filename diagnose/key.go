package diagnose

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/chart"
	"github.com/raftdiag/raftdiag/timeline"
)

// mostPuts is how many puts of one key are followed. A key of --linearizable has hundreds.
const mostPuts = 3

// Operations returns those of the clients of raftdiag stress, or nil if the logs are not of such a run.
func (l *Logs) Operations() []journal.Operation {
	if l.journal == nil {
		return nil
	}
	return l.journal.Operations()
}

// DescribeKey follows the puts of a key in the time range of f to their entries and their reads. The key may be given as the screen
// has it, as in K=k1 or N=17. lives are those of one group of r, and may be none. The errors are for the user.
func (l *Logs) DescribeKey(r *model.Report, lives []*timeline.Timeline, key string, f timeline.Filter) (*report.SceneView, error) {
	all := l.Operations()
	if l.journal == nil {
		return nil, errors.New("keys are in the journal of raftdiag stress, and the inputs have none (hint: pass the folder of its run)")
	}

	name := strings.TrimPrefix(strings.TrimPrefix(key, "K="), "N=")
	k := slices.IndexFunc(all, func(o journal.Operation) bool { return o.Key == name || o.IsPut && strconv.Itoa(o.Value) == name })
	if k < 0 {
		return nil, fmt.Errorf("no operation in the journal has the key %q (hint: pass the $K or the $N of a put)", key)
	}

	g := &model.Group{Stress: &l.journal.Run}
	if len(lives) > 0 && findGroup(r, lives[0].Group) != nil {
		g = findGroup(r, lives[0].Group)
	}
	s := l.drawKey(g, lives, all[k].Key, f)
	if s == nil {
		return nil, fmt.Errorf("the key %q has no put in that time (hint: widen --since and --until)", key)
	}
	return &report.SceneView{Scene: s, Inputs: r.Inputs}, nil
}

// drawKey draws the newest puts of a key and the reads since, or returns nil if it has no put. Without an end of the range of f, the
// last operation that the run's failure is about ends it.
func (l *Logs) drawKey(g *model.Group, lives []*timeline.Timeline, key string, f timeline.Filter) *model.Scene {
	all := l.Operations()
	own := slices.DeleteFunc(slices.Clone(all), func(o journal.Operation) bool { return o.Key != key })
	count := len(own)

	if marked := journal.ListMarked(own); f == (timeline.Filter{}) && len(marked) > 0 && marked[len(marked)-1].IsWrong {
		f.Until = marked[len(marked)-1].Ended
	}
	own = slices.DeleteFunc(own, func(o journal.Operation) bool {
		return o.Ended < f.Since || f.Until != model.NoStamp && o.Ended > f.Until
	})

	var puts []chart.Put
	for _, o := range slices.Backward(own) {
		if o.IsPut && (o.IsMarked || len(puts) < mostPuts) {
			puts = slices.Insert(puts, 0, followPut(lives, &l.journal.Run, o, all))
		}
	}
	if len(puts) == 0 {
		return nil
	}

	in := l.sceneInput(g, lives)
	in.Operations = slices.DeleteFunc(own, func(o journal.Operation) bool { return o.IsPut || o.Ended < puts[0].Began && !o.IsMarked })

	s := chart.OfKey(in, puts)
	s.Title = "Key " + key + ". " + s.Title
	if left := count - len(puts) - len(in.Operations); left > 0 {
		s.Notes = append(s.Notes, "Left out: "+phrase.CountOf(left, "other operation")+" on it; --since and --until select them.")
	}
	return s
}

// followPut asks the judge about a put in each life, until one has lines for it.
func followPut(lives []*timeline.Timeline, run *model.StressRun, o journal.Operation, all []journal.Operation) chart.Put {
	put := chart.Put{Operation: o}
	for _, t := range lives {
		if len(put.Lines) == 0 {
			put.Lines, put.Entries, put.IsCertain = hypotheses.FollowPut(t, run, o, all)
		}
	}
	return put
}
