package mcpserver

import (
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag/parser/intake"
)

// A folder of logs often has keys and settings too. Whatever the server reads can reach the assistant's provider, and a log can tell
// the assistant which file to ask for. So it reads only files that look like logs, even if a call names another.

var (
	logName     = regexp.MustCompile(`(?i)\.(?:log|out|err|jsonl|ndjson|trace|gz|zst|xz|bz2|tar|tgz|zip)(?:[.-][\d.T_-]+)?$|^std(?:out|err)$`)
	privateName = regexp.MustCompile(`(?i)(?:^|[^a-z])(?:keys?|keyring|tokens?|secrets?|passw(?:or)?ds?|credentials?|kubeconfig)` +
		`(?:$|[^a-z])|^id_|\.(?:env|hcl|properties|tfstate|tfvars|p12|pfx|jks|keystore)$`)

	// logText matches a time of day, or a word that a status output or a log without times has.
	logText = regexp.MustCompile(`\d:\d\d:\d\d|(?i:\bterm\b|leader|raft|<testsuite)`)
)

// isServed reports whether a file below a root looks like a log or a status output.
func isServed(root *os.Root, below string) bool {
	name, ext := filepath.Base(below), filepath.Ext(below)
	switch {
	case strings.Contains("/"+filepath.ToSlash(below), "/."):
		return false
	case logName.MatchString(name):
		return true
	case privateName.MatchString(name), intake.NoLog(ext) && ext != ".xml": // JUnit's
		return false
	}

	file, err := root.Open(below)
	if err != nil {
		return true // reading it reports the error
	}
	defer file.Close()

	const headBytes = 16 << 10
	head, _ := io.ReadAll(io.LimitReader(file, headBytes)) // a directory of logs may have any file
	return logText.Match(head) && !strings.Contains(string(head), "PRIVATE KEY-----")
}
