package rules

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// readQuotedEtcdError reads an etcd error that a client logged. etcd's own lines belong to another dialect.
func readQuotedEtcdError(l *line) bool {
	if ascii.HasPrefix(l.Msg, "etcd") || ascii.HasPrefix(l.Logger, "etcd") {
		return false
	}
	if i := bytes.Index(l.Msg, []byte("etcdserver: ")); i >= 0 {
		l.fill("text", l.Msg[i:])
	}
	return true
}

// readAPIServerError reads the errors that Kubernetes' API server gives a client of its own.
// It also dials kubelets, webhooks and other API servers, so a failed connection counts only on etcd's port.
func readAPIServerError(l *line) bool {
	err := l.Record.Get("err")
	return (bytes.Contains(err, []byte("etcdserver: ")) || bytes.Contains(err, []byte(":2379"))) && l.readEtcdClientError(err)
}

// readEtcdClientError classifies an error that an etcd client received, and reports false if it is irrelevant.
func (l *line) readEtcdClientError(err []byte) bool {
	s := l.ev.Symptom
	switch {
	case bytes.Contains(err, []byte("etcdserver: no leader")):
		s.Sign = model.NoLeaderKnown
	case bytes.Contains(err, []byte("etcdserver: request timed out")), bytes.Contains(err, []byte("etcdserver: leader changed")):
	case bytes.Contains(err, []byte("database space exceeded")):
		s.Sign, s.Trouble = model.QuotaExceeded, model.DiskFull
	case bytes.Contains(err, []byte("etcdserver: corrupt cluster")):
		s.Sign, s.Trouble = model.StorageBroken, model.Corrupted
	case l.readUnreachable(err):
		s.Sign, s.Way, s.What = model.LinkDown, model.Outbound, model.ClientLink
	default:
		return false
	}
	return true
}

// readEtcdEndpoint reads which endpoint a client could not connect to, and why.
func readEtcdEndpoint(l *line) bool { return l.readUnreachable(l.Msg) }

func (l *line) readUnreachable(text []byte) bool {
	addr, err := dialed(text)
	s := l.ev.Symptom
	s.Peer, s.Trouble = nil, scan.Trouble(err)
	return len(addr) > 0 && l.fill("peer", addr) && s.Trouble != model.Cancelled && s.Trouble != model.Closed
}

// readEtcdStart reads the advertised peer addresses and the initial cluster from etcd's startup line. After a restart the
// initial cluster is empty.
func readEtcdStart(l *line) bool {
	initialCluster(l, l.Record.Get("initial-cluster"))
	return readEtcdOwnURLs(l)
}

// initialCluster reads infra0=http://10.0.0.1:2380,infra1=http://10.0.0.2:2380. A repeated name has several addresses.
func initialCluster(l *line, s []byte) {
	type named struct {
		name  string
		words [][]byte
	}

	var all []named
	for w := range bytes.SplitSeq(s, []byte(",")) {
		name, url, ok := bytes.Cut(w, []byte("="))
		if !ok || len(name) == 0 || !bytes.Contains(url, []byte("://")) {
			continue
		}
		i := slices.IndexFunc(all, func(o named) bool { return o.name == string(name) })
		if i < 0 {
			if len(all) == maxMembers {
				return
			}
			i = len(all)
			all = append(all, named{string(name), [][]byte{name}})
		}
		all[i].words = append(all[i].words, url)
	}

	for _, m := range all {
		l.member(false, m.words...)
	}
}

// addAddresses appends the addresses in urls to list, skipping duplicates.
func addAddresses(list []string, urls []byte) []string {
	for _, w := range bytes.FieldsFunc(urls, func(r rune) bool { return strings.ContainsRune(`,[]" `, r) }) {
		if addr := string(scan.CleanWord(w)); bytes.Contains(w, []byte("://")) && !slices.Contains(list, addr) {
			list = append(list, addr)
		}
	}
	return list
}

// readEtcdOwnURLs splits the logging member's peer URLs into addresses.
func readEtcdOwnURLs(l *line) bool {
	s := l.ev.Symptom
	kept := s.Self[:0]
	for _, w := range s.Self {
		if !bytes.ContainsAny([]byte(w), `,"`) {
			kept = append(kept, w)
		}
	}
	s.Self = addAddresses(kept, l.Record.Get("initial-advertise-peer-urls"))
	s.Self = addAddresses(s.Self, l.Record.Get("advertise-peer-urls"))
	return true
}

// readEtcdMember adds the addresses of the member that the line describes.
func readEtcdMember(l *line) bool {
	s := l.ev.Symptom
	for _, f := range l.Fields {
		if bytes.HasSuffix(f.Key, []byte("is-learner")) && string(f.Value) == "true" && s.What == "" {
			s.What = "learner"
		}
		if bytes.HasSuffix(f.Key, []byte("peer-urls")) {
			s.Peer = addAddresses(s.Peer, f.Value)
		}
	}

	if len(s.Peer) > 0 && len(s.Self) > 0 && s.Peer[0] == s.Self[0] { // the logging member itself
		s.Sign, s.Self, s.Peer = model.NamesItself, s.Peer, nil
	}
	return true
}

// splitURLs splits each list of addresses into separate identifiers.
func splitURLs(l *line) bool {
	for _, list := range [...]*[]string{&l.ev.Symptom.Self, &l.ev.Symptom.Peer} {
		var words []string
		for _, w := range *list {
			for _, one := range bytes.FieldsFunc([]byte(w), func(r rune) bool { return r == ',' || r == ' ' }) {
				if c := string(scan.CleanWord(one)); c != "" && !slices.Contains(words, c) {
					words = append(words, c)
				}
			}
		}
		*list = words
	}
	return true
}

// readEtcdRemoval reads the removal of a member, which may be the logging one.
func readEtcdRemoval(l *line) bool {
	y := l.ev.Symptom
	y.Peer = addAddresses(y.Peer, l.Record.Get("removed-remote-peer-urls"))
	if len(y.Peer) > 0 && len(y.Self) > 0 && y.Peer[0] == y.Self[0] {
		y.Sign, y.Self, y.Peer = model.SelfRemoved, y.Peer, nil
	}
	return true
}

// convertDecimalIDs converts member IDs to hexadecimal, for the few lines that print them in decimal.
func convertDecimalIDs(l *line) bool {
	y := l.ev.Symptom
	for _, list := range [...][]string{y.Self, y.Peer} {
		for i, w := range list {
			if n, err := strconv.ParseUint(w, 10, 64); err == nil {
				list[i] = strconv.FormatUint(n, 16)
			}
		}
	}

	if y.Sign == model.LeaderKnown && slices.Contains(y.Peer, "0") {
		y.Sign, y.Peer = model.LeaderLost, nil
	}
	return true
}

// splitPeerIDs turns a list of several peer IDs into members.
func splitPeerIDs(l *line) bool {
	y := l.ev.Symptom
	if ids := bytes.FieldsFunc(l.Record.Get("peer-ids"), func(r rune) bool { return strings.ContainsRune(", []", r) }); len(ids) > 1 {
		y.Peer = nil
		for _, id := range ids {
			l.member(false, id)
		}
	}
	l.quote()
	return true
}

// trimMergedNote removes the "[merged ...]" suffix of a deduplicated capnslog line.
func trimMergedNote(l *line) bool {
	if at := strings.Index(l.ev.Text, " [merged "); at >= 0 {
		l.ev.Text = l.ev.Text[:at]
	}
	return true
}

// markFatalStorageAsDeath treats a storage error at fatal or panic level as a process exit.
func markFatalStorageAsDeath(l *line) bool {
	if y := l.ev.Symptom; y.Sign == model.StorageBroken && l.Level == model.Fatal {
		y.Sign = model.Died
	}
	return true
}

// readEtcdClockDrift distinguishes clock drift from a slow link: a difference within the round-trip time is not drift.
func readEtcdClockDrift(l *line) bool {
	if rtt, ok := scan.Duration(l.Record.Get("rtt")); ok && (rtt > l.ev.Duration || rtt > time.Second/2) {
		l.ev.Symptom.Sign, l.ev.Duration = model.LinkSlow, rtt
	}
	return true
}

// readEtcdClusterIDs puts the two mismatched cluster IDs into the text.
func readEtcdClusterIDs(l *line) bool {
	theirs, ours := l.Record.Get("remote-peer-cluster-id"), l.Record.Get("local-member-cluster-id")
	if len(theirs) > 0 && len(ours) > 0 && !bytes.Equal(theirs, ours) && len(l.Record.Get("error")) == 0 {
		l.fill("text", slices.Concat([]byte("its cluster is "), theirs, []byte(", ours is "), ours))
	}
	return true
}

// readEtcdInitialCluster reads the initial cluster from a capnslog line.
func readEtcdInitialCluster(l *line) bool {
	initialCluster(l, l.get("urls"))
	return len(l.ev.Symptom.Members) > 0 || l.markNoise()
}

// etcdSteps are the steps of a traced request in which Raft works, or the
// request waits for Raft.
var etcdSteps = [...]string{"'process raft request'", "'agreement among raft nodes before linearized reading'", "'read index received'",
	"'applied index is now lower than readState.Index'"}

// readEtcdTrace leaves out a request that spent most of its time on the local
// database.
func readEtcdTrace(l *line) bool {
	if l.ev.Symptom.What == "compact" {
		return l.markNoise()
	}

	steps := l.Record.Get("steps")
	if len(steps) < 3 {
		return true
	}

	var raftTime, all time.Duration
	for step := range bytes.SplitSeq(steps, []byte(`","`)) {
		at := bytes.LastIndex(step, []byte("(duration: "))
		if at < 0 {
			continue
		}

		text, _, _ := bytes.Cut(step[at+len("(duration: "):], []byte(")"))
		d, ok := scan.Duration(text)
		if !ok {
			continue
		}

		all += d
		for _, name := range etcdSteps {
			if bytes.Contains(step, []byte(name)) {
				raftTime += d
				break
			}
		}
	}

	if all > 0 && raftTime*2 < all {
		return l.markNoise()
	}
	return true
}

// readEtcdOwnClient reads a line of etcd's embedded client, which shares the server's log. Errors that readEtcdClientError
// does not recognise are noise.
func readEtcdOwnClient(l *line) bool {
	return l.readEtcdClientError(l.Record.Get("error")) || l.markNoise()
}

// readEtcdHealth reads why etcd calls itself unhealthy. A list of checks names those
// that pass as well:
//
//	[+]data_corruption ok
//	[-]linearizable_read failed: etcdserver: no leader
func readEtcdHealth(l *line) bool {
	s := l.ev.Symptom
	text := []byte(l.ev.Text)
	if bytes.Contains(text, []byte("[-]")) {
		var failed []byte
		for check := range bytes.Lines(text) {
			if !bytes.HasPrefix(check, []byte("[+]")) {
				failed = append(failed, check...)
			}
		}
		text = failed
	}

	s.Trouble = scan.Trouble(text)
	text = bytes.ToLower(text)
	switch {
	case bytes.Contains(text, []byte("no leader")), bytes.Contains(text, []byte("no_leader")):
		s.Sign, s.What = model.NoLeaderKnown, "health"
	case bytes.Contains(text, []byte("nospace")):
		s.Sign, s.What = model.QuotaExceeded, "health"
	case s.Trouble == model.Corrupted:
		s.Sign, s.What = model.StorageBroken, "health"
	case s.Trouble == model.TimedOut:
		s.Sign, s.What = model.RequestFailed, "health"
	}
	return true
}

// readEtcdError reads the error field of a client's line.
func readEtcdError(l *line) bool { return l.readEtcdClientError(l.Record.Get("error")) }
