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

	"github.com/raftdiag/raftdiag/internal/command/pace"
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

		size := random.IntN(2 * limit)
		want := all
		isPartial := len(all) > min(size, limit)
		if isPartial {
			_, want, _ = bytes.Cut(all[len(all)-min(size, limit):], []byte("\n"))
		}
		want = want[:bytes.LastIndexByte(want, '\n')+1]

		got, head := ring.copyLines(size)
		if !bytes.Equal(got, want) || len(ring.ring) > limit || isPartial != (head != nil) || !bytes.HasPrefix(all, head) {
			t.Fatalf("%d of %d bytes: got %q of %d held, want %q", size, len(all), got, len(ring.ring), want)
		}
	}
}

// A rig is a monitored pipe whose diagnosis has the lines as its headline.
type rig struct {
	*Monitor
	pipe                     *io.PipeWriter
	diagnoses, fullDiagnoses atomic.Int64
	sampledBytes             atomic.Int64

	mu     sync.Mutex
	status *Status // nil while hidden
	copied bytes.Buffer
	read   chan struct{} // closed when copied is complete
}

// fullCost is the simulated time that a diagnosis of a full buffer takes.
const fullCost = time.Second

// measureOnClock takes all the time of some work as its CPU time.
func measureOnClock() func() pace.Cost {
	began := time.Now()
	return func() pace.Cost { return pace.Cost{At: began, Took: time.Since(began), CPU: time.Since(began)} }
}

// Diagnose gives DOWN or OK if the last line says so.
func (r *rig) Diagnose(_ context.Context, lines, _ []byte) *model.Report {
	r.diagnoses.Add(1)
	time.Sleep(fullCost * time.Duration(len(lines)) / Hold)
	if len(lines) > Hold/2 {
		r.fullDiagnoses.Add(1)
	}

	a := &model.Answer{State: model.Impaired, Headline: string(lines)}
	if bytes.HasSuffix(lines, []byte("down\n")) {
		a.State = model.Down
	}
	if bytes.HasSuffix(lines, []byte("ok\n")) {
		a.State = model.Fine
	}
	return &model.Report{Answer: a}
}

// IsCurrent takes the first line for the time of all.
func (r *rig) IsCurrent(_ context.Context, lines, _ []byte) bool {
	r.sampledBytes.Add(int64(len(lines)))
	first, _, _ := strings.Cut(string(lines), "\n")
	return pace.IsCurrent(&model.Report{Inputs: []model.Input{{First: &first, Last: &first}}}, time.Now())
}

func (r *rig) Observe(*model.Report, bool, time.Time) bool { return false }
func (r *rig) Show(s Status)                               { r.set(&s) }
func (r *rig) Hide()                                       { r.set(nil) }

func (r *rig) set(s *Status) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.status = s
}

func newRig(ctx context.Context) *rig { return newRigWith(ctx, measureOnClock) }

func newRigWith(ctx context.Context, measure func() func() pace.Cost) *rig {
	in, out := io.Pipe()
	r := &rig{pipe: out, read: make(chan struct{})}
	r.Monitor = start(ctx, in, r, measure)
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

// Above fastPipe, current lines are diagnosed. Of older ones, only a sample is read, once a second.
func TestFastPipeOfCurrentLines(t *testing.T) {
	for age, isShown := range map[time.Duration]bool{time.Second: true, time.Hour: false} {
		synctest.Test(t, func(t *testing.T) {
			r := newRig(t.Context())
			defer r.close()

			var s *Status
			for range 40 {
				line := time.Now().Add(-age).Format(time.RFC3339) + "\n"
				s = r.after(strings.Repeat(line, fastPipe/5/len(line)), 100*time.Millisecond)
			}
			if n := r.diagnoses.Load(); (s.Answer != nil) != isShown || !isShown && n > 0 {
				t.Errorf("lines of %v ago: has an answer: %t, after %d diagnoses", age, s.Answer != nil, n)
			}
			if n := r.sampledBytes.Load(); n > 4*pace.SampleSize {
				t.Errorf("lines of %v ago: %d bytes were sampled in 4 s", age, n)
			}
		})
	}
}

// While a live cluster stays as it is, its full buffer is seldom diagnosed. A change is still shown soon, also at a high rate of lines.
func TestPreviewsShowChangeOfLiveCluster(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t.Context())
		defer r.close()

		const tick = 100 * time.Millisecond
		writeFor := func(d time.Duration, line string) (s *Status) {
			for range d / tick {
				s = r.after(strings.Repeat("x", 150_000)+line, tick)
			}
			return s
		}

		writeFor(20*time.Second, "up\n")
		before := r.fullDiagnoses.Load()
		writeFor(time.Minute, "up\n")
		if n := r.fullDiagnoses.Load() - before; n < 4 || n > 5 {
			t.Errorf("%d diagnoses of the whole buffer in a minute", n)
		}

		for n := r.fullDiagnoses.Load(); r.fullDiagnoses.Load() == n; { // until a long pause has just begun
			writeFor(tick, "up\n")
		}
		if s := writeFor(3*fullCost, "down\n"); s.Answer.State != model.Down {
			t.Errorf("the state is still %s", s.Answer.State)
		}
	})
}

func TestPreviewsRenewAllClear(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t.Context())
		defer r.close()

		line := strings.Repeat("x", 10_000) + "ok\n"
		r.after(strings.Repeat(line, Hold/len(line)), 5*time.Second)

		for range 200 {
			if s := r.after(line, 100*time.Millisecond); s.Age > 6*time.Second {
				t.Fatalf("the answer is %v old", s.Age)
			}
		}
		if s := r.after("newest ok\n", 2*time.Second); !strings.HasSuffix(s.Answer.Headline, "newest ok\n") {
			t.Error("the headline lacks the newest line")
		}
		if n := r.fullDiagnoses.Load(); n != 1 {
			t.Errorf("%d diagnoses of the whole buffer", n)
		}
	})
}

// A diagnosis that had to wait for a processor does not put off the next one by a multiple of that wait. After a cheap one, a change
// is diagnosed within four times its cost.
func TestPauseOfLiveClusterIsLimited(t *testing.T) {
	const cpu = 100 * time.Millisecond
	for took, want := range map[time.Duration]time.Duration{cpu: 400 * time.Millisecond, 6 * time.Second: 2 * time.Second} {
		for text, limit := range map[string]time.Duration{"down\n": want, "no change\n": 2 * time.Second} {
			synctest.Test(t, func(t *testing.T) {
				r := newRigWith(t.Context(), func() func() pace.Cost {
					return func() pace.Cost { return pace.Cost{At: time.Now(), Took: took, CPU: cpu} }
				})
				defer r.close()

				r.after("one\n", checkEvery+time.Millisecond)
				r.after(text, limit)
				if r.Monitor.status().Answer.Headline != "one\n"+text {
					t.Errorf("after %v: %q waits for more than %v", took, text, limit)
				}
			})
		}
	}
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
