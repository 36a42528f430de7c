package lab

import (
	"bytes"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// Excerpts returns a seed corpus for fuzzing, covering every voice and prefix. Each excerpt has up to a dozen events, taken
// from the first two of each kind and message type.
func (r *Run) Excerpts() (list [][]byte) {
	few := r.few(2)
	var looks []Style
	for _, prefix := range []string{"bare", "tracing", "ansi", "lost", "thread", "json", "docker"} {
		n := len(looks)
		looks = append(looks, Style{Voice: "text", Prefix: prefix, Types: []string{"rs", "etcd", "number"}[n%3], Msg: n%2 > 0, Total: n%3 > 0,
			Under: n%2 == 0, Topics: n%2 > 0})
	}

	for i, voice := range []string{"slog", "slogtext", "plain", "spaced", "shuffled"} {
		looks = append(looks, Style{Voice: voice, Bare: i%2 > 0})
	}

	const dozen = 12
	for i := range looks {
		l := &looks[i]
		l.Grain = []time.Duration{time.Microsecond, time.Millisecond, time.Second}[i%3]
		l.Layout = []string{"files", "compose", "pods"}[i%3]
		l.File = "%s.log"
		at := i * dozen % max(1, len(few))
		out := r.In(*l)
		for _, f := range out.Style.Lay(out.Style.Print(few[at:min(at+dozen, len(few))])) {
			f.Bytes("\n")
			list = append(list, f.Data)
		}
	}
	return list
}

// Few returns the first few events of each kind, message type and role, as JSON lines.
func (r *Run) Few(each int) []byte {
	var b bytes.Buffer
	for _, w := range r.few(each) {
		b.Write(w.AppendJSON(nil))
		b.WriteByte('\n')
	}
	return b.Bytes()
}

func (r *Run) few(each int) (few []NodeEvent) {
	type sort struct {
		kind model.Kind
		of   model.MessageType
		role model.Role
	}

	seen := map[sort]int{}
	for i := range r.Events {
		w := &r.Events[i]
		s := sort{w.Kind, w.Type, w.Role}
		seen[s]++
		if seen[s] <= each {
			few = append(few, *w)
		}
	}
	return few
}
