package parser

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// A line's time comes from its header, not from a date in its message.
func TestDateInText(t *testing.T) {
	const stamp = "2024-05-06T10:11:12Z"
	for line, want := range map[string]string{
		"            Build Date: '2024-10-29 19:04:05 +0000 UTC'":                      "",
		"BuildTime: 2024-10-29T19:04:05Z":                                              "",
		`build_date="2024-10-29T19:04:05Z"`:                                            "",
		"Version: Vault v1.15.2, built 2023-11-06T11:33:28Z":                           "",
		"compiled on 2023-11-06 11:33:28 with gcc":                                     "",
		"     Active: active (running) since Mon 2024-04-08 10:11:12 UTC; 3 weeks ago": "",
		"Last login: Mon Apr  8 10:11:12 2024 from 192.0.2.7":                          "",
		"            Not After : Apr  8 10:11:12 2034 GMT":                             "",
		"-- Logs begin at Mon 2024-04-08 10:11:12 UTC. --":                             "",
		"we upgraded the servers 2024-04-08 10:11:12 and all was well":                 "",
		"alpha " + stamp + " listening on the port":                                    stamp,
		"alpha myapp: " + stamp + " listening on the port":                             stamp,
		"INFO  [main] " + stamp + " listening on the port":                             stamp,
		"Info: " + stamp + " listening on the port":                                    stamp,
		"alpha " + stamp + " the lease expires at 2031-01-01T00:00:00Z":                stamp,
	} {
		got := ""
		if at := Times([]string{line}, nil)[0]; at != model.NoStamp {
			got = at.String()
		}
		if got != want {
			t.Errorf("%s\ngot  %q\nwant %q", line, got, want)
		}
	}
}
