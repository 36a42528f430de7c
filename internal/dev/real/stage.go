package main

import (
	"errors"
	"fmt"
	"os"
	"time"
)

// A Stage injects an outage into a site and tracks the ground truth. After the first error its methods do nothing.
type Stage struct {
	*Site
	err error

	acknowledged []string   // the keys of the writes that succeeded
	odd          []*machine // those that differ from the rest of the cluster
	ca           *authority
}

// do runs f unless something has failed.
func (s *Stage) do(f func() error) {
	if s.err == nil {
		s.err = errors.Join(f(), s.ctx.Err())
	}
}

// m is the machine with this number, from 1.
func (s *Stage) m(number int) *machine { return s.machines[number-1] }

func (s *Stage) wait(d time.Duration) { s.do(func() error { time.Sleep(d); return nil }) }

// sh runs a command on these machines, one after the other.
func (s *Stage) sh(command string, numbers ...int) {
	for _, n := range numbers {
		s.do(func() error { _, err := s.run(s.m(n), command); return err })
	}
}

func (s *Stage) start(numbers ...int) { s.sh("systemctl start --no-block "+s.product.unit, numbers...) }
func (s *Stage) stop(numbers ...int)  { s.sh("systemctl stop "+s.product.unit, numbers...) }
func (s *Stage) kill(numbers ...int)  { s.sh("systemctl kill "+s.product.unit, numbers...) }

// signal sends the servers on these machines the signal with this name.
func (s *Stage) signal(name string, numbers ...int) {
	s.sh(fmt.Sprintf("kill -%s $(cat /run/systemd/%s.pid)", name, s.product.unit), numbers...)
}

func (s *Stage) restart(numbers ...int) {
	s.stop(numbers...)
	s.start(numbers...)
}

// wipe empties the data directories.
func (s *Stage) wipe(numbers ...int) {
	s.sh("find "+s.product.dataDir+" -mindepth 1 -delete", numbers...)
}

// format runs a command that prepares a machine's data directory, and hands the files to the service's user.
func (s *Stage) format(command string, number int) {
	s.sh(fmt.Sprintf("%s && chown -R %d %s", command, serviceUser(), s.product.dataDir), number)
}

// link sets what happens to the packets to and from these machines.
func (s *Stage) link(p Policy, numbers ...int) {
	for _, n := range numbers {
		for other := range maxMachines {
			if other != n-1 {
				s.router.Set(n-1, other, p)
				s.router.Set(other, n-1, p)
			}
		}
	}
}

// lose removes machines permanently, with their disks and logs.
func (s *Stage) lose(numbers ...int) {
	s.link(Policy{Refuse: true}, numbers...)
	s.kill(numbers...)
	for _, n := range numbers {
		s.do(func() error {
			s.m(n).isLost = true
			return os.Remove(s.shared("hosts", s.m(n).name))
		})
	}
}

// add boots a new machine, whose settings name all machines so far.
func (s *Stage) add() { s.do(func() error { _, err := s.addMachine(); return err }) }

// readdress gives every machine its second address, and writes that into all settings.
func (s *Stage) readdress() {
	for _, m := range s.machines {
		s.move(m)
	}
	s.reconfigure()
}

// move gives a machine its second address.
func (s *Stage) move(m *machine) {
	old := m.ip
	m.ip = s.router.ip(m.index + secondAddress)
	s.sh(fmt.Sprintf("ip addr del %s/24 dev eth0 && ip addr add %s/24 dev eth0", old, m.ip), m.index+1)
}

func (s *Stage) reconfigure() {
	for _, m := range s.machines {
		s.do(func() error { return s.configure(m) })
	}
}

// formTime is how long a cluster may take to form. RabbitMQ needs minutes on a busy machine.
const formTime = 8 * time.Minute

// form starts all servers, and waits until they are a cluster.
func (s *Stage) form() {
	for _, m := range s.machines {
		if s.product.format != "" {
			s.format(s.product.format, m.index+1)
		}
	}
	for _, m := range s.machines {
		s.start(m.index + 1)
	}
	s.do(func() error { return retry(s.ctx, formTime, func() error { return s.product.form(s.Site) }) })
}

// write commits n new keys through a machine, and gives the followers time to learn of the commit.
func (s *Stage) write(n, through int) {
	for range n {
		s.do(func() error { return retry(s.ctx, bootTime, func() error { return s.writeKey(s.m(through), 16) }) })
	}
	s.wait(sec)
}

// writeKey writes one new key, and counts it if it is acknowledged.
func (s *Stage) writeKey(m *machine, size int) error {
	key := fmt.Sprintf("key-%04d", len(s.acknowledged))
	err := s.product.write(s.Site, m, key, size)
	if err == nil {
		s.acknowledged = append(s.acknowledged, key)
	}
	return err
}

// until calls f until it fails. It is an error if f keeps succeeding.
func (s *Stage) until(what string, f func() error) {
	s.do(func() error {
		for range 2000 {
			if f() != nil {
				return nil
			}
		}
		return fmt.Errorf("wait until %s: it did not happen", what)
	})
}

// damage changes the newest file with such a name in a machine's data directory.
func (s *Stage) damage(number int, pattern string, change func(file string) error) {
	s.do(func() error {
		file, err := newest(s.m(number).path(s.product.dataDir), pattern)
		if err != nil {
			return err
		}
		return change(file)
	})
}

// tryWrites attempts a write through every machine, as the clients of a broken cluster would, and counts the failures.
func (s *Stage) tryWrites() (failed int) {
	for _, m := range s.remaining() {
		if s.product.write(s.Site, m, "knock", 16) != nil {
			failed++
		}
	}
	return failed
}

// checkWrites returns the number of acknowledged writes missing from any machine that accepts writes, and an error unless
// every remaining machine accepts one.
func (s *Stage) checkWrites() (lost int, err error) {
	missing := map[string]bool{}
	for _, m := range s.remaining() {
		if failed := s.product.write(s.Site, m, "check", 16); failed != nil {
			err = errors.Join(err, fmt.Errorf("write through %s: %w", m.name, failed))
			continue // it may merely be lagging
		}
		keys, failed := s.product.keys(s.Site, m)
		if failed != nil {
			err = errors.Join(err, fmt.Errorf("read through %s: %w", m.name, failed))
			continue
		}
		has := map[string]bool{}
		for _, key := range keys {
			has[key] = true
		}
		for _, key := range s.acknowledged {
			if !has[key] {
				missing[key] = true
			}
		}
	}
	return len(missing), err
}
