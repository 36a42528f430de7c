package redact

import (
	"reflect"
	"sync"
)

// A content is what a field holds, as far as masking it depends on that.
type content uint8

const (
	anyText       content = iota
	quotedLine            // the Text of a Quote
	loggedMessage         // a part of a line, which may have a payload
	shellCommand          // one or several that raftdiag has made
	rerunCommand          // see shownRerun
	repeatCommand         // see shownRepeat
)

// contents are the fields that need more than [secrets.Hide].
var contents = map[string]content{
	"model.Quote.Text":          quotedLine,
	"model.ErrorLine.Message":   loggedMessage,
	"model.LastError.Message":   loggedMessage,
	"model.TestFailure.Message": loggedMessage,
	"model.Complaint.Says":      loggedMessage,
	"model.Saying.Says":         loggedMessage,
	"model.StressCrash.Message": loggedMessage,
	"model.Event.Text":          loggedMessage,
	"model.Symptom.What":        loggedMessage,
	"model.TestRun.Rerun":       rerunCommand,
	"model.StressRun.Repeat":    repeatCommand,
}

// A textField is a field of a struct that may have text from a log.
type textField struct {
	index int
	holds content
}

// textFields caches the results of listTextFields.
var textFields sync.Map

// listTextFields returns the fields of a struct that masking has to visit. Most fields are numbers, times or constants.
func listTextFields(t reflect.Type) (fields []textField) {
	if known, ok := textFields.Load(t); ok {
		return known.([]textField)
	}

	for i := range t.NumField() {
		f := t.Field(i)
		holds := contents[t.String()+"."+f.Name]
		if holds == anyText && ruleOf(t, f.Name).isShell() {
			holds = shellCommand
		}

		mayBeLogged := holds != anyText || ruleOf(t, f.Name).mayQuoteLogs()
		if f.IsExported() && mayBeLogged && mayHaveText(f.Type) {
			fields = append(fields, textField{i, holds})
		}
	}
	textFields.Store(t, fields)
	return fields
}

func mayHaveText(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map:
		return mayHaveText(t.Elem())
	}
	return t.Kind() == reflect.String || t.Kind() == reflect.Struct
}

// mayQuoteLogs is false for constants, for the names of files, and for source code, in which "token := next()" has no secret.
func (r rule) mayQuoteLogs() bool { return r == text || r == command || r == advice || r == unlearned }

func (r rule) isShell() bool { return r == run || r == advisedRun }
