package model_test

import (
	"encoding/json"
	"reflect"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestStatusSurvivesJSON(t *testing.T) {
	want := model.Event{Kind: model.StatusSeen, Node: 1, Set: model.HasStatus,
		Status: &model.Status{Self: []string{"m1"}, NoLeader: true}}

	var got model.Event
	if err := json.Unmarshal(want.AppendJSON(nil), &got); err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(got.Status, want.Status) {
		t.Errorf("got %+v, want %+v", got.Status, want.Status)
	}
}
