package main

import (
	"fmt"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// BenchmarkTracing runs each instrumented server with and without tracing, and reports the ratio of their throughputs.
// The clusters take turns, so that both see the same load on the machine. An iteration is one turn of each.
func BenchmarkTracing(b *testing.B) {
	b.Chdir("..")
	for _, name := range []string{"hashicorp", "own"} {
		b.Run(name, func(b *testing.B) {
			binary, err := build(run{name: name}, b.TempDir())
			if err != nil {
				b.Fatal(err)
			}
			var clusters [2]*cluster // untraced, traced
			for i := range clusters {
				c := &cluster{binary: binary, dir: b.TempDir(), flags: []string{fmt.Sprint("-trace=", i == 1), "-snapshot-every=100"}}
				defer c.requests.Wait()
				defer c.killAll()
				if c.boot(); c.err != nil {
					b.Fatal(c.err)
				}
				clusters[i] = c
			}
			var took [2]time.Duration
			turns := 0
			for ; b.Loop(); turns++ {
				for _, i := range []int{turns % 2, 1 - turns%2} {
					took[i] += writeBurst(b, clusters[i])
				}
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(float64(turns*burstClients*burstWrites)/took[0].Seconds(), "untraced-writes/s")
			b.ReportMetric(took[0].Seconds()/took[1].Seconds(), "traced/untraced")
		})
	}
}

const burstClients, burstWrites = 4, 5

// writeBurst has concurrent clients write to the leader, and returns how long that took.
func writeBurst(b *testing.B, c *cluster) time.Duration {
	for range 50 {
		if leader := c.nodes[c.leader()]; leader != nil {
			var clients sync.WaitGroup
			var failed atomic.Bool
			start := time.Now()
			for key := range burstClients {
				clients.Go(func() {
					for range burstWrites {
						url := fmt.Sprintf("http://%s/keys/%d", leader.httpAddr, key)
						if request(http.MethodPut, url, strings.Repeat("v", 100)) != http.StatusOK {
							failed.Store(true)
						}
					}
				})
			}
			clients.Wait()
			if !failed.Load() {
				return time.Since(start)
			}
		}
		c.poll() // there was an election
		time.Sleep(step)
	}
	b.Fatal("the cluster accepts no writes")
	return 0
}
