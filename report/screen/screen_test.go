package screen_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

func layOut(a *model.Answer, g *model.Group) *screen.Screen {
	r := &model.Report{}
	return screen.Of(answer.NewSource(r), r, a, g, screen.Options{})
}

func TestManyMembersAreFolded(t *testing.T) {
	g := &model.Group{}
	for i := range 9 {
		g.Members = append(g.Members, model.MemberState{Name: fmt.Sprint("m", i), Status: model.MemberRunning})
	}
	g.Members[8].Status = model.MemberDown
	table := layOut(&model.Answer{State: model.Impaired}, g).Members
	if len(table.Rows) != 4 || !slices.Equal(table.Rows[0].Cells, []string{"m8", "down"}) || table.Folded != "and 5 more: 5 running" {
		t.Errorf("got %+v", table)
	}
}

func TestUnknownGivesNoGuessAndNoRepair(t *testing.T) {
	line := model.Quote{Source: "a.log", Line: 3, Text: "cut…"}
	s := layOut(&model.Answer{State: model.Open, Cause: new("node-down"), Certainty: model.Possible, Because: "m1 is down.",
		UnknownError: &model.ErrorLine{Last: line, Message: "outer: inner"},
		Steps: []model.AnswerStep{{Says: "Start it.", Heading: &model.Heading{Title: "Start it."}}, {Run: []string{"start"}, IsPart: true},
			{Says: "Add logs."}}}, nil)
	if len(s.Lines) != 0 || s.Next.Title != "Add logs." || len(s.Pointers) != 0 ||
		len(s.Evidence) != 1 || s.Evidence[0].Text != "outer: inner" {
		t.Errorf("got %+v", s)
	}
}

// Reports of older releases mark no procedures. The steps of a destructive one must still stay together.
func TestProceduresOfOlderReports(t *testing.T) {
	when := new("m1 is lost")
	list := screen.Procedures([]model.AnswerStep{{Says: "Check m1.", Run: []string{"status"}},
		{Says: "Force it.", When: when, Destroys: true}, {Run: []string{"stop"}, When: when, Destroys: true},
		{Run: []string{"health"}, When: when}})
	if len(list) != 2 || list[0].IsDestructive || !list[1].IsDestructive || len(list[1].Steps) != 2 ||
		list[1].Title != "If m1 is lost, force it." {
		t.Errorf("got %+v", list)
	}
}
