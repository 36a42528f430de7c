package relay

import (
	"fmt"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// This file has statements that a probe must not break. Its test checks their results.

type boxed struct{ m *pb.Message }

type brokenError struct{ text *string }

func (e brokenError) Error() string { return *e.text }

var sink = func(m pb.Message) error { return brokenError{} }

func pair(m pb.Message) (int, error) { return int(m.To), fmt.Errorf("%d", m.To) }

func jumps(ms []pb.Message, rd *raft.Ready, b *boxed, v interface{}) (count int) {
	if len(ms) == 0 {
		goto end
	}
	sink(ms[0])
outer:
	for i := len(ms) - 1; i >= -1; i-- {
		if i < 0 {
			break outer
		} else if n, _ := pair(ms[i]); n == 2 {
			continue outer
		} else if err := sink(ms[i]); err == nil {
			return -1
		}
		n, _ := pair(ms[i])
		count, _ = pair(ms[i])
		count += n
	}
end:
	switch m := v.(type) {
	case nil:
	case pb.Message:
		type error int
		_ = sink(m)
		{
			m := 1
			count += m
		}
	case *pb.Message:
		if m != nil {
			sink(*m)
		}
	}
	return count
}

func terminates(m pb.Message, out chan pb.Message) int {
	switch {
	case m.To == 1:
		out <- m
		fallthrough
	case m.To == 2:
		return 1
	}
	if m.To == 3 {
		return 2
	} else if m.To == 4 {
		panic(sink(m))
	} else {
		select {
		case out <- m:
			return 3
		default:
			return 4
		}
	}
}

func generic[T any](extra T, ms ...*pb.Message) (all []func() uint64) {
	for _, m := range ms {
		all = append(all, func() uint64 { sink(*m); return m.To })
	}
	return all
}
