package redact

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
)

// The fields in this file are known to hold names or the text of errors. Their values are learned whatever their form.

// TapCall learns the names, addresses and errors of a traced call into a library. Several goroutines may call it at once.
func (r *Redactor) TapCall(e *model.Event) {
	if e.Trace.Call == nil {
		return
	}

	// Nearly all calls are steps and Readys, which have none of these keys.
	text := *e.Trace.Call
	if !strings.Contains(text, `"name":`) && !strings.Contains(text, `"address":`) && !strings.Contains(text, `"error":`) {
		return
	}

	call := gjson.Parse(strings.Clone(text)) // it may alias the reader's buffer
	r.mu.Lock()
	defer r.mu.Unlock()

	for _, server := range append(call.Get("servers").Array(), call) {
		r.LearnNode(server.Get("name").Str)
		r.LearnNode(server.Get("address").Str)
	}
	r.learnError(call.Get("error").Str)
}

// errorOf returns the error of the user's program that an event carries, or "". Servers word their own errors, and the rules that
// read them need those words.
func errorOf(e *model.Event) string {
	switch e.Kind {
	case model.ApplyFailed, model.StorageFailed, model.SnapshotFailed, model.SendFailed, model.StepFailed, model.ProposalDropped:
		if e.Trace.Seq != 0 {
			return e.Text
		}
	case model.SymptomSeen:
		// openraft says what it was doing, and then prints the error of the user's storage or state machine.
		if e.Symptom != nil && strings.HasPrefix(e.Symptom.Condition, "openraft/") && strings.HasPrefix(e.Text, "when ") {
			_, reason, _ := strings.Cut(e.Text, "): ")
			return reason
		}
	}
	return ""
}

var quotedValue = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)

// splitNode returns the names in the identifier of a node. openraft prints a node as a struct of the user's, in which any string may
// be a host: BasicNode { addr: "db7:9000" }.
func splitNode(w string) (names []string) {
	if !strings.ContainsAny(w, "{(") || !strings.Contains(w, `"`) {
		return []string{w}
	}

	for _, value := range quotedValue.FindAllString(w, -1) {
		if name, err := strconv.Unquote(value); err == nil {
			names = append(names, name)
		}
	}
	return names
}
