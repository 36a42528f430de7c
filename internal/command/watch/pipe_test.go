package watch

import (
	"context"
	"fmt"
	"io"
	"os"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// A pipe above backlogRate is diagnosed at once if its lines are current, and otherwise waits for the end of its backlog.
func TestBusyPipeIsNoBacklog(t *testing.T) {
	const statement = `{"time":%q,"msg":"sending message","node":1,"peer":2,"type":"AppendEntries","term":1}` + "\n"
	for name, c := range map[string]struct {
		ages        []time.Duration
		isDiagnosed bool
	}{
		"current":              {[]time.Duration{time.Second}, true},
		"old":                  {[]time.Duration{time.Hour}, false},
		"of another time zone": {[]time.Duration{-time.Hour}, false},
		"one node is behind":   {[]time.Duration{time.Hour, 0}, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
			defer cancel()

			in, out := io.Pipe()
			defer in.Close()
			go func() {
				defer out.Close()
				for tick := time.Tick(readEvery / 4); ; {
					var lines string
					for _, age := range c.ages {
						lines += fmt.Sprintf(statement, time.Now().Add(-age).Format(time.RFC3339Nano))
					}
					_, _ = io.WriteString(out, strings.Repeat(lines, backlogRate/2/len(lines)))

					select {
					case <-tick:
					case <-ctx.Done():
						return
					}
				}
			}()

			isDiagnosed := false
			Run(ctx, Options{Inputs: []string{"-"}, Stdin: in}, func(Update) bool {
				isDiagnosed = true
				return false
			})
			if isDiagnosed != c.isDiagnosed {
				t.Errorf("%s: diagnosed within 2 s: %t", name, isDiagnosed)
			}
		})
	}
}

func TestPipeCapacity(t *testing.T) {
	in, out, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer in.Close()
	defer out.Close()

	if got := capacityOf(in); (got > 0) != (runtime.GOOS == "linux") {
		t.Errorf("a pipe holds %d bytes", got)
	}
	if got := capacityOf(strings.NewReader("text")); got != 0 {
		t.Errorf("a string holds %d bytes", got)
	}
}
