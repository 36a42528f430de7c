package screen

import (
	"strings"
	"testing"
)

func TestClientOutputKeepsItsReason(t *testing.T) {
	const call = "I=2 N=7, exit status 22: "
	padding := `"trace":"` + strings.Repeat("x", mostClientOutput) + `",`

	for output, want := range map[string]string{
		`{"error":"no leader"}`: `{"error":"no leader"}`,
		`{` + padding + `"error":"Internal Server Error","message":"no \"leader\"","path":"/kv"}`: `{… "error":"Internal Server Error",` +
			`"message":"no \"leader\""}`,
		`{"msg":"` + strings.Repeat("y", mostClientOutput) + `","error":"timed out"}`: `{… "error":"timed out"}`,
		padding: padding[:mostClientOutput-len(call)],
	} {
		if got := shortenClientOutput(call + output); got != call+want {
			t.Errorf("got %s, want %s", got, call+want)
		}
	}
}
