// Bugs records hashicorpkv and ownkv, healthy and with one bug each, into bugs/testdata. Run it in the folder of the module:
//
//	go run ./bugs [-parallel N] [PATTERN...]
//	go run ./bugs -safety N
//
// -safety records nothing: it runs the test of ownkv N times with each safety bug, and counts the violations in the runs that pass.
// A pattern is the name of a run, with * for any text. The tests of this package grade raftdiag on the recordings.
package main

import (
	"flag"
	"fmt"
	"log"
	"os"
	"path"
	"slices"
	"sync"
	"sync/atomic"
)

func main() {
	parallel := flag.Int("parallel", 3, "runs to record at a time")
	safety := flag.Int("safety", 0, "run the test of ownkv `N` times with each safety bug")
	flag.Parse()
	log.SetFlags(0)
	if *safety > 0 {
		if err := measureSafety(*safety); err != nil {
			log.Fatal(err)
		}
		return
	}
	matches := func(pattern string, r run) bool {
		ok, _ := path.Match(pattern, r.name) // a malformed pattern matches nothing
		return ok
	}
	runs := instrumentedRuns()
	for _, pattern := range flag.Args() {
		if !slices.ContainsFunc(runs, func(r run) bool { return matches(pattern, r) }) {
			log.Fatalf("no run of hashicorpkv or ownkv matches %q", pattern)
		}
	}

	var wg sync.WaitGroup
	var failed atomic.Bool
	slots := make(chan struct{}, max(*parallel, 1))
	for _, r := range runs {
		if flag.NArg() > 0 && !slices.ContainsFunc(flag.Args(), func(pattern string) bool { return matches(pattern, r) }) {
			continue
		}
		slots <- struct{}{}
		wg.Go(func() {
			defer func() { <-slots }()
			if err := record(r); err != nil {
				log.Printf("FAILED %s: %v", r.name, err)
				failed.Store(true)
				return
			}
			fmt.Println("recorded", r.name)
		})
	}
	wg.Wait()
	if failed.Load() {
		os.Exit(1)
	}
}
