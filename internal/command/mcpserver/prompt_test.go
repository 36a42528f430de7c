package mcpserver

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/report/redact"
)

func TestPromptAndMapping(t *testing.T) {
	dir := t.TempDir()
	writeFile(t, filepath.Join(dir, "cluster.log"), strings.NewReplacer("sending message", "out", "received message", "in").Replace(heartbeats("a")))

	c := connect(t, Options{Folders: []string{dir}})
	c.want("prompt", nil, "Write a YAML mapping", `^\[15\] .*msg="out" node=10\.9\.8\.1:7000`)
	connect(t, Options{Folders: []string{dir}, Redactor: redact.New("key")}).want("prompt", nil, `msg="out"`, `!10\.9\.8`)

	const mapping = `mapping: {every: ['node={node}', 'peer={peer}'], rules: [{is: append_sent, text: 'msg="out" {} entries={entries}'}]}`
	c.want("check", arguments{"mapping": mapping}, `^ +1 +15 +append_sent +node=10\.9\.8\.1:7000`)
	c.want("check", arguments{"mapping": strings.Replace(mapping, "entries=", "n=", 1)}, "^FAIL ", "matches no line")
	c.wantError("check", arguments{"mapping": strings.Replace(mapping, "append_sent", "push", 1)}, ":1:63: ")
}
