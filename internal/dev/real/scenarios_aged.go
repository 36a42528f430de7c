package main

import (
	"bytes"
	"fmt"
	"os"
	"syscall"
	"time"
)

// quietPeriod separates the routine operations of an aged recording.
const quietPeriod = 50 * sec

// agedScenarios returns long runs with routine operations and rotated logs. Each system has one that stays healthy, and one
// with a fault near the end.
func agedScenarios() (list []*Scenario) {
	reload := step(func(r *Run) error { return r.signal(r.follower(0), syscall.SIGHUP) })
	for _, a := range []struct {
		system, version, notes string
		routine                []step
		fault                  Scenario
	}{
		{"etcd", "3.6.16", "a backup, a leadership transfer, a rolling restart and a defragmentation",
			[]step{backUpEtcd, func(r *Run) error { return r.System.(*etcd).transfer(r, r.follower(0)) }, rollingRestart(6 * sec), defragment},
			Scenario{Fault: "two-killed", Cause: "node-down", Also: []string{"dead-voters", "quorum-lost"}, Break: each(bothOthers, kill)}},
		{"consul", "1.7.3", "a backup, a reload and a rolling restart",
			[]step{request("GET", "/v1/snapshot"), reload, rollingRestart(20 * sec)},
			Scenario{Fault: "follower-killed", Cause: "node-down", Break: each(follower, kill)}},
		{"vault", "2.0.1", "a backup, a step-down and a rolling restart with unsealing",
			[]step{request("GET", "/v1/sys/storage/raft/snapshot"), request("PUT", "/v1/sys/step-down"), rollingRestart(25 * sec)},
			Scenario{Fault: "leader-partitioned", Cause: "partition", Break: each(leader, cut(dropped))}},
		{"nats", "2.15.2", "a step-down of the stream's leader, a reload and a rolling restart",
			[]step{func(r *Run) error {
				return r.System.(*natsSystem).stepDown(r, "$JS.API.STREAM.LEADER.STEPDOWN."+natsStream)
			}, reload, rollingRestart(15 * sec)},
			Scenario{Fault: "two-killed", Cause: "node-down", Also: []string{"dead-voters", "quorum-lost"}, Break: each(bothOthers, kill)}},
	} {
		for _, s := range []Scenario{{Fault: "healthy", Healthy: true}, a.fault} {
			s.System, s.Version, s.Variant, s.Routine = a.system, a.version, "aged", a.routine
			s.Options, s.Warm, s.Hold = Options{Net: "ns", Rate: 0.5}, quietPeriod, 40*sec
			s.Notes = "The run begins with " + a.notes + ", separated by quiet periods. The logs are rotated by size."
			list = append(list, &s)
		}
	}
	return list
}

func (r *Run) runRoutine(routine []step) (err error) {
	for _, operation := range routine {
		if r.Leading, err = r.leader(r.ctx); err != nil {
			return err
		}
		if err := operation(r); err != nil {
			return err
		}
		r.sleep(quietPeriod)
	}
	return nil
}

// rollingRestart stops and starts one node after the other, and waits after each.
func rollingRestart(pause time.Duration) step {
	return func(r *Run) error {
		for i := range r.Nodes {
			if err := r.restart(i, syscall.SIGTERM, sec); err != nil {
				return err
			}
			r.sleep(pause)
		}
		return nil
	}
}

// request sends a request without a body to the leader of Consul or Vault.
func request(method, path string) step {
	return func(r *Run) error {
		if s, ok := r.System.(*vault); ok {
			return s.callWithin(r.ctx, bootTime, r.Cluster, r.Leading, method, path, nil, nil)
		}
		return r.System.(*consul).callWithin(r.ctx, bootTime, r.Cluster, r.Leading, method, path, nil, nil)
	}
}

func backUpEtcd(r *Run) error {
	return r.System.(*etcd).call(r.ctx, r.Cluster, r.follower(0), "maintenance/snapshot", struct{}{}, nil)
}

func defragment(r *Run) error {
	for i := range r.Nodes {
		if err := r.System.(*etcd).call(r.ctx, r.Cluster, i, "maintenance/defragment", struct{}{}, nil); err != nil {
			return err
		}
		r.sleep(2 * sec)
	}
	return nil
}

// rotate splits a log at line ends into three files of similar size, named as by logrotate.
func rotate(file string) error {
	data, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	for n := 2; n > 0; n-- {
		end := bytes.LastIndexByte(data[:len(data)/(n+1)], '\n') + 1
		if err := os.WriteFile(fmt.Sprintf("%s.%d", file, n), data[:end], 0o644); err != nil {
			return err
		}
		data = data[end:]
	}
	return os.WriteFile(file, data, 0o644)
}
