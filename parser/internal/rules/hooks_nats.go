package rules

import (
	"bytes"
	"crypto/sha256"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// natsID derives a server's Raft ID from the hash of its name, as the server does.
func natsID(name []byte) [8]byte {
	const digits = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
	sum := sha256.Sum256(name)
	var id [8]byte
	for i := range id {
		id[i] = digits[int(sum[i])%len(digits)]
	}
	return id
}

// nameNATSServers records both the name and the derived Raft ID of each named server.
func nameNATSServers(l *line) bool {
	for _, c := range l.captures {
		to := ""
		switch c.Name {
		case "selfname":
			to = "self"
		case "name":
			to = "peer"
		default:
			continue
		}

		name := scan.CleanWord(c.Value)
		if i := bytes.IndexByte(name, '/'); i > 0 { // with its cluster's name
			name = name[:i]
		}
		if len(name) == 0 {
			continue
		}

		id := natsID(name)
		l.fill(to, id[:])
		l.fill(to, name)
	}

	if addr := l.get("addr"); isListener(addr) {
		l.fill("peer", addr)
	}
	return true
}

// readNATSRouteError classifies the error that the other end of a route reported.
func readNATSRouteError(l *line) bool {
	y := l.ev.Symptom
	text := bytes.ToLower(l.get("text"))
	switch {
	case bytes.Contains(text, []byte("cluster name")):
		y.Trouble = model.ClusterMismatch
	case bytes.Contains(text, []byte("authorization")), bytes.Contains(text, []byte("authentication")):
		y.Trouble = model.PermissionDenied
	case bytes.Contains(text, []byte("duplicate")):
		y.Sign = model.IDConflict
	default:
		y.Trouble = scan.Trouble(text)
	}
	return true
}

// readDialledAddress reads the address that a server could not connect to.
func readDialledAddress(l *line) bool {
	if addr, _ := dialed(l.Msg); len(addr) > 0 {
		l.fill("peer", addr)
	} else if _, rest, ok := bytes.Cut(l.Msg, []byte(`lookup for host "`)); ok {
		host, _, _ := bytes.Cut(rest, []byte(`"`))
		l.fill("peer", host)
	}
	return true
}

// readNATSVote reads a vote request or response that is printed as a Go struct:
//
//	{term:9 lastTerm:8 lastIndex:120 candidate:aB3dE5gH reply:}
//	{term:9 peer:jK7mN9pQ granted:true}
func readNATSVote(l *line) bool {
	y := l.ev.Symptom
	granted := false
	for _, w := range bytes.Fields(bytes.Trim(l.get("vote"), "&{}")) {
		key, value, _ := bytes.Cut(w, []byte(":"))
		switch string(key) {
		case "term":
			l.fill("term", value)
		case "lastTerm":
			l.fill("logterm", value)
		case "lastIndex":
			l.fill("index", value)
		case "candidate", "peer":
			if !bytes.Equal(value, l.Record.Self) {
				l.fill("peer", value)
			}
		case "granted":
			granted = ascii.HasPrefix(value, "true")
		}
	}

	if !granted {
		switch y.Sign {
		case model.VoteGot:
			y.Sign = model.VoteDenied
		case model.VoteGranted:
			y.Sign = model.VoteRefused
		}
	}
	return true
}
