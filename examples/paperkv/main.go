// Paperkv runs a key-value store on a hand-written Raft that follows Figure 2 of the paper, with a process for each of
// its three nodes, and a client that writes to it. The nodes log raftdiag's statements to standard output with
// log/slog. It imports only the standard library.
//
//	go run ./paperkv -fault h3 | raftdiag -
//
// Those nodes store nothing. With -node, -peers and -data, it runs one node that can restart, as in the Procfile.
package main

import (
	"flag"
	"fmt"
	"io"
	"log/slog"
	"os"
	"strings"
)

func main() {
	f := noFault
	flag.Func("fault", fmt.Sprintf("the `fault` that starts after %d writes, one of %v", healthyWrites, faults), f.choose)
	id := flag.Int("node", 0, "run only the node with this `ID`")
	peers := flag.String("peers", "", "with -node: the `addresses` of all nodes, at least three, separated by commas")
	data := flag.String("data", "", "with -peers: the `folder` for the node's state")
	reads := flag.String("reads", "local", "with -peers: local reads, which may be stale, or linearizable ones")
	flag.IntVar(&snapshotEntries, "snapshot", snapshotEntries, "with -peers: the least number of `entries` between two snapshots")
	flag.Parse()

	addresses, isAlone := strings.Split(*peers, ","), *peers+*data != ""
	lacksFlag := isAlone && (*id == 0 || *data == "" || len(addresses) < clusterSize)
	isUnknownNode := *id < 0 || *id > max(clusterSize, len(addresses))
	isUnknownMode := *reads != "local" && *reads != "linearizable"
	hasBadValue := isUnknownNode || isUnknownMode || snapshotEntries < 1
	if flag.NArg() > 0 || hasBadValue || lacksFlag {
		flag.Usage()
		os.Exit(2)
	}

	var err error
	switch {
	case isAlone:
		err = serveAlone(*id, f, addresses, *data, *reads == "linearizable" || f == deposedRead)
	case *id == 0:
		err = launch(f)
	default:
		err = serveLaunched(*id, f)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "paperkv:", err)
		os.Exit(1)
	}
}

func newLogger(w io.Writer) *slog.Logger {
	return slog.New(slog.NewJSONHandler(w, &slog.HandlerOptions{Level: slog.LevelDebug}))
}
