package parser

import "testing"

func TestMasker(t *testing.T) {
	const otlp = `{"resourceLogs":[{"scopeLogs":[{"logRecords":[{"timeUnixNano":"1772618400000000000","body":{"stringValue":"proposing"},` +
		`"attributes":[{"key":"node","value":{"intValue":"1"}},{"key":"user","value":{"stringValue":"ann"}}]}]}]}]}`

	for _, c := range []struct{ name, log, want string }{
		{"line ends", "up\r\nproposing node=1 user=ann\r\n\ndown", "up\r\nproposing node=1 user=***\r\n\ndown"},
		{"a number of JSON", `{"msg":"up","token":4711,"log":"{\"pwd\":12}"}`, `{"msg":"up","token":"***","log":"{\"pwd\":\"***\"}"}`},
		{"printed colours", "INF #033[1mproposing#033[0m #033[36muser=#033[0mann", "INF proposing user=***"},
		{"colours alone", "INF #033[1mstarted#033[0m", "INF #033[1mstarted#033[0m"},
		{"bytes of journald", `{"_PID":"7","MESSAGE":[112,119,100,61,97,49]}`, `{"_PID":"7","MESSAGE":"pwd=***"}`},
		{"pino's fields", "[10:00:00.000] INFO (7): sending message\n    data: {\n      \"user\": \"ann\"\n    }\n    node: 1\ndata: \"/var\"\n",
			"[10:00:00.000] INFO (7): sending message\n    data: \"***\"\n    node: 1\ndata: \"/var\"\n"},
		{"OpenTelemetry", otlp, "2026-03-04T10:00:00Z proposing node=1 user=***"},
	} {
		if got := string(NewMasker(nil).Mask([]byte(c.log))); got != c.want {
			t.Errorf("%s:\ngot  %q\nwant %q", c.name, got, c.want)
		}
	}
}
