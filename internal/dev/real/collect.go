package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
)

// A collection is one installation on which the script of raftdiag collect runs.
type collection struct {
	name    string
	prepare func(*Stage) // before the first start; may be nil
	change  func(*Stage) // after the first writes; may be nil
	flags   []string
	wants   string // text that the script must print or collect
}

// listCollections returns the installations of a product.
func listCollections(p *product) []collection {
	if p.unit != "etcd" {
		return []collection{{name: "plain", wants: "date -u; "}}
	}
	peerTLS := func(s *Stage) { s.enableTLS(time.Time{}) }
	return []collection{
		{name: "plain", wants: `"peerURLs"`},
		{name: "peer TLS", prepare: peerTLS, wants: "etcd_server_has_leader 1"},
		{name: "client TLS, no flags", prepare: peerTLS, change: enableClientTLS, wants: "the client port uses TLS"},
		{name: "client TLS", prepare: peerTLS, change: enableClientTLS, wants: "etcd_server_has_leader 1", flags: []string{
			"--url=https://127.0.0.1:2379", "--cacert=/etc/client/ca.pem", "--cert=/etc/client/client.pem", "--key=/etc/client/client.key"}},
	}
}

// enableClientTLS restarts m1 with a client port that needs a certificate from another CA than that of the peers.
func enableClientTLS(s *Stage) {
	s.do(func() error {
		dir := s.m(1).path("/etc/client")
		ca, err := newAuthority("clients")
		if err != nil {
			return err
		}
		return errors.Join(os.Mkdir(dir, 0o755), ca.publish(dir), ca.issue(dir, "client", identity{}))
	})
	s.sh(`chown -R --reference /etc/etcd /etc/client && sed -i s/CLIENT_URLS=http:/CLIENT_URLS=https:/ /etc/default/etcd && printf 'ETCD_%s\n' `+
		`TRUSTED_CA_FILE=/etc/client/ca.pem CERT_FILE=/etc/client/client.pem KEY_FILE=/etc/client/client.key >>/etc/default/etcd && systemctl restart etcd`, 1)
}

// runCollect runs the script of raftdiag collect on healthy servers, and fails if that makes one log an error.
func runCollect(ctx context.Context, args []string) error {
	flags := flag.NewFlagSet("collect", flag.ContinueOnError)
	raftdiag := flags.String("raftdiag", "", "the `program` that writes the script")
	if err := flags.Parse(args); err != nil {
		return err
	}
	names := flags.Args()
	if len(names) == 0 {
		names = []string{"etcd-3.6", "etcd-debian", "consul", "vault", "nomad"}
	}
	if *raftdiag == "" || slices.ContainsFunc(names, func(name string) bool { return newProduct(name) == nil }) {
		return errors.New("collect needs -raftdiag, and products such as etcd-3.6 or consul")
	}
	if os.Getenv(isolatedVariable) == "" {
		for _, name := range names {
			if err := installProduct(ctx, newProduct(name)); err != nil {
				return err
			}
		}
		return runIsolated(ctx)
	}
	var failures []error
	for _, name := range names {
		list := listCollections(newProduct(name))
		errs := make([]error, len(list))
		var wg sync.WaitGroup
		for i, c := range list {
			wg.Go(func() {
				if err := c.run(ctx, *raftdiag, newProduct(name)); err != nil {
					errs[i] = fmt.Errorf("%s, %s: %w", name, c.name, err)
				} else {
					fmt.Printf("%s, %s: no error logged\n", name, c.name)
				}
			})
		}
		wg.Wait()
		failures = append(failures, errs...)
	}
	return errors.Join(failures...)
}

var (
	errorLine = regexp.MustCompile(`"level":"(warn|error)"| [WE] \| |\[(WARN|ERROR)\]|rejected connection|handshake`)
	// slowLine matches the warnings that a busy machine causes.
	slowLine = regexp.MustCompile(`took too long|heartbeat on time|likely overloaded|slow fdatasync`)
	// abortedHandshake matches a client that closes its connection during the handshake. etcdctl does that in a few percent of
	// its successful calls on a busy machine. A wrong scheme or certificate gives a TLS error instead.
	abortedHandshake = regexp.MustCompile(`rejected connection.*127\.0\.0\.1.*("EOF"|connection reset by peer|broken pipe)`)
)

func (c collection) run(ctx context.Context, raftdiag string, p *product) error {
	script, err := exec.CommandContext(ctx, raftdiag, append([]string{"collect", p.unit, "--by=local"}, c.flags...)...).Output()
	if err != nil {
		return fmt.Errorf("write the script: %w", err)
	}
	site, err := newSite(ctx, p, 3)
	if err != nil {
		return err
	}
	defer site.close()
	s := &Stage{Site: site}
	if c.prepare != nil {
		c.prepare(s)
	}
	s.form()
	s.write(3, 1)
	if c.change != nil {
		c.change(s)
	}
	s.wait(p.notice / 2) // let startup warnings subside
	s.do(func() error { return os.WriteFile(s.shared("collect.sh"), script, 0o644) })
	before, err := os.ReadFile(s.journal(s.m(1)))
	if err = errors.Join(s.err, err); err != nil {
		return err
	}
	out, err := s.run(s.m(1), "sh /mnt/collect.sh && tar -xOzf raftdiag-*.tar.gz --wildcards '*/status.txt'")
	if err != nil {
		return err
	}
	after, err := os.ReadFile(s.journal(s.m(1)))
	if err != nil {
		return err
	}
	for line := range strings.Lines(string(after[len(before):])) {
		if len(c.flags) > 0 && abortedHandshake.MatchString(line) { // etcdctl uses TLS only with these flags
			continue
		}
		if errorLine.MatchString(line) && !slowLine.MatchString(line) {
			return fmt.Errorf("the server logged: %s", strings.TrimSpace(line))
		}
	}
	if !strings.Contains(out, c.wants) {
		return fmt.Errorf("the script's output lacks %q:\n%s", c.wants, excerpt(out))
	}
	return nil
}
