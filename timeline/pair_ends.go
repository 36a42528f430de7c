package timeline

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// Ends finds the two lines of single messages. It decides the fates on a channel once, and is not safe for concurrent use.
type Ends struct {
	t     *Timeline
	fates map[Channel][]messageFate // of the sends
}

// Ends returns a finder for the messages of t.
func (t *Timeline) Ends() *Ends { return &Ends{t, map[Channel][]messageFate{}} }

// Send returns the line that sent the message which p receives on c, or no proof. Of equal messages, it is the likeliest.
func (x *Ends) Send(p Proof, c Channel) Proof {
	pair := x.t.Pair(c)
	j, ok := slices.BinarySearch(pair.Receives, int32(p.I))
	if !ok || pair.To != p.Lane || pair.SendOf[j] < 0 {
		return Proof{}
	}
	return Proof{pair.From, int(pair.Sends[pair.SendOf[j]])}
}

// Receipt is the reverse of Send, and also returns the fate of the message.
func (x *Ends) Receipt(p Proof, c Channel) (Proof, model.Fate) {
	link := x.t.pairLink(c.From, c.To)
	for _, pair := range link.pairings {
		k, ok := slices.BinarySearch(pair.Sends, int32(p.I))
		if !ok || pair.From != p.Lane {
			continue
		}

		if x.fates[c] == nil {
			sends, _ := link.decideFates(pair)
			x.fates[c] = slices.Clone(sends)
		}
		fate := fateNames[x.fates[c][k].fate]
		if j := pair.ReceiveOf[k]; j >= 0 {
			return Proof{pair.To, int(pair.Receives[j])}, fate
		}
		return Proof{}, fate
	}
	return Proof{}, model.CannotTell
}
