package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
)

// runRolling restarts the members of one cluster in turn, again and again, and asks raftdiag
// after each round about all logs so far. Every answer must be fine. The logs of Kafka are also saved as a recording.
func runRolling(ctx context.Context, args []string) error {
	flags := flag.NewFlagSet("rolling", flag.ContinueOnError)
	raftdiag := flags.String("raftdiag", "", "the raftdiag `program`")
	dir := flags.String("o", "rolling", "`directory` for the logs after each round")
	name := flags.String("product", "etcd-3.6", "the `product`, as in the names of the drills")
	rounds := flags.Int("n", 20, "rolling restarts")
	if err := flags.Parse(args); err != nil {
		return err
	}
	if *raftdiag == "" || *rounds < 1 || flags.NArg() > 0 {
		return errors.New("rolling needs -raftdiag, -n of at least 1, and no argument")
	}
	p := newProduct(*name)
	if p == nil {
		return fmt.Errorf("unknown product %q (hint: internal/dev/real/README.md lists them, as in kafka-4.3-dynamic)", *name)
	}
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
			s.sh("systemctl restart "+p.unit, n)
			s.do(func() error { return retry(ctx, formTime, func() error { return p.form(site) }) }) // Vault restarts sealed
			s.write(3, n)
			s.wait(2 * sec)
		}
		s.wait(6 * sec)
		if s.err != nil {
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
	(&Drill{Product: *name + "-rolling-restart"}).record(s, *dir, Truth{Healthy: true, Writes: len(s.acknowledged)})
	if s.err != nil {
		return s.err
	}
	fmt.Printf("%d of %d rolling restarts were reported OK.\n", quiet, *rounds)
	if quiet < *rounds {
		return fmt.Errorf("raftdiag did not report every rolling restart as OK (hint: the logs are in %s)", *dir)
	}
	return nil
}
