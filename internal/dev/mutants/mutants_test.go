package main

import (
	"bytes"
	"go/parser"
	"go/token"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestMutants(t *testing.T) {
	s := &subject{pkg: ".", files: map[string][]byte{"raft.go": []byte(`package raft
func (r *Raft) RequestVote(term int) {
	r.mu.Lock(); defer r.mu.Unlock()
	DPrintf("%d", term+1)
	if term > r.term && r.isFree() {
		r.persist()
	}
}
func (r *Raft) isFree() bool { return r.vote+1 == 0 }
func (r *Raft) Kill() { r.dead = true }
`), "raft_test.go": []byte("package raft\nfunc commit() { n++ }")}}
	all, err := s.mutants()
	var got []string
	for _, m := range all {
		got = append(got, m.String())
	}
	want := []string{
		"raft.go:5 in RequestVote [vote]: never term > r.term && r.isFree()",
		"raft.go:5 in RequestVote [vote]: ignore term > r.term",
		"raft.go:5 in RequestVote [vote]: ignore r.isFree()",
		"raft.go:5 in RequestVote [vote]: >= in term > r.term",
		"raft.go:6 in RequestVote [persist vote]: omit r.persist()",
		"raft.go:9 in isFree [vote]: drop the 1 of r.vote+1",
	}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("error %v, mutants:\n%s", err, strings.Join(got, "\n"))
	}
}

func TestMutantsOfTheExampleParse(t *testing.T) {
	s, err := readOwnKV("../../../examples")
	if err != nil {
		t.Fatal(err)
	}
	all, err := s.mutants()
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range all {
		text := m.apply(s.files[m.file])
		if _, err := parser.ParseFile(token.NewFileSet(), m.file, text, 0); err != nil || bytes.Contains(text, []byte("r.trace.")) {
			t.Errorf("%s: has trace calls, or %v", m, err)
		}
	}
}

func TestScore(t *testing.T) {
	m := &mutant{file: "raft/raft.go", function: "advanceCommit", parts: []string{"commit"}}
	at := func(part, function string) result {
		return result{outcome: failed, first: &deviation{Parts: []string{part}, Location: &model.Location{File: "raft.go", Function: function}}}
	}
	var s score
	for _, c := range []struct {
		result
		want string
	}{
		{at("commit", "advanceCommit"), "right located"},
		{at("commit", "commitTo"), "right elsewhere"},
		{at("panic", "raft.(*Raft).advanceCommit.func1"), "right located"},
		{at("panic", "applyLoop"), "wrong elsewhere"},
		{result{outcome: failed}, "no deviation"},
		{result{outcome: survived}, "survived"},
	} {
		if got := s.add(m, c.result); !strings.HasPrefix(got, c.want) {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
	if s.percent(s.rightPart) != 60 || s.percent(s.located) != 40 {
		t.Errorf("score: %s", &s)
	}
}
