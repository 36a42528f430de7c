package diagnose

import (
	"math"
	"sync"

	"github.com/raftdiag/raftdiag/timeline"
)

// indexUnread returns a function that lists the lines of a source which a missing line may be among.
//
// In a log that is read exactly, the program's other lines are known not to be its statements. Only a guess can have overlooked one.
func (l *Logs) indexUnread() func(source string) []timeline.UnreadLines {
	bySource := sync.OnceValue(func() map[string][]timeline.UnreadLines {
		all := map[string][]timeline.UnreadLines{}
		for _, in := range l.Inputs {
			if count, last := l.CutLines(in.Source); count > 0 {
				all[in.Source] = []timeline.UnreadLines{{Lines: int(count), Last: last, IsDamaged: true}}
			}
			if m := l.Records(in.Source).Unread; m.Lines > 0 { // they look like messages
				all[in.Source] = append(all[in.Source], timeline.UnreadLines{Lines: int(m.Lines), First: m.First, Last: math.MaxInt64})
			}
		}

		for _, x := range l.Statements() {
			if x.Kind != "" || x.IsRepeat || !x.MentionsRaft && x.Problem == "" {
				continue
			}
			for _, w := range x.Writers {
				source := w.LastAt.Source
				if isDamaged := x.IsDocumented && x.Problem != ""; isDamaged || l.Records(source).GuessedMessages > 0 {
					all[source] = append(all[source], timeline.UnreadLines{Lines: int(w.Lines), Last: w.LastAt.Line, IsDamaged: isDamaged})
				}
			}
		}
		return all
	})
	return func(source string) []timeline.UnreadLines { return bySource()[source] }
}
