// Slogkv runs a three-node key-value store on etcd's raft, and a client that writes to it ten times a second.
// It logs raftdiag's statements to standard output with log/slog, and imports nothing of raftdiag.
//
//	go run ./slogkv -fault h3 | raftdiag -
//	go run ./slogkv -fault h5 -writes 0 | raftdiag watch
package main

import (
	"context"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"time"

	"golang.org/x/sync/errgroup"
)

const writeInterval = 100 * time.Millisecond

func main() {
	var f fault
	flag.Func("fault", "the `fault` that starts after the first writes: h1, h2, h3, h4 or h5", f.choose)
	writes := flag.Uint("writes", 70, "stop after this `number` of writes; with 0, run until interrupted")
	flag.Parse()
	if flag.NArg() > 0 {
		flag.Usage()
		os.Exit(2)
	}

	if err := run(f, *writes); err != nil {
		fmt.Fprintln(os.Stderr, "slogkv:", err)
		os.Exit(1)
	}
}

func run(f fault, writes uint) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	group, ctx := errgroup.WithContext(ctx)

	log := slog.New(slog.NewJSONHandler(os.Stdout, &slog.HandlerOptions{Level: slog.LevelDebug}))
	voters := []uint64{1, 2, 3}
	transports, err := listen(voters)
	if err != nil {
		return err
	}

	requests := make(chan command)
	for _, id := range voters {
		n, err := newNode(id, voters, transports[id], f, log.With("node", id))
		if err != nil {
			return fmt.Errorf("start node %d: %w", id, err)
		}
		group.Go(func() error { return n.transport.serve(ctx) })
		group.Go(func() error { return n.run(ctx, requests) })
	}

	write(ctx, requests, writes)
	stop()
	return group.Wait()
}

// write is the client. It does not wait for the result of one write before it sends the next.
func write(ctx context.Context, requests chan<- command, count uint) {
	for id := uint(1); count == 0 || id <= count; id++ {
		select {
		case requests <- command{ID: id, Key: fmt.Sprint("key-", id%10), Value: fmt.Sprint(id)}:
			time.Sleep(writeInterval)
		case <-ctx.Done():
			return
		}
	}
}
