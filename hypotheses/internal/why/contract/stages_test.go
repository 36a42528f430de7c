package contract_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// Only Storage's answer shows that the leader's log has become shorter.
func TestUnstoredEntriesAreH5(t *testing.T) {
	script := `2 new; 1 campaign Role="Leader" Term=1 Lead=1;`
	for number := 1; number <= 4; number++ {
		script += fmt.Sprintf(`1 propose Last=1; 1 ready number=%[1]d entries=[[1,1,0,5,0]] messages=[%[2]s]
			1 take number=%[1]d part="messages"; 1 advance number=%[1]d stored_for=%[1]d stored_log=[1,0,0]
			2 step message=%[2]s Term=1 Lead=1; 2 ready number=%[1]d messages=[MsgAppResp(2,1,1,1)]
			2 take number=%[1]d part="messages"; 2 advance number=%[1]d; 1 step message=MsgAppResp(2,1,1,1); wait;`,
			number, `["MsgApp",1,2,1,0,0,0,0,false,0,0,[[1,1,0,5,0]],null]`)
	}
	r := judge(t, model.TestFailed, save(t, expand(script+"1 tick; 2 tick")))
	if a := r.Answer; !strings.HasPrefix(a.Headline, "H5") || len(r.Groups[0].Violations) != 1 {
		t.Errorf("%s %s Violations: %v", a.Headline, a.Because, r.Groups[0].Violations)
	}
}

// A follower steps a batch of messages, and the run ends before the Ready that would show its new commit index.
func TestBatchBeforeShutdownIsNoLag(t *testing.T) {
	script := `1 new conf=[[1,2,3],[],[]]; 2 new conf=[[1,2,3],[],[]]; 3 new conf=[[1,2,3],[],[]]
		1 campaign Role="Leader" Term=1 Lead=1; 1 propose Last=1
		1 ready number=1 entries=[[1,1,0,5,0]] messages=[APPEND]; 1 take number=1 part="messages"; 1 advance number=1
		2 step message=APPEND Term=1 Lead=1 Last=1; 2 ready number=1 entries=[[1,1,0,5,0]] messages=[MsgAppResp(2,1,1,1)]
		2 take number=1 part="messages"; 2 advance number=1; 1 step message=MsgAppResp(2,1,1,1) Commit=1;`
	for n := 2; n <= 5; n++ {
		script += fmt.Sprintf(`1 ready number=%[1]d messages=[COMMIT]; 1 take number=%[1]d part="messages"
			1 advance number=%[1]d Applied=1; 2 step message=COMMIT Commit=1;`, n)
	}
	script = strings.NewReplacer("APPEND", `["MsgApp",1,2,1,0,0,0,0,false,0,0,[[1,1,0,5,0]],null]`,
		"COMMIT", `["MsgApp",1,2,1,1,1,1,0,false,0,0,[],null]`).Replace(script)
	if a := judge(t, model.TestFailed, save(t, expand(script))).Answer; a.FailurePoint != nil {
		t.Error(a.Headline, a.Detail)
	}
}
