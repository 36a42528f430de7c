package rusttrace

import (
	"errors"
	"regexp"
	"strings"
)

// hookOpenraft redirects the library's use of the crate tracing to hooks/openraft.rs:
//
//	tracing::debug!("x")            =>  crate::raftdiag::log_at!(DEBUG, "x")
//	tracing::debug_span!("x")       =>  crate::raftdiag::span_at!(DEBUG, "x")
//	tracing::enabled!(Level::DEBUG) =>  true
//	C::spawn(task)                  =>  crate::raftdiag::spawn!(C::spawn, task)
//	write!(f, "normal:{}", data)    =>  crate::raftdiag::payload(f, format_args!("normal:{}", data))
//	use tracing::Span;              =>  use crate::raftdiag::Span;
func hookOpenraft(s source) error {
	// That span carries the node's ID, without which the lines of one process cannot be told apart.
	if !strings.Contains(s["raft/mod.rs"], `"RaftCore"`) {
		return errors.New("raft/mod.rs has no span RaftCore (hint: tracing needs openraft 0.9 or later)")
	}

	type edit struct{ pattern, template string }
	edits := []edit{
		{`\btracing::span!`, "crate::raftdiag::new_span!"},
		{`\btracing::enabled!\(Level::DEBUG\)`, "true"},
		{`\b((?:C|C::AsyncRuntime)::spawn)\(`, "crate::raftdiag::spawn!($1, "},
		{`\bwrite!\(f, ("normal:\{[:?]*\}", \w+)\)`, "crate::raftdiag::payload(f, format_args!($1))"},
	}

	for _, level := range []string{"trace", "debug", "info", "warn", "error"} {
		argument := "(" + strings.ToUpper(level) + ", "
		edits = append(edits, edit{`\b(?:tracing::)?` + level + `_span!\(`, "crate::raftdiag::span_at!" + argument})
		if level != "trace" {
			edits = append(edits, edit{`\btracing::` + level + `!\(`, "crate::raftdiag::log_at!" + argument})
		}
	}
	edits = append(edits, edit{`\btracing(?:_futures)?::(Span\b|Instrument\b|\{)`, "crate::raftdiag::$1"})

	for _, e := range edits {
		pattern := regexp.MustCompile(e.pattern)
		for name, text := range s {
			if strings.HasSuffix(name, ".rs") {
				s[name] = pattern.ReplaceAllString(text, e.template)
			}
		}
	}

	return s.addHooks(map[string]string{"raftdiag": "openraft.rs"})
}
