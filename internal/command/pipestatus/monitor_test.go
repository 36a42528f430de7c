package pipestatus

import (
	"bytes"
	"context"
	"io"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A tail has the whole lines among the newest bytes, however the stream was cut into reads.
func TestTail(t *testing.T) {
	const limit = 50
	random := rand.New(rand.NewPCG(1, 2))
	ring := tail{limit: limit}

	var all []byte
	for range 500 {
		data := make([]byte, random.IntN(2*limit))
		for i := range data {
			data[i] = "abcdefg\n"[random.IntN(8)]
		}
		ring.write(data)
		all = append(all, data...)

		want := all
		if len(all) > limit {
			_, want, _ = bytes.Cut(all[len(all)-limit:], []byte("\n"))
		}
		want = want[:bytes.LastIndexByte(want, '\n')+1]
		if got := ring.copyLines(); !bytes.Equal(got, want) || len(ring.ring) > limit {
			t.Fatalf("after %d bytes: got %q of %d held, want %q", len(all), got, len(ring.ring), want)
		}
	}
}

// A rig is a monitored pipe whose diagnosis has the lines as its headline.
type rig struct {
	*Monitor
	pipe      *io.PipeWriter
	diagnoses atomic.Int64

	mu     sync.Mutex
	status *Status // nil while hidden
	copied bytes.Buffer
	read   chan struct{} // closed when copied is complete
}

func newRig(ctx context.Context) *rig {
	in, out := io.Pipe()
	r := &rig{pipe: out, read: make(chan struct{})}
	set := func(s *Status) {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.status = s
	}
	diagnose := func(_ context.Context, lines, _ []byte) *model.Answer {
		r.diagnoses.Add(1)
		return &model.Answer{Headline: string(lines)}
	}

	r.Monitor = Start(ctx, in, diagnose, func(s Status) { set(&s) }, func() { set(nil) })
	go func() {
		defer close(r.read)
		_, _ = io.Copy(&r.copied, r)
	}()
	return r
}

// after writes text, and returns what is shown after d.
func (r *rig) after(text string, d time.Duration) *Status {
	_, _ = io.WriteString(r.pipe, text)
	time.Sleep(d)
	synctest.Wait()

	r.mu.Lock()
	defer r.mu.Unlock()
	return r.status
}

func (r *rig) close() {
	r.pipe.Close()
	<-r.read
	r.Stop()
}

func TestQuietPipeShowsItsLastLines(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t.Context())
		if s := r.after("one\ntw", firstShown/2); s != nil {
			t.Errorf("a short pipe shows %+v", s)
		}
		if s := r.after("", 2*time.Second); s.Answer.Headline != "one\n" {
			t.Errorf("got %q, want the whole lines", s.Answer.Headline)
		}
		if s := r.after("o\n", time.Minute); s.Answer.Headline != "one\ntwo\n" || s.Quiet < 59*time.Second || s.Age != 0 {
			t.Errorf("got %q in %+v", s.Answer.Headline, s)
		}

		r.close()
		if n := r.diagnoses.Load(); n != 2 || r.status != nil || r.copied.String() != "one\ntwo\n" {
			t.Errorf("%d diagnoses, status %v, and the reader got %q", n, r.status, r.copied.String())
		}
	})
}

func TestFastPipeIsRarelyDiagnosed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t.Context())
		defer r.close()

		block := strings.Repeat("x", 1<<20) + "\n"
		for range 40 {
			r.after(block, 300*time.Millisecond)
		}
		if n := r.diagnoses.Load(); n != 0 {
			t.Errorf("%d diagnoses while the pipe was fast", n)
		}

		if s := r.after("", 2*time.Second); !s.IsPartial || len(s.Answer.Headline) > Hold {
			t.Errorf("the backlog was diagnosed as a whole")
		}
	})
}

func TestInterruptHidesTheStatus(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		r := newRig(ctx)
		defer r.close()

		if r.after("one\n", 2*time.Second) == nil {
			t.Fatal("nothing is shown")
		}
		cancel()
		if s := r.after("", time.Second); s != nil {
			t.Errorf("%+v is still shown", s)
		}
	})
}

// A diagnosis that had to wait for a processor does not put off the next one by a multiple of that wait.
func TestPauseOfLiveClusterIsLimited(t *testing.T) {
	for took, want := range map[time.Duration]time.Duration{100 * time.Millisecond: 400 * time.Millisecond, 6 * time.Second: longestPause} {
		if got := pauseAfter(took, 50_000); got != want {
			t.Errorf("after %v: a pause of %v, want %v", took, got, want)
		}
	}
}
