package parser

import (
	"bytes"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/storageerr"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// troubleWords are the words of operating systems, Go, Rust, Java and of
// common libraries for the classes of errors; the first that an error holds
// decides. Words are in lower case.
var troubleWords = slices.Concat([]troubleWord{
	{"certificate has exp", raftdiag.TLSExpired}, // also where a pager cut the line
	{"certificate is not yet valid", raftdiag.TLSExpired},
	{"not yet valid", raftdiag.TLSExpired},
	{"expired certificate", raftdiag.TLSExpired},
	{"certificate expired", raftdiag.TLSExpired},
	{"certificateexpiredexception", raftdiag.TLSExpired},
	{"certificatenotyetvalidexception", raftdiag.TLSExpired},
	{"unable to find valid certification path", raftdiag.TLSAuthority},
	{"does not chain with any of the trust anchors", raftdiag.TLSAuthority},
	{"no subject alternative", raftdiag.TLSHost},
	{"no name matching", raftdiag.TLSHost},
	{"certificate signed by unknown authority", raftdiag.TLSAuthority},
	{"unknown certificate authority", raftdiag.TLSAuthority},
	{"unknown authority", raftdiag.TLSAuthority},
	{"unknownissuer", raftdiag.TLSAuthority},
	{"unable to get local issuer", raftdiag.TLSAuthority},
	{"certificate is valid for", raftdiag.TLSHost},
	{"doesn't contain any ip sans", raftdiag.TLSHost},
	{"does not match any of dnsnames", raftdiag.TLSHost},
	{"not valid for any names", raftdiag.TLSHost},
	{"failed to verify certificate", raftdiag.TLSOther},
	{"handshake timeout", raftdiag.TimedOut}, // nothing came back, so no certificate was seen
	{"handshake timed out", raftdiag.TimedOut},
	{"certificate", raftdiag.TLSOther},
	{"tls:", raftdiag.TLSOther},
	{"ssl handshake", raftdiag.TLSOther},
	{"sslhandshake", raftdiag.TLSOther},
	{"tls handshake", raftdiag.TLSOther},
	{"server gave http response to https client", raftdiag.TLSOther},
	{"first record does not look like a tls", raftdiag.TLSOther},
	{"malformed http response", raftdiag.TLSOther},
	{"cluster id mismatch", raftdiag.ClusterMismatch},
	{"cluster id is mismatch", raftdiag.ClusterMismatch},
	{"cluster-id mismatch", raftdiag.ClusterMismatch},
	{"clusterid mismatch", raftdiag.ClusterMismatch},
	{"different cluster id", raftdiag.ClusterMismatch},
	{"member has been permanently removed", raftdiag.PeerRemoved},
	{"member has been removed", raftdiag.PeerRemoved},
	{"the member has been", raftdiag.PeerRemoved},
	{"doesn't match server cluster id", raftdiag.ClusterMismatch},
	{"doesn't match server node id", raftdiag.PeerMismatch},
	{"permanently removed from the cluster", raftdiag.PeerRemoved},
	{"was decommissioned", raftdiag.PeerRemoved},
	{"has been removed", raftdiag.PeerRemoved},
	{"a not a member of the etcd cluster", raftdiag.PeerRemoved}, // k3s
	{"not a member of the etcd cluster", raftdiag.PeerRemoved},
	{"store is tombstone", raftdiag.PeerRemoved},
	{"server id mismatch", raftdiag.PeerMismatch},
	{"unmatch", raftdiag.PeerMismatch},
	{"wrong node", raftdiag.PeerMismatch},
	{"incompatible", raftdiag.VersionMismatch},
	{"unsupported version", raftdiag.VersionMismatch},
	{"unsupported protocol", raftdiag.VersionMismatch},
	{"version mismatch", raftdiag.VersionMismatch},
	{"version compatibility check failed", raftdiag.VersionMismatch},
	{"no address for", raftdiag.AddressUnknown},
	{"unknown peer", raftdiag.AddressUnknown},
	{"operation was canceled", raftdiag.Cancelled},
	{"dial tcp: lookup ", raftdiag.NameUnknown}, // what follows tells of the name server, not of the peer
	{"connection refused", raftdiag.Refused},
	{"actively refused", raftdiag.Refused},
	{"error 111", raftdiag.Refused}, // the number on Linux
	{"econnrefused", raftdiag.Refused},
	{"connection reset", raftdiag.Reset},
	{"broken pipe", raftdiag.Reset},
	{"econnreset", raftdiag.Reset},
	{"connection aborted", raftdiag.Reset},
	{"no route to host", raftdiag.NoRoute},
	{"network is unreachable", raftdiag.NoRoute},
	{"host is unreachable", raftdiag.NoRoute},
	{"host is down", raftdiag.NoRoute},
	{"no such host", raftdiag.NameUnknown},
	{"host not found", raftdiag.NameUnknown},
	{"failed to resolve host", raftdiag.NameUnknown},
	{"unable to resolve host", raftdiag.NameUnknown},
	{"nxdomain", raftdiag.NameUnknown},
	{"name resolution", raftdiag.NameUnknown},
	{"server misbehaving", raftdiag.NameUnknown},
	{"name or service not known", raftdiag.NameUnknown},
	{"unknownhost", raftdiag.NameUnknown},
	{"unresolvedaddress", raftdiag.NameUnknown},
	{"name resolver error", raftdiag.NameUnknown},
	{"failed to lookup address", raftdiag.NameUnknown},
	{"no address associated with", raftdiag.NameUnknown},
	{"nodename nor servname", raftdiag.NameUnknown},
}, allOf(raftdiag.DiskFull, storageerr.Full), allOf(raftdiag.DiskBroken, storageerr.Broken), []troubleWord{
	{"parse peers.json", raftdiag.UnclearTrouble}, // written by hand, to recover
}, allOf(raftdiag.Corrupted, storageerr.Corrupt), []troubleWord{
	{"permission denied", raftdiag.PermissionDenied},
	{"accessdeniedexception", raftdiag.PermissionDenied},
	{"unauthorized", raftdiag.PermissionDenied},
	{"i/o timeout", raftdiag.TimedOut},
	{"io timeout", raftdiag.TimedOut},
	{"timeout", raftdiag.TimedOut},
	{"timed out", raftdiag.TimedOut},
	{"deadline exceeded", raftdiag.TimedOut},
	{"deadline has elapsed", raftdiag.TimedOut},
	{"deadline_exceeded", raftdiag.TimedOut},
	{"timedout", raftdiag.TimedOut},
	{"deadlineexceeded", raftdiag.TimedOut},
	{"context canceled", raftdiag.Cancelled},
	{"cancelled", raftdiag.Cancelled},
	{"canceled", raftdiag.Cancelled},
	{"use of closed network connection", raftdiag.Closed},
	{"server closed", raftdiag.Closed},
	{"transport is closing", raftdiag.Closed},
	{"connection closed", raftdiag.Closed},
	{"socket closed", raftdiag.Closed},
	{"connection_closed", raftdiag.Closed},
	{"pipeline closed", raftdiag.Closed},
	{"already shutdown", raftdiag.Closed},
	{"transport shutdown", raftdiag.Cancelled},
	{"rpc layer closed", raftdiag.Cancelled},
	{"stream closed", raftdiag.Closed},
	{"unexpected eof", raftdiag.Closed},
	{"eof", raftdiag.Closed},
	{"too large", raftdiag.TooLarge},
	{"buffer is full", raftdiag.BufferFull},
	{"queue is full", raftdiag.BufferFull},
	{"buffer full", raftdiag.BufferFull},
	{"overloaded", raftdiag.BufferFull},
	{"failed to connect to all addresses", raftdiag.UnclearTrouble}, // whatever keeps gRPC from connecting
	{"connectexception", raftdiag.Unavailable},                      // Java, without the reason
	{"not running", raftdiag.Unavailable},
	{"index is unavailable", raftdiag.UnclearTrouble}, // of the node's own log, as etcd's library says it
	{"unavailable", raftdiag.Unavailable},
	{"address already in use", raftdiag.PortInUse},
	{"only one usage of each socket address", raftdiag.PortInUse},
	{"connect: cannot assign requested address", raftdiag.UnclearTrouble}, // no local port is left
	{"cannot assign requested address", raftdiag.AddressNotLocal},
	{"too many open files", raftdiag.TooManyFiles},
	{"cannot allocate memory", raftdiag.OutOfMemory},
	{"out of memory", raftdiag.OutOfMemory},
	{"outofmemoryerror", raftdiag.OutOfMemory},
	{"file already locked", raftdiag.FileLocked},
	{"overlappingfilelockexception", raftdiag.FileLocked},
	{"nosuchfileexception", raftdiag.FileMissing},
	{"no such file or directory", raftdiag.FileMissing},
	{"cannot find the file specified", raftdiag.FileMissing},
	{"cannot find the path specified", raftdiag.FileMissing},
	{",eacces}", raftdiag.PermissionDenied}, // Erlang prints the names of the system's errors
	{",emfile}", raftdiag.TooManyFiles},
	{",enomem}", raftdiag.OutOfMemory},
	{",enoent}", raftdiag.FileMissing},
	{"eaddrinuse", raftdiag.PortInUse},
	{"eaddrnotavail", raftdiag.AddressNotLocal},
	{"ehostunreach", raftdiag.NoRoute},
	{"is sealed", raftdiag.Sealed},
	{"no cluster leader", raftdiag.LeaderUnknown},
	{"active cluster node not found", raftdiag.LeaderUnknown},
	{"no leader", raftdiag.LeaderUnknown},
})

type troubleWord struct {
	words   string
	trouble raftdiag.Trouble
}

func allOf(t raftdiag.Trouble, texts []string) (list []troubleWord) {
	for _, words := range texts {
		list = append(list, troubleWord{words, t})
	}
	return list
}

var troubleIndex = newTroubleIndex()

func newTroubleIndex() *template.Index {
	texts := make([]string, len(troubleWords))
	for i, t := range troubleWords {
		texts[i] = t.words
	}
	return template.NewIndex(texts)
}

// troubleOf is the class of an error by its words: UnclearTrouble for an error
// of no known class, NoTrouble for no words at all.
func troubleOf(text []byte) raftdiag.Trouble {
	if len(bytes.TrimSpace(text)) == 0 {
		return raftdiag.NoTrouble
	}
	var space [8]int32
	var room [256]byte
	lower := room[:0]
	if len(text) <= len(room) && ascii.Valid(text) {
		for _, c := range text {
			if c >= 'A' && c <= 'Z' {
				c += 'a' - 'A'
			}
			lower = append(lower, c)
		}
	} else {
		lower = bytes.ToLower(text)
	}
	found := troubleIndex.Find(lower, space[:0])
	if len(found) == 0 {
		return raftdiag.UnclearTrouble
	}
	return troubleWords[found[0]].trouble
}
