package nodenames

import (
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// unchanged matches the fields that hold constants, times, or text that is not raftdiag's own.
var unchanged = regexp.MustCompile(`\b(` + strings.Join(strings.Fields(`
	Sources? Group Rule Cause FailurePoint OpenPoints Mistake Gate Role Kind Type Versions Action
	(Location|RelatedLocation|Stack|WithoutRaft|KnownBug|Harmless|ErrorLine|LastError|Life|RoleTime|Span|DayCount|Suspect)\.\w+
	(Group\.TestRun|Answer\.TestFailure)\b.* Group.Test Report.Schema Answer.(Since|Until|Means|Untested) Quote.(Text|Masked|Time) Heading.Origin
	Input.(Format|First|Last|LastLine|Error) Deviation.(Parts|Call|RuleTitle) NodeData.(ClusterID|Damage) MemberState.(Joint|Version) Claim.Until
	NodeState.(DataDir|PeerScheme|UnreadLog) HypothesisResult.ID (HypothesisResult|Violation|Cause|Note).Name Episode.(Start|End|MemberPoint)
	Place.(Status|Passed) Remedy.Tried Question.Decides TermRow.(From|To) MemberRow.From ClockRow.Grade Replay.(Untraced|Contract)
	Complaint.(From|To|Until) SceneNode.(Injected|Time) SceneStep.(Label|Wrong|Time) Latency.(Since|Until)
	StateFinding.(Point|Since|Until) Requirement HistoryRow.(First|Last|Leaderless\w+)
	Incident.(Start|End) MessageRow.(Sent|Received) Ending.(Time|LastWrite) HypothesisRow.(ID|Step|Point) MessageLoss.Point
	Group\.Stress\b.* Explanation.Missing UntestedInvariant.Needs Slowdown.Since Guess.Problem Report\.Stopped\b.*`), "|") + `)$`)

// visitStrings gives each pointer and slice below v one value, and visits the plain strings.
func visitStrings(v reflect.Value, path string, visit func(string, reflect.Value)) {
	switch t := v.Type(); {
	case t == reflect.TypeFor[string]():
		visit(path, v)
	case t.Kind() == reflect.Pointer:
		if v.IsNil() {
			v.Set(reflect.New(t.Elem()))
		}
		visitStrings(v.Elem(), path, visit)
	case t.Kind() == reflect.Slice:
		if v.IsNil() {
			v.Set(reflect.MakeSlice(t, 1, 1))
		}
		visitStrings(v.Index(0), path, visit)
	case t.Kind() == reflect.Struct:
		for f, value := range v.Fields() {
			if f.IsExported() {
				visitStrings(value, path+" "+t.Name()+"."+f.Name, visit)
			}
		}
	}
}

func TestEveryFieldIsRestoredOrListed(t *testing.T) {
	r, id := &model.Report{}, model.HashName("east").String()
	visitStrings(reflect.ValueOf(r), "", func(_ string, v reflect.Value) { v.SetString("node " + id) })
	Restorer{id: "east"}.Report(r)
	visitStrings(reflect.ValueOf(r), "", func(path string, v reflect.Value) {
		want := "node east"
		if unchanged.MatchString(path) {
			want = "node " + id
		}
		if v.String() != want {
			t.Errorf("%s is %q, want %q (hint: restore a new field, or list it in unchanged)", path, v, want)
		}
	})
}
