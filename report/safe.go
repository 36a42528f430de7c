package report

import "github.com/raftdiag/raftdiag/internal/logtext"

// Safe is log text as it may be shown: one line, without terminal escapes,
// control characters, text direction tricks or invalid UTF-8, and without the
// markers by which CI runners find commands in any place of a line.
//
// It is idempotent, and text without any of these comes back as it is.
func Safe(s string) string { return logtext.Safe(s) }
