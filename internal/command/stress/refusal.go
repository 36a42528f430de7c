package stress

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/input/journal"
)

// A status of 2xx or an exit code of 0 may come with a refusal. So before a write that has succeeded accuses the cluster, its reply is
// compared with those of the writes that are known to have taken effect. See [journal.Successes].

// declaresSuccess reports whether the user has said which replies are a success.
func (o *Options) declaresSuccess() bool { return o.IsLasting || o.OKText != nil }

// A comparison has the replies to the writes that are known to have taken effect.
type comparison struct {
	journal.Successes
	examples map[journal.Reply]write
	isKnown  map[int]bool // by $N
}

// compareReplies takes the writes that reads have found.
func (r *run) compareReplies() comparison {
	c := comparison{Successes: journal.Successes{}, examples: map[journal.Reply]write{}, isKnown: r.readBack}
	if r.declaresSuccess() {
		return c
	}

	for _, w := range r.clients.listAcknowledged() {
		if r.readBack[w.n] {
			c.Successes[w.reply]++
			c.examples[w.reply] = w
		}
	}
	return c
}

func (c comparison) mayBeRefused(w write) bool { return !c.isKnown[w.n] && c.MayRefuse(w.reply) }

// dropRefusals returns those of some writes that were certainly acknowledged. If none was, it returns an error instead.
func (r *run) dropRefusals(writes []write) ([]write, error) {
	c := r.compareReplies()
	if acknowledged := slices.DeleteFunc(slices.Clone(writes), c.mayBeRefused); len(acknowledged) > 0 {
		return acknowledged, nil
	}
	return nil, r.describeRefusal(c, writes[0])
}

// checkNoRefusal returns an error if any of some writes may have been refused.
func (r *run) checkNoRefusal(writes []write) error {
	c := r.compareReplies()
	if i := slices.IndexFunc(writes, c.mayBeRefused); i >= 0 {
		return r.describeRefusal(c, writes[i])
	}
	return nil
}

func (r *run) describeRefusal(c comparison, w write) error {
	const longest = 200
	quote := func(w write) string { return fmt.Sprintf("%.*s", longest, secrets.Hide(cmp.Or(w.text, "no output"))) }

	return exit.Usagef("%s counts what may be a refusal as a success. A write through %s got: %s; "+
		"those that have taken effect got: %s (hint: %s)",
		r.flagOf(journal.Wrote), w.node.name, quote(w), quote(c.examples[c.Usual()]), okHint)
}

const okHint = "pass --ok TEXT, with a text that only the reply to a successful write has, or --ok '' if both are a success"
