package contract_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag"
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
	r := judge(t, raftdiag.TestFailed, save(t, expand(script+"1 tick; 2 tick")))
	if a := r.Answer; !strings.HasPrefix(a.Headline, "H5") || len(r.Groups[0].Violations) != 1 {
		t.Errorf("%s %s Violations: %v", a.Headline, a.Because, r.Groups[0].Violations)
	}
}
