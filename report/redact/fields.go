package redact

import (
	"reflect"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// A rule classifies the strings of a field. Fields without one hold log text, or sentences that quote it.
type rule uint8

const (
	text       rule = iota
	fixed           // raftdiag's own constants, such as verdicts and the names of causes
	command         // of a remedy: raftdiag's text with names from the logs
	advice          // of an answer: a command if a remedy or a question has the same text, else text
	run             // a command of a remedy, in the syntax of the shell
	advisedRun      // advice in that syntax
	file            // the name of an input
	place           // file:line
	arguments       // a command with the names of inputs
	omitted         // the user's source code
	unlearned       // a line that the report does not quote, so it may have a name that no pseudonym replaces
)

// rules are the fields of reports and pictures that hold anything but text.
var rules = map[string]rule{
	"model.Report.Schema":           fixed,
	"model.Answer.Cause":            fixed,
	"model.Answer.FailurePoint":     fixed,
	"model.Answer.Since":            fixed,
	"model.Answer.Until":            fixed,
	"model.Answer.Means":            fixed,
	"model.Answer.OpenPoints":       fixed,
	"model.Episode.OpenPoints":      fixed,
	"model.HypothesisRow.ID":        fixed,
	"model.HypothesisRow.Step":      fixed,
	"model.HypothesisRow.Point":     fixed,
	"model.Ending.Time":             fixed,
	"model.Ending.LastWrite":        fixed,
	"model.KnownBug.*":              fixed,
	"model.WithoutRaft.*":           fixed,
	"model.AnswerStep.*":            advice,
	"model.AnswerStep.Run":          advisedRun,
	"model.StoppedLines.Run":        advisedRun,
	"model.StressRun.Repeat":        advisedRun,
	"model.StressRun.RepeatFrom":    advisedRun,
	"model.Answer.UnknownKinds":     fixed,
	"model.Heading.Origin":          fixed,
	"model.Heading.Source":          fixed,
	"model.Heading.Versions":        fixed,
	"model.Input.Source":            file,
	"model.Input.Format":            fixed,
	"model.Input.First":             fixed,
	"model.Input.Last":              fixed,
	"model.NodeState.Role":          fixed,
	"model.NodeState.Sources":       file,
	"model.Claim.Reason":            fixed,
	"model.MemberState.Joint":       fixed,
	"model.MemberState.Role":        fixed,
	"model.MemberState.Version":     fixed,
	"model.LoggedRole.Role":         fixed,
	"model.LastError.Means":         fixed,
	"model.LastError.Step":          fixed,
	"model.LastError.Run":           fixed,
	"model.LineTime.Source":         file,
	"model.Quote.Source":            file,
	"model.Location.File":           file,
	"model.StressRun.Stopped":       file,
	"model.StressLoss.MissingIn":    file,
	"model.StressLoss.SentTo":       file,
	"model.StressSuccess.Log":       file,
	"model.StressLoss.Began":        fixed,
	"model.StressLoss.Acknowledged": fixed,
	"model.StressCrash.Source":      file,
	"model.StressRun.CutOff":        file,
	"model.StressRun.Start":         fixed,
	"model.StressFault.From":        fixed,
	"model.StressFault.Until":       fixed,
	"model.StressOperation.Began":   fixed,
	"model.StressOperation.Ended":   fixed,
	"model.Location.Source":         omitted,
	"model.Location.Before":         omitted,
	"model.Location.After":          omitted,
	"model.Stack.State":             fixed,
	"model.MessageLoss.*":           fixed,
	"model.Deviation.Rule":          fixed,
	"model.Deviation.RuleTitle":     fixed,
	"model.Deviation.Parts":         fixed,
	"model.Deviation.Cause":         fixed,
	"model.Deviation.NextStep":      command,
	"model.UntestedInvariant.*":     fixed,
	"model.SceneNode.Role":          fixed,
	"model.SceneNode.Injected":      fixed,
	"model.SceneStep.Label":         fixed,
	"model.SceneStep.Wrong":         fixed,
	"model.SceneStep.Time":          fixed,
	"model.SceneNode.Time":          fixed,
	"model.Scene.Moment":            fixed,
	"model.Latency.Since":           fixed,
	"model.Latency.Until":           fixed,
	"model.Quote.Time":              fixed,
	"model.Finding.Rule":            fixed,
	"model.StateFinding.Point":      fixed,
	"model.StateFinding.Since":      fixed,
	"model.StateFinding.Until":      fixed,
	"model.HypothesisResult.ID":     fixed,
	"model.HypothesisResult.Name":   fixed,
	"model.Violation.Name":          fixed,
	"model.Violation.Title":         fixed,
	"model.Violation.Remedy":        command,
	"model.Cause.Name":              fixed,
	"model.Cause.Title":             fixed,
	"model.Cause.Remedy":            command,
	"model.Suspect.Name":            fixed,
	"model.Life.*":                  fixed,
	"model.MessageRow.Type":         fixed,
	"model.MessageRow.Sent":         fixed,
	"model.MessageRow.Received":     fixed,
	"model.MessageRow.Fate":         fixed,
	"model.RoleTime.*":              fixed,
	"model.Span.*":                  fixed,
	"model.Complaint.From":          fixed,
	"model.Complaint.To":            fixed,
	"model.Complaint.Until":         fixed,
	"model.Complaint.Kind":          fixed,
	"model.Place.Gate":              fixed,
	"model.Place.Status":            fixed,
	"model.Place.Passed":            fixed,
	"model.Where.Source":            file,
	"model.Incident.Start":          fixed,
	"model.Incident.End":            fixed,
	"model.Incident.FailurePoint":   fixed,
	"model.Incident.OpenPoints":     fixed,
	"model.Incident.Cause":          fixed,
	"model.Episode.Start":           fixed,
	"model.Episode.End":             fixed,
	"model.Episode.FailurePoint":    fixed,
	"model.Episode.Mistake":         fixed,
	"model.Violation.Mistake":       fixed,
	"model.Episode.Gate":            fixed,
	"model.Episode.Remedy":          command,
	"model.Question.Decides":        fixed,
	"model.Question.*":              command,
	"model.Remedy.Cause":            fixed,
	"model.Remedy.Source":           fixed,
	"model.Remedy.Tried":            fixed,
	"model.Remedy.Versions":         fixed,
	"model.Remedy.*":                command,
	"model.RemedyStep.*":            command,
	"model.RemedyStep.Run":          run,
	"model.Question.Run":            run,
	"model.Harmless.Kind":           command,
	"model.Harmless.Level":          fixed,
	"model.Harmless.Why":            command,
	"model.Harmless.Unless":         command,
	"model.HistoryRow.Kind":         fixed,
	"model.HistoryRow.First":        fixed,
	"model.HistoryRow.Last":         fixed,
	"model.DayCount.Day":            fixed,
	"model.Note.Name":               fixed,
	"model.PairRow.Type":            fixed,
	"model.MemberRow.From":          fixed,
	"model.ClockRow.Grade":          fixed,
	"model.Slowdown.Since":          fixed,
	"model.TestRun.Runner":          fixed,
	"model.TestRun.Unsplit":         fixed,
	"model.TestRun.Rerun":           omitted,

	"screen.Screen.Further":        arguments,
	"screen.Screen.Narrow":         fixed,
	"screen.Screen.Rerun":          omitted,
	"screen.Screen.More":           arguments,
	"screen.IncidentTable.Columns": fixed,
	"screen.LatencyTable.Columns":  fixed,
	"screen.LatencyTable.Note":     fixed,
	"screen.Code.Source":           omitted,
	"screen.Code.Around":           omitted,
	"screen.Hypothesis.ID":         fixed,
	"screen.Hypothesis.Name":       fixed,
	"screen.Evidence.Source":       file,
	"screen.Evidence.File":         file,
	"screen.Procedure.Origin":      fixed,
	"screen.Procedure.Source":      fixed,
	"screen.Procedure.Versions":    fixed,
	"screen.Procedure.Run":         advisedRun,
	"screen.Step.Run":              advisedRun,
	"screen.Step.*":                advice,

	"picture.Model.Verdict":    fixed,
	"picture.Model.Command":    arguments,
	"picture.View.Command":     arguments,
	"picture.Model.Remedy":     command,
	"picture.HistoryRow.Name":  fixed,
	"chart.Run.End":            fixed,
	"chart.Role.Role":          fixed,
	"chart.Episode.Impact":     fixed,
	"chart.Episode.Point":      fixed,
	"picture.Stuck.Gate":       fixed,
	"chart.Axis.Sources":       file,
	"chart.Line.Text":          unlearned,
	"chart.Period.Place":       place,
	"chart.Proof.Place":        place,
	"chart.Trouble.Kind":       fixed,
	"chart.Messages.Types":     fixed,
	"chart.Messages.Labels":    fixed,
	"chart.Messages.Fates":     fixed,
	"chart.Proposal.Fate":      fixed,
	"chart.Gate.Gate":          fixed,
	"picture.GroupRow.Verdict": fixed,
}

func ruleOf(t reflect.Type, field string) rule {
	if r, ok := rules[t.String()+"."+field]; ok {
		return r
	}
	return rules[t.String()+".*"]
}

// LearnReport learns the names that a report mentions.
func (r *Redactor) LearnReport(rep *model.Report) {
	for _, in := range rep.Inputs {
		r.learnFile(in.Source)
		r.hasCockroach = r.hasCockroach || in.System == model.CockroachDB
		if in.Node != nil {
			r.LearnNode(*in.Node)
		}
	}

	for _, g := range rep.Groups {
		if g.Answer != nil {
			for _, n := range slices.Concat(g.Answer.Nodes, g.Answer.CauseNodes) {
				r.LearnNode(n)
			}
			for _, f := range g.Answer.Findings {
				for _, n := range f.Nodes {
					r.LearnNode(n)
				}
			}
		}

		if g.Stress != nil {
			for _, n := range slices.Concat(g.Stress.Nodes, g.Stress.Others) {
				r.LearnNode(n)
			}
			r.Learn(g.Stress.Repeat)
		}

		if f := g.TestRun.Failure; f != nil {
			r.learnFile(f.Shown.Source)
			if f.Location != nil {
				r.learnFile(f.Location.File)
			}
		}

		if g.Answer != nil {
			for _, d := range g.Answer.Deviations {
				for _, l := range d.Locations() {
					if len(d.Stacks) > 0 { // unlike a trace, a stack has absolute paths
						r.learnFile(l.File)
					}
				}
			}
		}

		r.groups[g.Group], r.stale = true, true
		for _, n := range g.Nodes {
			r.LearnNode(n.Node)
			for _, w := range n.Also {
				r.LearnNode(w)
			}
		}

		for _, m := range g.Members {
			r.LearnNode(m.Name)
		}

		for _, v := range g.Voters {
			r.LearnNode(v)
		}
	}

	visit(reflect.ValueOf(rep), text, func(s string, is rule) string {
		switch is {
		case text:
			r.Learn(s)
		case command, run:
			r.commands[s] = true
		}
		return s
	})
}

func (r *Redactor) learnFile(name string) {
	if name != "-" {
		r.files[name], r.stale = true, true
		r.files[name[strings.LastIndexAny(name, `/\`)+1:]] = true
	}
}

// Copy returns a copy of a report or a picture in which nothing identifies the cluster.
func Copy[T any](r *Redactor, v *T) *T {
	if v == nil {
		return nil
	}

	seen := map[string]string{} // texts are often the same
	return visit(reflect.ValueOf(v), text, func(s string, is rule) string {
		switch is {
		case fixed:
			return s
		case omitted, unlearned:
			return ""
		case file:
			return r.Path(s)
		case place:
			i := strings.LastIndexByte(s, ':')
			return r.Path(s[:max(i, 0)]) + s[max(i, 0):]
		case command:
			return r.command(s)
		case advice:
			if r.commands[s] {
				return r.command(s)
			}
		case run:
			return r.shellCommand(s, r.command)
		case advisedRun:
			if r.commands[s] {
				return r.shellCommand(s, r.command)
			}
			return r.shellCommand(s, r.Text)
		case arguments:
			if strings.Contains(s, "'") {
				return "" // the name of a folder or a pattern is not learned, and with quotes it has no form that shows it
			}
			return rewriteShell(s, r.Text)
		}

		to, ok := seen[s]
		if !ok {
			to = r.Text(s)
			seen[s] = to
		}
		return to
	}).Interface().(*T)
}

// visit deep-copies v, applying change to its strings. Named string types, such as verdicts, are raftdiag's constants and
// are kept.
func visit(v reflect.Value, is rule, change func(s string, is rule) string) reflect.Value {
	t := v.Type()
	switch v.Kind() {
	case reflect.String:
		if t == reflect.TypeFor[string]() {
			return reflect.ValueOf(change(v.String(), is))
		}
	case reflect.Pointer:
		if !v.IsNil() {
			p := reflect.New(t.Elem())
			p.Elem().Set(visit(v.Elem(), is, change))
			return p
		}
	case reflect.Slice:
		switch t.Elem().Kind() {
		case reflect.String, reflect.Struct, reflect.Pointer, reflect.Slice, reflect.Map:
			if !v.IsNil() {
				list := reflect.MakeSlice(t, v.Len(), v.Len())
				for i := range v.Len() {
					list.Index(i).Set(visit(v.Index(i), is, change))
				}
				return list
			}
		}
	case reflect.Map:
		if !v.IsNil() {
			m := reflect.MakeMapWithSize(t, v.Len())
			for it := v.MapRange(); it.Next(); {
				m.SetMapIndex(visit(it.Key(), is, change), visit(it.Value(), is, change))
			}
			return m
		}
	case reflect.Struct:
		if stress, ok := reflect.TypeAssert[model.StressRun](v); ok { // a mask in the place of a credential would break the command
			stress.Repeat = shownRepeat(stress)
			v = reflect.ValueOf(stress)
		}

		s := reflect.New(t).Elem()
		s.Set(v)
		for i := range t.NumField() {
			if t.Field(i).IsExported() {
				s.Field(i).Set(visit(v.Field(i), ruleOf(t, t.Field(i).Name), change))
			}
		}
		return s
	}
	return v
}
