package screen

import (
	"fmt"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// describeGuess says that an answer rests on guessed lines. It is empty if g is nil, or if the headline says that the guess has failed.
func describeGuess(g *model.Guess) string {
	if g == nil || g.Problem != "" {
		return ""
	}
	return fmt.Sprintf("The meaning of %s. raftdiag formats shows how they were read.", phrase.CountOf(int(g.Lines), "line"))
}
