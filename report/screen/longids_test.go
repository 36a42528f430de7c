package screen

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestShortIDs(t *testing.T) {
	const (
		uuid  = "0a1b2c3d-1111-4222-8333-444455556666"
		plain = "9f8e7d6c5b4a39281706f5e4d3c2b1a0"
		twinA = "77777777-1111-4222-8333-444455556666"
		twinB = "77777777-9999-4222-8333-444455556666"
		etcd  = "8e9e05c52164694d"
	)

	s := &Screen{Headline: "kv-" + uuid + " " + plain + " " + twinA + " " + etcd, Next: &Procedure{Title: uuid, Run: []string{uuid}}}
	s.Evidence = []Evidence{{Text: uuid}, {Text: uuid, IsLastError: true}}
	s.useShortIDs(ShortenIDs(&model.Group{Voters: []string{"kv-" + uuid, plain, twinA, twinB, etcd}}))
	if want := "kv-0a1b2c3d 9f8e7d6c " + twinA + " " + etcd; s.Headline != want {
		t.Errorf("got %q, want %q", s.Headline, want)
	}
	if s.Evidence[0].Text != "0a1b2c3d" || s.Evidence[1].Text != uuid {
		t.Errorf("only the last error must keep the whole ID: %+v", s.Evidence)
	}
	if s.Next.Title != "0a1b2c3d" || s.Next.Run[0] != uuid {
		t.Errorf("only the command must keep the whole ID: %+v", s.Next)
	}
}
