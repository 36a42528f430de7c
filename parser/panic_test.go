package parser

import (
	"context"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// A panic of a worker, here in the caller's own function, reaches the caller of
// Read, who can recover.
func TestPanicReachesCaller(t *testing.T) {
	files := []string{write(t, "node1.log", []byte(strings.Repeat(aRow, 5000))), write(t, "node2.log", []byte(strings.Repeat(aRow, 5000)))}
	for _, at := range []int{1, 4000} {
		func() {
			defer func() {
				if p, ok := recover().(string); !ok || !strings.HasPrefix(p, "enough\n") {
					t.Errorf("after %d events: %v", at, p)
				}
			}()
			_, err := Read(context.Background(), files, Options{Workers: 3, block: 1000, window: 10, Open: func(string, int) func(*model.Event) {
				n := 0
				return func(*model.Event) {
					n++
					if n == at {
						panic("enough")
					}
				}
			}})
			t.Errorf("after %d events: no panic, %v", at, err)
		}()
	}
}
