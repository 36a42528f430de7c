package secrets

import (
	"strings"
	"testing"
)

func checkHide(t *testing.T, line string) {
	t.Helper()
	got, want := Hide(unmark(line)), unmark(credential.ReplaceAllString(line, Mask))
	if got != want || Hide(got) != got {
		t.Errorf("got  %s\nthen %s\nwant %s", got, Hide(got), want)
	}
}

// Hide masks what MaskCredentials does, apart from identifiers.
func TestHideMasksCredentials(t *testing.T) {
	for _, line := range lines {
		if strings.Contains(line, "arn:") {
			line = unmark(line)
		}
		checkHide(t, strings.Replace(line, "⟦Some⟧", "Some", 1))
	}

	for line := range strings.SplitSeq(`Post "https://⟦bob:hunter2⟧@n2/raft?token=⟦abc⟧": connection refused
{"error":"dial redis:\/\/⟦:hunter2⟧@n2"}
apiKey=⟦ZZQWERTY⟧, user=bob
dial nats://⟦s3cr3t⟧@n2:4222
cannot log in with password=⟦hunter⟧: connection refused.
password: ⟦hunter⟧ user=bob
password = ⟦hunter⟧ was refused
password: ⟦CorrectHorse⟧
DB_PASSWORD: ⟦hunter⟧ was refused
etcdctl --password ⟦hunter⟧ get
bad token: ⟦f81d4fae7dec⟧ was revoked
cannot resolve token: password=⟦hunter2⟧
{"error":"bad token: ⟦abc1=⟧"}
got ⟦s.0123456789abcdefghijklmn⟧
Post "https://⟦bob:hunt⟧...
Post "https://⟦bob:1hunt⟧…
Post "https://⟦bob:hunt⟧
rejected ⟦eyJhbGci.eyJzd⟧…
TestToken::test_put[password=⟦hunter2⟧]
rejected ⟦ghp_0123⟧...`, "\n") {
		checkHide(t, line)
	}

	if got := Hide("\x1b[3mpassword\x1b[0m\x1b[2m=\x1b[0mhunter2"); got != "password=***" {
		t.Errorf("got %q", got)
	}
}

func TestHideKeepsOrdinaryText(t *testing.T) {
	for line := range strings.SplitSeq(`failed to renew token: permission denied
RequestHeader(apiKey=BEGIN_QUORUM_EPOCH, apiVersion=0, clientId=raft-client-2)
{api_key=52,api_version=0}
failed to get token: Post "https://n2:8200/v1/auth": EOF
cannot load credentials: x509: certificate has expired
cannot read private key: /etc/kv/peer.key
cannot resolve token: err="EOF"
refresh token: 403 Forbidden
read token: i/o timeout
token: java.io.IOException: Broken pipe
get credentials: NoCredentialProviders
invalid token: expired.
failed to encrypt: cipher: message authentication failed
the password is incorrect, and the password is too short
Basic authentication failed; Bearer token missing
--token is required
secret "etcd-tls-0" not found
Unexpected token '<' in JSON
auth=true token=<nil> password=$PASSWORD --token <token>
{"initial-cluster-token":"etcd-cluster-1"} fencing_token=41
cannot reach akka://kv@n2:2552, or pull docker://etcd:3.5@sha256:0f
kv::auth::token::refresh failed in TestToken::test_put
Get "https://n2:23...
Get "https://n2:...
dial http://[::1]:2380
dial http://n2:2380
Node 1 cannot reach http://n2:2380.
parse "http://n2:raft": invalid port
0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
`+"\x1b[1mtoken\x1b[0m renewed", "\n") {
		checkHide(t, line)
	}
}

// A JSON report may quote a hundred thousand such lines, and the expressions take 50 µs for each.
func TestStatementsNeedNoExpression(t *testing.T) {
	for _, line := range []string{
		`{"level":"INFO","msg":"sending message","node":2,"peer":1,"type":"AppendEntriesReply","term":1,"success":true}`,
		`received message node=1 peer=2 type=InstallSnapshotReply term=1 prev_log_index=1234567`,
	} {
		if hasHint(line) || mayHaveBareSecret(line) {
			t.Errorf("%s looks as if it had a credential", line)
		}
	}
}

func TestHideFindsSecretsWithoutHint(t *testing.T) {
	for _, line := range []string{
		"login with ⟦s." + strings.Repeat("Ab3", 8) + "⟧ failed",
		"user ⟦SU" + strings.Repeat("QZ27", 14) + "⟧ is unknown",
		"first line\n  ⟦" + strings.Repeat("Qz2/", 16) + "⟧\nlast line",
		"⟦" + strings.Repeat("Qz2", 6) + "x=⟧",
	} {
		checkHide(t, line)
	}
}
