package main_test

import (
	"bytes"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/raftdiag/raftdiag/model"
)

const (
	streamStalls = "[WRN] JetStream cluster stream '$G > A' has NO quorum, stalled"
	streamLeads  = "[INF] JetStream cluster new stream leader for '$G > A'"
	routeOpens   = "[INF] %s - rid:5 - Route connection created"
	routeCloses  = "[INF] %s - rid:5 - Router connection closed: %s - Remote: s%d"
)

// startedFleet returns the logs of three NATS servers that have found each other.
func startedFleet() fleet {
	f := newFleet(3)
	for i := range f {
		f.startNATS(i, 0)
		f.logNATS(i, 1, routeOpens, fleetAddress((i+2)%3))
	}
	return f
}

func (f fleet) answer(t *testing.T) *model.Answer {
	t.Helper()
	r := analyze(t, caseFile{files: f}.write(t), nil, ".").report
	checkClaims(t, r)
	return r.Answer
}

// The kernel of a paused server accepts connections. Without its log, only a handshake or a connection of its own shows it running.
func TestPausedServerWithoutLog(t *testing.T) {
	for _, c := range []struct {
		name string
		then func(f fleet)
		want model.MemberStatus
	}{
		{"another server dials in", func(f fleet) {
			f.logNATS(0, 130, routeOpens, "10.0.0.2:50000")
			f.logNATS(1, 130, routeOpens, fleetAddress(0))
		}, model.MemberUnreachable},
		{"an election follows", func(f fleet) {
			f.logNATS(0, 140, "[INF] JetStream cluster new metadata leader: s1/c")
		}, model.MemberUnreachable},
		{"it dials in", func(f fleet) { f.logNATS(0, 130, routeOpens, "10.0.0.3:50000") }, model.MemberRunning},
		{"it shakes hands", func(f fleet) { f.logNATS(0, 130, routeCloses, fleetAddress(2), "Duplicate Route", 2) }, model.MemberRunning},
	} {
		f := startedFleet()
		f.logNATS(0, 100, routeCloses, fleetAddress(2), "Stale Connection", 2)
		f.logNATS(0, 130, routeOpens, fleetAddress(2))
		c.then(f)

		if m := f[:2].answer(t).Members.Find("s2"); m == nil || m.Status != c.want {
			t.Errorf("%s: s2 is %+v, want %s", c.name, m, c.want)
		}
	}
}

// The followers of a stream complain during each election, and log nothing once it has a winner.
func TestSinceOfStream(t *testing.T) {
	for name, before := range map[string]func(f fleet){
		"an old complaint": func(f fleet) { f.logNATS(0, 30, streamStalls) },
		"an old leadership": func(f fleet) {
			f.logNATS(0, 5, streamLeads)
			f.logNATS(0, 30, streamStalls)
		},
	} {
		f := startedFleet()
		before(f)
		for second := 100; second < 260; second += 20 {
			const refused = "[ERR] Error trying to connect to route (attempt 1): dial tcp %s: connect: connection refused"
			f.logNATS(0, second, refused, fleetAddress(1))
			if second >= 200 {
				f.logNATS(0, second, refused, fleetAddress(2))
				f.logNATS(0, second, streamStalls)
			}
		}

		a := f[:1].answer(t)
		if a.State != model.Down || a.Since == nil {
			t.Fatalf("%s: %s without a time: %s", name, a.State, a.Headline)
		}
		if since, err := time.Parse(time.RFC3339Nano, *a.Since); err != nil || !since.Equal(fleetTime(200)) {
			t.Errorf("%s: down since %s, want %s", name, *a.Since, fleetTime(200))
		}
	}
}

// A shipper stores each rotated file in pieces, in a folder of its name. Only the file with a start names its writer.
func TestRotatedLogsInPieces(t *testing.T) {
	rotated := newFleet(3)
	var pieces fleet
	for i, first := range startedFleet() {
		rotated.logNATS(i, 100+i, "[INF] JetStream cluster new metadata leader: s0/c")
		rotated.logNATS(i, 200+i, "[INF] JetStream cluster new metadata leader: s0/c")

		pieces = append(pieces, txtar.File{Name: fmt.Sprintf("s%d.log.2/object-0", i), Data: first.Data})
		for k, line := range slices.Collect(bytes.Lines(rotated[i].Data)) {
			pieces = append(pieces, txtar.File{Name: fmt.Sprintf("s%d.log.1/object-%d", i, k), Data: line})
		}
	}

	a := pieces.answer(t)
	if a.State != model.Fine || len(a.Members) != 3 || !a.Members[2].LastLine.Time.Equal(fleetTime(202)) {
		t.Errorf("%s with the members %+v, want three that are fine to the end", a.State, a.Members)
	}
}

// A connection that is reset does not show an exit if the peer's log goes on without a start.
func TestResetIsNoPastExit(t *testing.T) {
	const ids = "a1b2c3d40000000%d"
	f := newFleet(3)
	for i := range f {
		f.logEtcd(i, 0, "info", `"msg":"starting an etcd server","name":"s%d"`, i)
		f.logEtcd(i, 1, "info", `"logger":"raft","msg":"raft.node: `+ids+` elected leader `+ids+` at term 2"`, i, 0)
	}
	f.logEtcd(0, 100, "warn", `"msg":"peer became inactive (message send to peer failed)","peer-id":"`+ids+`","error":%q`,
		1, "read: connection reset by peer")
	f.logEtcd(0, 100, "warn", `"msg":"lost TCP streaming connection with remote peer","remote-peer-id":"`+ids+`","error":%q`,
		1, "read: connection reset by peer")
	f.logEtcd(0, 101, "info", `"msg":"peer became active","peer-id":"`+ids+`"`, 1)
	f.logEtcd(1, 101, "info", `"msg":"established TCP streaming connection with remote peer","remote-peer-id":"`+ids+`"`, 0)

	if a := f.answer(t); a.Cause == nil || *a.Cause != "unreachable" {
		t.Errorf("%s %s, want s1 to have been unreachable", a.Headline, a.Because)
	}
}
