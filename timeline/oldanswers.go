package timeline

import "github.com/raftdiag/raftdiag"

// HasOldAnswer reports whether the lane may hold an answer to an append whose term is below
// the node's own where it arrives or a few rows later.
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
			if r := l.rec(int(i)); r.isWide() || raftdiag.Term(r.a>>32) < term {
				return true
			}
		}
	}
	return false
}
