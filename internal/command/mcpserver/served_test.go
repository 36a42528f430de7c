package mcpserver

import (
	"os"
	"path/filepath"
	"testing"
)

func TestOnlyLogsAreServed(t *testing.T) {
	const line = "10:00:01 became leader\n"
	files := []struct {
		name, text string
		isServed   bool
	}{
		{"n1.log", "no time\n", true},
		{"token-server.log.1", line, true},
		{"messages", line, true},
		{"status.json", `{"leader":1}`, true},
		{"server.key", line, false},
		{"root-token", line, false},
		{".env", line, false},
		{"vault.hcl", `storage "raft" {}`, false},
		{"init.json", `{"unseal_keys_b64":["abc"]}`, false},
		{"peer", "raft\n-----BEGIN EC PRIVATE KEY-----\n", false},
	}

	dir := t.TempDir()
	for _, f := range files {
		if err := os.WriteFile(filepath.Join(dir, f.name), []byte(f.text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	list, err := openFolders([]string{dir})
	if err != nil {
		t.Fatal(err)
	}
	defer list.close()

	for _, f := range files {
		if _, err := list.find([]string{f.name}); (err == nil) != f.isServed {
			t.Errorf("%s: got %v", f.name, err)
		}
	}
}
