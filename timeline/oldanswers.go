package timeline

import "github.com/raftdiag/raftdiag"

// HasOldAnswer reports whether the lane may contain a MsgAppResp whose term is below the node's own, either on arrival or up
// to rows events later.
func (l *Lane) HasOldAnswer(rows int) bool {
	for _, c := range l.Channels(In) {
		if c.Type != raftdiag.MsgAppResp {
			continue
		}
		k, term := 0, raftdiag.Term(0) // the highest so far
		for _, i := range l.Receives(c) {
			for ; k < len(l.roles) && int(l.roles[k].At) <= int(i)+rows; k++ {
				term = max(term, l.roles[k].Term)
			}
			if r := l.rec(int(i)); r.isWide() || r.term() < term {
				return true
			}
		}
	}
	return false
}
