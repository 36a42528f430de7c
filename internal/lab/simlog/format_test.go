package simlog

import (
	"log/slog"
	"testing"
	"time"
)

// The fast path agrees with package time, also where the fraction has leading zeros.
func TestTimeFormats(t *testing.T) {
	for _, f := range []TimeFormat{Milliseconds, Microseconds, Nanoseconds} {
		for _, fraction := range []int{0, 7, 7_000, 7_000_000, 999_999_999} {
			at := time.Date(2026, 1, 2, 3, 4, 5, fraction, time.FixedZone("", 3600))
			if got, want := string(f.Append([]byte("at "), at)), "at "+at.UTC().Format(string(f)); got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		}
	}
}

func TestGoFormats(t *testing.T) {
	r := Record{
		Time: time.Date(2026, 1, 2, 3, 4, 5, 6e6, time.UTC), Level: slog.LevelWarn, Logger: "app", Tag: "002a", Text: "100% failed",
		Fields: []slog.Attr{slog.Uint64("to", 2), slog.String("error", "no route")},
	}

	for form, want := range map[string]string{
		"default": "raft2026/01/02 03:04:05 WARN: 100% failed",
		"slog":    `time=2026-01-02T03:04:05.006Z level=WARN msg="100% failed" to=2 error="no route"`,
		"console": "2026-01-02T03:04:05.006Z\twarn\tapp\traft/logger.go:42\t100% failed\t" + `{"to": 2, "error": "no route"}`,
		"fabric":  `2026-01-02 03:04:05.006 UTC 002a WARN [orderer.consensus.etcdraft] app -> 100% failed to=2 error="no route"`,
		"epoch": `{"level":"warn","ts":1767323045.006000,"logger":"app","caller":"raft/logger.go:42",` +
			`"msg":"100% failed","to":2,"error":"no route"}`,
	} {
		if got := goFormats[form].Sprint(r); got != want {
			t.Errorf("%s:\ngot  %s\nwant %s", form, got, want)
		}
	}
}
