package mcpserver

import (
	"bytes"
	"path/filepath"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/report/redact"
)

// An assistant names a kind of line that raftdiag does not know, and raftdiag checks that by the counts.
func TestMapping(t *testing.T) {
	dir := t.TempDir()
	for _, f := range paperraft.Simulate(paperraft.Draw(198)).Logs() {
		text := bytes.ReplaceAll(f.Data, []byte(`"received AppendEntries reply"`), []byte(`"wuka"`))
		text = bytes.ReplaceAll(text, []byte(`"msg":"wuka",`), []byte(`"msg":"wuka","host":"10.9.8.7",`))
		writeFile(t, filepath.Join(dir, f.Name), string(bytes.ReplaceAll(text, []byte(`"term"`), []byte(`"zoka"`))))
	}

	c := connect(t, Options{Folders: []string{dir}})
	c.want("formats", nil, `^\d+ x "wuka" is not read`, `"sending AppendEntries" is read as sent MsgApp, verified`,
		`^  nodes: \d: \d+ until 10:`,
		"No kind of line is read as a received response")
	c.want("diagnose", nil, "!failure_point=no-quorum")

	right := arguments{"mapping": "fields: {texts: {wuka: response_received}, keys: {zoka: term}}"}
	c.want("diagnose", right, "failure_point=no-quorum")
	c.want("formats", right, `"wuka" is read as received MsgAppResp, verified`, "^The reading is verified")

	c.want("diagnose", arguments{"mapping": "fields: {texts: {wuka: append_received}, keys: {zoka: term}}"},
		`contradict the mapping "wuka":\s+append_received`, "!state=fine")
	c.wantError("diagnose", arguments{"mapping": "fields: {texts: {wuka: heard}}"}, `"wuka" cannot mean "heard"`)
	c.wantError("diagnose", arguments{"mapping": "dialects: [{name: x, rules: [{text: wuka, kind: proposing}]}]"}, "only the section fields")

	connect(t, Options{Folders: []string{dir}, Redactor: redact.New("key")}).want("formats", nil, "wuka", `!10\.9\.8\.7`)
}
