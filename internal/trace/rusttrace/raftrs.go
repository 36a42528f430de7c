package rusttrace

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
)

// A hook adds statements around some methods. In them, call is the Call of hooks/raftrs.rs, out is the result, $raft is the
// Raft value, and $1 and $2 are the method's parameters.
type hook struct{ owner, methods, before, after string }

const (
	readBack  = "call.read_back(&$raft);"
	putResult = "call.result(&out);"
)

// raftHooks must all apply, because a call that is not recorded looks like a call that the program omits.
var raftHooks = []hook{
	{"RawNode", "new", "call.config($1);", putResult + "if let Ok(n) = &mut out { n.raft.raftdiag = call.started(&n.raft); }"},
	{"RawNode", "tick ping transfer_leader read_index advance_apply advance_apply_to", "", ""},
	{"RawNode", "campaign propose propose_conf_change", readBack, putResult},
	{"RawNode", "request_snapshot", "", putResult},
	{"RawNode", "step", readBack + `call.put("message", &$1);`, putResult},
	{"RawNode", "apply_conf_change", "", putResult + "call.reconfigured(&$raft);"},
	{"RawNode", "has_ready", "call.polls();", `call.flag("has", out);`},
	{"RawNode", "ready", readBack, "out.light.raftdiag = call.ready(&$raft, &out);"},
	{"RawNode", "advance advance_append", "call.advance(&$1);" + readBack, "out.raftdiag = call.light(&out);"},
	{"RawNode", "advance_append_async", "call.advance(&$1);", ""},
	{"RawNode", "on_persist_ready", readBack + `call.put("number", $1);`, ""},
	{"RawNode", "report_unreachable", `call.put("peer", $1);`, ""},
	{"RawNode", "report_snapshot", `call.put("peer", $1); call.flag("failed", $2 == SnapshotStatus::Failure);`, ""},

	// Programs also reach these through the public field RawNode.raft.
	{"Raft", "tick become_leader become_candidate become_follower commit_apply", "", ""},
	{"Raft", "step", readBack + `call.put("message", &$1);`, putResult},
	{"Raft", "apply_conf_change", "", putResult + "call.reconfigured(&$raft);"},

	{"Ready", "hs snapshot entries take_entries read_states take_read_states committed_entries take_committed_entries " +
		"messages take_messages persisted_messages take_persisted_messages", "", ""},
	{"LightReady", "committed_entries take_committed_entries messages take_messages", "", ""},
}

// traceNames are the trace's names for operations and parts of a Ready, where they differ from the method's.
var traceNames = map[string]string{
	"advance_append_async": "advance_async",
	"on_persist_ready":     "persisted",
	"advance_apply_to":     "advance_apply",
	"commit_apply":         "advance_apply",
	"hs":                   "hard_state",
}

// raftFields are inserted after the first match of their anchor.
var raftFields = []struct{ file, name, anchor, text string }{
	{"raw_node.rs", "LightReady (hint: tracing needs raft 0.6 or later)", `pub struct LightReady \{`, "raftdiag: crate::raftdiag::Batch,"},
	{"raft.rs", "struct Raft", `pub struct Raft<[^{]*\{`, "pub(crate) raftdiag: crate::raftdiag::Node,"},
	{"raft.rs", "constructor of Raft", `= (?:Raft|Self) \{`, "raftdiag: Default::default(),"},
}

func hookRaftRS(s source) (err error) {
	for _, f := range raftFields {
		text := s[f.file]
		at := regexp.MustCompile(f.anchor).FindStringIndex(text)
		if at == nil {
			return fmt.Errorf("%s has no %s", f.file, f.name)
		}
		s[f.file] = text[:at[1]] + f.text + text[at[1]:]
	}

	for _, h := range raftHooks {
		file := "raw_node.rs"
		if h.owner == "Raft" {
			file = "raft.rs"
		}

		for method := range strings.FieldsSeq(h.methods) {
			if s[file], err = h.insert(s[file], method); err != nil {
				return err
			}
		}
	}

	// A fork's own way to empty a Ready would go unrecorded. Hooked methods now start with an attribute.
	for _, owner := range []string{"Ready", "LightReady"} {
		if m, ok := findMethod(s["raw_node.rs"], owner, `(?:take|into|drain)_\w+`); ok {
			return fmt.Errorf("%s has an unknown accessor: %s", owner, strings.TrimRight(s["raw_node.rs"][m.start:m.body], " {"))
		}
	}

	const constructor = "pub fn with_default_logger" // it calls new, and must pass the program's line on
	s["raw_node.rs"] = strings.Replace(s["raw_node.rs"], constructor, "#[track_caller] "+constructor, 1)

	modules := map[string]string{"raftdiag": "raftrs.rs"}
	for _, part := range []string{"json", "ring", "restart", "checkpoint"} {
		modules["raftdiag_"+part] = "raftrs_" + part + ".rs"
	}
	return s.addHooks(modules)
}

// A span has the offsets of a method's signature, its body and its closing brace.
type span struct{ start, body, end int }

// findMethod finds a public method. It relies on rustfmt's layout: a block ends at the first brace that has the indentation of its
// first line.
func findMethod(text, owner, namePattern string) (_ span, ok bool) {
	impls := regexp.MustCompile(`(?s)\nimpl(?:<[^\n]*>)? ` + owner + `[< ].*?\n\}`)
	signature := regexp.MustCompile(`(\n[ \t]+)pub fn ` + namePattern + `[(<][^{]*\{`)

	for _, impl := range impls.FindAllStringIndex(text, -1) {
		offset := impl[0]
		block := text[offset:impl[1]]
		m := signature.FindStringSubmatchIndex(block)
		if m == nil {
			continue
		}

		indent := block[m[2]:m[3]]
		start, body := m[3], m[1]
		if length := strings.Index(block[body:], indent+"}"); length >= 0 {
			return span{start: offset + start, body: offset + body, end: offset + body + length + len(indent)}, true
		}
	}
	return span{}, false
}

func (h hook) insert(text, method string) (string, error) {
	m, ok := findMethod(text, h.owner, method)
	if !ok {
		return "", fmt.Errorf("it has no method %s::%s", h.owner, method)
	}

	signature, body := text[m.start:m.body], text[m.body:m.end]
	switch h.owner {
	case "Ready":
		body = access("self.light", method) + body
	case "LightReady":
		body = access("self", method) + body
	default:
		body = h.around(method, signature, body)
	}
	return text[:m.start] + "#[track_caller] " + signature + body + text[m.end:], nil
}

// access returns the statement that records the use of an accessor:
//
//	pub fn take_messages(&mut self) -> R {  =>  ... -> R { let _scope = self.raftdiag.access("take", "messages");
func access(lightReady, method string) string {
	op := "borrow"
	part, isTaken := strings.CutPrefix(method, "take_")
	if isTaken {
		op = "take"
	}
	return fmt.Sprintf("let _scope = %s.raftdiag.access(%q, %q);", lightReady, op, cmp.Or(traceNames[part], part))
}

// around puts the body in a closure. That catches early returns, and keeps #[track_caller] from moving the library's own
// panics to the program's line. Without adding a line,
//
//	pub fn tick(&mut self) -> bool { BODY }
//
// becomes
//
//	#[track_caller] pub fn tick(&mut self) -> bool {
//		let mut scope = self.raft.raftdiag.call("tick", "tick");
//		if let Some(call) = &mut scope.call { BEFORE }
//		let mut out = scope.run(|| -> bool { BODY });
//		if let Some(call) = &mut scope.call { AFTER }
//		out
//	}
func (h hook) around(method, signature, body string) string {
	names := []string{"$raft", "self.raft"}
	if h.owner == "Raft" {
		names[1] = "(*self)"
	}

	_, parameters, _ := strings.Cut(signature, "(")
	for i, p := range regexp.MustCompile(`(\w+): `).FindAllStringSubmatch(parameters, -1) {
		names = append(names, fmt.Sprint("$", i+1), p[1])
	}

	_, returns, _ := strings.Cut(signature, "->")
	returns, _, _ = strings.Cut(returns, "\n") // a where clause may follow
	returns = cmp.Or(strings.Trim(returns, " \r{"), "()")

	scope := fmt.Sprintf("$raft.raftdiag.call(%q, %q)", cmp.Or(traceNames[method], method), method)
	after := h.after + "call.state(&$raft);"
	switch method {
	case "new":
		scope = "crate::raftdiag::Scope::creation($1)"
		after = h.after
	case "has_ready":
		scope = "$raft.raftdiag.poll()"
	}

	const ifRecorded = "if let Some(call) = &mut scope.call "
	fill := strings.NewReplacer(names...).Replace
	return fill("let mut scope = "+scope+"; "+ifRecorded+"{"+h.before+"} let mut out = scope.run(|| -> "+returns+" {") +
		body + fill("}); "+ifRecorded+"{"+after+"} out")
}
