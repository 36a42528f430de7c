// Paperkv runs a key-value store on a hand-written Raft that follows Figure 2 of the paper, with a process for each of
// its three nodes, and a client that writes to it. The nodes log raftdiag's statements to standard output with
// log/slog. It imports only the standard library.
//
//	go run ./paperkv -fault h3 | raftdiag -
//
// Nothing is stored on disk, so a node cannot restart.
package main

import (
	"flag"
	"fmt"
	"io"
	"log/slog"
	"os"
)

func main() {
	f := noFault
	flag.Func("fault", fmt.Sprintf("the `fault` that starts after %d writes, one of %v", healthyWrites, faults), f.choose)
	id := flag.Int("node", 0, "run only the node with this `ID`; the launcher sets it")
	flag.Parse()
	if flag.NArg() > 0 || *id < 0 || *id > clusterSize {
		flag.Usage()
		os.Exit(2)
	}

	var err error
	if *id == 0 {
		err = launch(f)
	} else {
		err = serve(*id, f)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "paperkv:", err)
		os.Exit(1)
	}
}

func newLogger(w io.Writer) *slog.Logger {
	return slog.New(slog.NewJSONHandler(w, &slog.HandlerOptions{Level: slog.LevelDebug}))
}
