package errclass

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestOneTextHasOneClass(t *testing.T) {
	for _, c := range []struct{ text, trouble, inTransport string }{
		{" ", "", ""},
		{"something else", "unclear", ""},
		{"dial tcp 10.0.0.2:2380: connect: connection refused", "refused", "connection-refused"},
		{"Os { code: 111, kind: ConnectionRefused }", "refused", "connection-refused"},
		{`rpc failed:\nconnection refused`, "refused", "connection-refused"},
		{"dial tcp: lookup m2 on 10.0.0.53:53: read: connection refused", "name_unknown", "no-address"},
		{"dial tcp: lookup m2: operation was canceled", "cancelled", ""},
		{"net/http: TLS handshake timeout", "timed_out", "partition"},
		{"SslHandshakeTimeoutException: handshake timed out after 10000ms", "timed_out", "partition"},
		{"remote error: tls: bad certificate", "tls_other", "tls-failure"},
		{"tls: failed to verify certificate: x509: certificate has expired", "tls_expired", "tls-failure"},
		{"x509: certificate has exp>", "tls_expired", "tls-failure"},
		{"code = Unavailable desc = DEADLINE_EXCEEDED", "timed_out", "partition"},
		{"java.net.SocketTimeoutException", "timed_out", "partition"},
		{"java.io.EOFException", "closed", "connection-refused"},
		{"unexpected EOF", "closed", "connection-refused"},
		{"failed to decode message", "unclear", "undecodable"},
		{"json: cannot unmarshal string into Go value", "unclear", "undecodable"},
		{"{error,{badmatch,enospc}}", "disk_full", ""},
		{`truncate C:\data\raft.db: There is not enough space on the disk.`, "disk_full", ""},
		{"WAL error cannot be repaired: unexpected EOF", "corrupted", "undecodable"},

		// Parts of words, paths and keys are not errors.
		{"lastStableOffset is 7", "unclear", ""},
		{"open /home/geoff/wal: no such file or directory", "file_missing", ""},
		{"open /etc/certificates/ca.pem: permission denied", "permission_denied", ""},
		{"request failed: timeout=5s checksum=12", "unclear", ""},
		{"os error 1110", "unclear", ""},

		// A longer phrase hides the one inside it.
		{"requested index is unavailable due to compaction", "unclear", ""},
		{"connect: cannot assign requested address", "unclear", ""},
		{"bind: cannot assign requested address", "address_not_local", ""},
	} {
		if trouble, cause := Trouble(c.text).String(), Of(c.text).InTransport; trouble != c.trouble || cause != c.inTransport {
			t.Errorf("%q is %q and causes %q, want %q and %q", c.text, trouble, cause, c.trouble, c.inTransport)
		}
	}
}

func TestEveryPhraseGivesItsClass(t *testing.T) {
	for _, class := range Table.Classes {
		if !slices.Contains(model.Troubles(), cmp.Or(class.Trouble, class.Name)) {
			t.Errorf("%s has no trouble", class.Name)
		}
		for _, words := range class.Words {
			text := "failed: " + strings.TrimSuffix(words, "*") + "."
			if got := Of(text).Name; got != class.Name || Of(strings.ToUpper(text)).Name != got {
				t.Errorf("%q is %q, want %s in any case", text, got, class.Name)
			}
		}
	}
}

func TestEveryTroubleHasOneRow(t *testing.T) {
	for _, name := range model.Troubles() {
		if trouble, _ := model.TroubleByName(name); For(trouble).Name != name {
			t.Errorf("errors.yaml has no class %s", name)
		}
	}
}

func TestMayBeOfHandler(t *testing.T) {
	for text, want := range map[string]bool{
		"position is past the end":          true,
		"KeyError":                          false,
		"the call has failed":               false,
		"no route to host":                  false,
		"it raised, and the exception was:": false,
	} {
		if MayBeOfHandler(text) != want {
			t.Errorf("%q: want %t", text, want)
		}
	}
}
