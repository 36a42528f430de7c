package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
)

// runRolling restarts the members of one etcd cluster in turn, again and again, and asks raftdiag
// after each round about all logs so far. Every answer must be fine.
func runRolling(ctx context.Context, args []string) error {
	flags := flag.NewFlagSet("rolling", flag.ContinueOnError)
	raftdiag := flags.String("raftdiag", "", "the raftdiag `program`")
	dir := flags.String("o", "rolling", "`directory` for the logs after each round")
	rounds := flags.Int("n", 20, "rolling restarts")
	if err := flags.Parse(args); err != nil {
		return err
	}
	if *raftdiag == "" || *rounds < 1 || flags.NArg() > 0 {
		return errors.New("rolling needs -raftdiag, -n of at least 1, and no argument")
	}
	p := newProduct("etcd-3.6")
	if os.Getenv(isolatedVariable) == "" {
		if err := installProduct(ctx, p); err != nil {
			return err
		}
		return runIsolated(ctx)
	}
	site, err := newSite(ctx, p, 3)
	if err != nil {
		return err
	}
	defer site.close()
	s := &Stage{Site: site}
	s.form()
	s.write(10, 1)
	quiet := 0
	for round := 1; round <= *rounds; round++ {
		for n := 1; n <= 3; n++ {
			s.sh("systemctl restart etcd", n)
			s.write(3, n)
			s.wait(2 * sec)
		}
		if s.wait(6 * sec); s.err != nil {
			return s.err
		}
		a, err := s.ask(*raftdiag, filepath.Join(*dir, fmt.Sprintf("round-%d", round)), nil)
		if err != nil {
			return err
		}
		fmt.Printf("%2d  %-9s %s %s\n", round, a.State, a.Cause, a.Headline)
		if a.State == "fine" {
			quiet++
		}
	}
	if fmt.Printf("%d of %d rolling restarts were reported OK.\n", quiet, *rounds); quiet < *rounds {
		return fmt.Errorf("raftdiag did not report every rolling restart as OK (hint: the logs are in %s)", *dir)
	}
	return nil
}
