package workload

import (
	"bytes"
	"time"

	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// Excerpts returns a seed corpus for fuzzing, covering every voice and prefix. Each excerpt has up to a dozen events, taken
// from the first two of each kind and message type.
func Excerpts(events []simlog.NodeEvent) (list [][]byte) {
	few := selectFew(events, 2)
	var looks []simlog.Style
	for _, prefix := range []string{"bare", "tracing", "ansi", "lost", "thread", "json", "docker"} {
		n := len(looks)
		looks = append(looks, simlog.Style{Voice: "text", Prefix: prefix, Types: []string{"rs", "etcd", "number"}[n%3],
			Msg: n%2 > 0, Total: n%3 > 0, Under: n%2 == 0, Topics: n%2 > 0})
	}

	for i, voice := range []string{"slog", "slogtext", "plain", "spaced", "shuffled"} {
		looks = append(looks, simlog.Style{Voice: voice, Bare: i%2 > 0})
	}

	const dozen = 12
	for i := range looks {
		l := &looks[i]
		l.Grain = []time.Duration{time.Microsecond, time.Millisecond, time.Second}[i%3]
		l.Layout = []simlog.Layout{simlog.FilePerNode, simlog.Compose, simlog.Kubectl}[i%3]
		at := i * dozen % max(1, len(few))
		for _, f := range l.Lay(l.Print(few[at:min(at+dozen, len(few))])) {
			f.Bytes("\n")
			list = append(list, f.Data)
		}
	}
	return list
}

// Few returns the first few events of each kind, message type and role, as JSON lines.
func Few(events []simlog.NodeEvent, each int) []byte {
	var b bytes.Buffer
	for _, w := range selectFew(events, each) {
		b.Write(w.AppendJSON(nil))
		b.WriteByte('\n')
	}
	return b.Bytes()
}

func selectFew(events []simlog.NodeEvent, each int) (few []simlog.NodeEvent) {
	type sort struct {
		kind model.Kind
		of   model.MessageType
		role model.Role
	}

	seen := map[sort]int{}
	for i := range events {
		w := &events[i]
		s := sort{w.Kind, w.Type, w.Role}
		seen[s]++
		if seen[s] <= each {
			few = append(few, *w)
		}
	}
	return few
}
