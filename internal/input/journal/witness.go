package journal

import (
	"fmt"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

func (j *Journal) addWitness(w *model.StressWitness, line int64) {
	if w == nil || !w.WrongRead().IsWitness {
		return
	}

	j.Run.Witness = w
	for _, o := range w.Operations {
		// A put is known to have taken effect by its end, and a get can have missed only what was before its beginning.
		at := o.Began
		if o.IsPut && o.Ended != "" {
			at = o.Ended
		}

		if o.IsWitness {
			call := j.say(o.Node, "witness: "+DescribeOperation(o), phrase.DecodeStamp(&at), line)
			call.Mood = model.Ailing
			j.Calls = append(j.Calls, call)
		}
	}
}

// DescribeOperation returns a clause such as "get returned 100234".
func DescribeOperation(o model.StressOperation) string {
	switch {
	case o.IsPut && o.Ended != "":
		return fmt.Sprintf("put %d was acknowledged", o.Value)
	case o.IsPut:
		return fmt.Sprintf("put %d was sent, and not acknowledged", o.Value)
	case o.Value == 0:
		return "get found no value"
	}
	return fmt.Sprintf("get returned %d", o.Value)
}
