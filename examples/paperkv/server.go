package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/rpc"
	"os"
	"os/signal"
	"syscall"
)

const maxValueBytes = 1 << 20

// serveLaunched runs a node of the launcher. It prints its address, reads those of all nodes from standard input, and returns
// when that ends.
func serveLaunched(id int, f fault) error {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	fmt.Println(listener.Addr())

	addresses := make([]string, clusterSize)
	for i := range addresses {
		if _, err := fmt.Scan(&addresses[i]); err != nil {
			return fmt.Errorf("read the address of node %d: %w", i+1, err)
		}
	}

	ctx, stop := context.WithCancel(context.Background())
	go func() {
		defer stop()
		_, _ = io.Copy(io.Discard, os.Stdin) // an error ends it too
	}()
	return serve(ctx, listener, id, f, addresses, "", false)
}

// serveAlone runs a node that stores its state in dir, until it is interrupted.
func serveAlone(id int, f fault, addresses []string, dir string, isLinearizable bool) error {
	listener, err := net.Listen("tcp", addresses[id-1])
	if err != nil {
		return err
	}

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	return serve(ctx, listener, id, f, addresses, dir, isLinearizable)
}

// serve handles the RPCs of the other nodes and the HTTP requests of clients on one port.
func serve(ctx context.Context, listener net.Listener, id int, f fault, addresses []string, dir string, isLinearizable bool) error {
	r, err := newRaft(id, newConnections(addresses, id), f, dir, newLogger(os.Stderr).With("node", id))
	if err != nil {
		return fmt.Errorf("load the state: %w", err)
	}
	if err := rpc.Register(r); err != nil {
		return err
	}
	http.Handle("CONNECT "+rpc.DefaultRPCPath, rpc.DefaultServer)
	http.HandleFunc("POST /{key}", r.handlePost)

	read := r.readLocal
	if isLinearizable {
		read = r.readLinearizable
	}
	http.Handle("GET /{key}", handleGet(read))

	failed := make(chan error, 1)
	go func() { failed <- http.Serve(listener, nil) }()
	go r.run()

	select {
	case err = <-failed:
	case <-ctx.Done():
		r.stop()
	}
	return err
}

func (r *Raft) handlePost(w http.ResponseWriter, request *http.Request) {
	value, err := io.ReadAll(http.MaxBytesReader(w, request.Body, maxValueBytes))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}

	var outcome Outcome
	_ = r.Put(Command{Key: request.PathValue("key"), Value: string(value)}, &outcome) // the outcome has any failure
	if outcome != committed {
		http.Error(w, string(outcome), http.StatusServiceUnavailable)
	}
}

func handleGet(read func(key string) (string, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, request *http.Request) {
		switch value, err := read(request.PathValue("key")); {
		case errors.Is(err, errNotFound):
			http.NotFound(w, request)
		case err != nil:
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
		default:
			fmt.Fprintln(w, value)
		}
	}
}
