package watch

import (
	"bytes"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"unicode"

	"github.com/raftdiag/raftdiag/model"
)

// writeMetrics responds in Prometheus' text format, version 0.0.4. The state is that of the newest alert, so that all
// alerting channels agree.
func (s *Server) writeMetrics(w http.ResponseWriter) {
	s.mu.Lock()
	u, alert, alerts := s.update, s.alert, s.alerts
	s.mu.Unlock()

	var m metrics
	var state model.AnswerState
	if alert != nil {
		state = alert.State
	}
	if u.Final && state != model.Down { // the server outlasts a pipe that has ended
		state = stateSilent
	}
	m.beginMetric("raftdiag_state", "gauge", "1 for the current state; all are 0 until the first diagnosis.")
	for _, each := range []model.AnswerState{model.Down, model.Impaired, stateSilent, model.Open, model.Recovered, model.Fine} {
		value := int64(0)
		if each == state {
			value = 1
		}
		m.addSample(value, "state", string(each))
	}
	if alert != nil {
		a := alert.Answer
		nodes := a.CauseNodes
		if len(nodes) == 0 {
			nodes = a.Nodes
		}
		m.beginMetric("raftdiag_answer_info", "gauge", "The cause, scope and nodes of the current diagnosis.")
		m.addSample(1, "cause", causeOf(a), "certainty", string(a.Certainty), "scope", string(a.Scope), "group", a.Group, "nodes",
			strings.Join(nodes, ","))
	}
	m.beginMetric("raftdiag_answer_changes_total", "counter", "Number of times the diagnosis has changed, including the first.")
	m.addSample(alerts)
	m.beginMetric("raftdiag_unreadable_inputs", "gauge", "Inputs that cannot be read.")
	m.addSample(int64(len(u.Errors)))
	if !u.Newest.IsZero() {
		m.beginMetric("raftdiag_last_line_timestamp_seconds", "gauge", "Arrival time of the newest line at the last analysis.")
		m.addSample(u.Newest.Unix())
	}
	if u.diagnosis != nil && u.Report != nil {
		m.addLatencies(u.Report)
	}
	w.Header().Set("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
	_, _ = m.text.WriteTo(w) // fails only if the client has disconnected
}

// metrics is a page of metrics that is being written. Package expfmt would replace 25 lines, and add 3 CPU-seconds to the first build.
type metrics struct {
	text bytes.Buffer
	name string // of the metric that was begun last
}

func (m *metrics) beginMetric(name, kind, help string) {
	m.name = name
	fmt.Fprintf(&m.text, "# HELP %s %s\n# TYPE %[1]s %[3]s\n", name, help, kind)
}

var labelEscaper = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`)

// replaceControl replaces the control and format characters for which the text format has no escape.
// strings.Map does the same to invalid UTF-8.
func replaceControl(r rune) rune {
	if r != '\n' && unicode.In(r, unicode.Cc, unicode.Cf, unicode.Zl, unicode.Zp) {
		return unicode.ReplacementChar
	}
	return r
}

// addSample writes a sample. labels alternates names and values.
func (m *metrics) addSample(value int64, labels ...string) {
	m.writeSample(strconv.FormatInt(value, 10), labels)
}

func (m *metrics) writeSample(value string, labels []string) {
	var pairs []string
	for i := 0; i < len(labels); i += 2 {
		pairs = append(pairs, labels[i]+`="`+labelEscaper.Replace(strings.Map(replaceControl, labels[i+1]))+`"`)
	}
	m.text.WriteString(m.name)
	if len(pairs) > 0 {
		m.text.WriteString("{" + strings.Join(pairs, ",") + "}")
	}
	fmt.Fprintf(&m.text, " %s\n", value)
}
