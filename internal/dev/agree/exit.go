package agree

import (
	"fmt"

	"github.com/raftdiag/raftdiag/model"
)

func checkExit(s *subject) (breaches []string, applies bool) {
	if err := CheckExit(s.report); err != nil {
		breaches = append(breaches, err.Error())
	}
	return breaches, true
}

// CheckExit checks that the first word of a report agrees with its verdict, from which the exit code follows: OK goes with a
// verdict that passes, and DOWN or UNKNOWN with one that does not.
func CheckExit(r *model.Report) error {
	if r.Answer == nil {
		return nil
	}

	state, passes := r.Answer.State, !r.Verdict.Worse(model.Degraded)
	mustPass, mustFail := state == model.Fine, state == model.Down || state == model.Open
	if mustPass && !passes || mustFail && passes {
		return fmt.Errorf("the state is %s, and the verdict %s", state, *r.Verdict)
	}

	for i := range r.Groups {
		run := r.Groups[i].TestRun
		if state == model.Fine && (run.Outcome == model.TestFailed || run.IsCutOff()) {
			return fmt.Errorf("the state is fine beside a test that is %s", run.Outcome)
		}
	}
	return nil
}
