package report

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestCommonDir(t *testing.T) {
	const long = "/var/log/incidents/2025-10-20/cluster/"
	for _, c := range []struct {
		sources []string
		want    string
	}{
		{[]string{long + "a.log", long + "b.log"}, long},
		{[]string{long + "a/x.log", long + "ab/x.log"}, long},
		{[]string{long + "a.log"}, long},
		{[]string{long + "a.log", "-"}, ""},
		{[]string{"logs/a.log", "logs/b.log"}, ""},
		{[]string{"/a.log", long + "b.log"}, ""},
		{nil, ""},
	} {
		var in []model.Input
		for _, s := range c.sources {
			in = append(in, model.Input{Source: s})
		}
		if got := commonDir(in); got != c.want {
			t.Errorf("%q: %q, want %q", c.sources, got, c.want)
		}
	}
}
