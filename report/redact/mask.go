package redact

import (
	"cmp"
	"reflect"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/input/payload"
	"github.com/raftdiag/raftdiag/model"
)

// ShownReport returns r as the outputs for people take it: without credentials, unless its lines are to be quoted whole.
func ShownReport(r *model.Report) *model.Report {
	if r == nil || r.ShowsPayloads {
		return r
	}
	return HideCredentials(r)
}

// HideCredentials returns v with [secrets.Hide] applied to each text that may come from a log, and without a command that has a
// credential. An error can be part of any sentence, so an output calls this on its whole input, before it wraps, shortens or escapes
// anything. Payloads stay, since a screen quotes few of a report's lines, and masks those itself.
//
// v is not modified. Only the parts that have a credential are copied, so the result shares memory with v.
func HideCredentials[T any](v T) T { return hide(v, false) }

// Mask is [HideCredentials] for a value that is written whole, as in JSON. It also masks the payloads in each line.
func Mask[T any](v T) T { return hide(v, true) }

func hide[T any](v T, masksPayloads bool) T {
	h := hider{masksPayloads: masksPayloads, texts: map[string]string{}, lines: map[string]string{}, copies: map[any]reflect.Value{}}
	if hidden := h.visit(reflect.ValueOf(v)); hidden.IsValid() {
		return hidden.Interface().(T)
	}
	return v
}

// The methods of a hider return a masked copy of a value, or the zero Value if it has nothing to mask.
type hider struct {
	masksPayloads bool

	texts  map[string]string     // without their credentials; texts are often the same
	lines  map[string]string     // without their payloads
	copies map[any]reflect.Value // by pointer, so that equal pointers stay equal
}

func (h *hider) visit(v reflect.Value) reflect.Value {
	switch v.Kind() {
	case reflect.String:
		return replaceText(v, h.hideCredentials(v.String()))
	case reflect.Pointer:
		return h.visitPointer(v)
	case reflect.Slice:
		return h.visitSlice(v)
	case reflect.Map:
		return h.visitMap(v)
	case reflect.Struct:
		return h.visitStruct(v)
	}
	return reflect.Value{}
}

// replaceText returns text in the type of v, or the zero Value if v has that text.
func replaceText(v reflect.Value, text string) reflect.Value {
	if text == v.String() {
		return reflect.Value{}
	}
	return reflect.ValueOf(text).Convert(v.Type())
}

func (h *hider) hideCredentials(text string) string { return memoize(h.texts, text, secrets.Hide) }

func memoize(results map[string]string, text string, change func(string) string) string {
	if text == "" {
		return ""
	}

	changed, ok := results[text]
	if !ok {
		changed = change(text)
		results[text] = changed
	}
	return changed
}

func (h *hider) visitPointer(v reflect.Value) (copied reflect.Value) {
	if v.IsNil() {
		return copied
	}
	if known, ok := h.copies[v.Interface()]; ok {
		return known
	}

	if hidden := h.visit(v.Elem()); hidden.IsValid() {
		copied = reflect.New(hidden.Type())
		copied.Elem().Set(hidden)
		h.copies[v.Interface()] = copied
	}
	return copied
}

func (h *hider) visitSlice(v reflect.Value) (copied reflect.Value) {
	for i := range v.Len() {
		hidden := h.visit(v.Index(i))
		if !hidden.IsValid() {
			continue
		}

		if !copied.IsValid() {
			copied = reflect.AppendSlice(reflect.Zero(v.Type()), v)
		}
		copied.Index(i).Set(hidden)
	}
	return copied
}

func (h *hider) visitMap(v reflect.Value) (copied reflect.Value) {
	for key, value := range v.Seq2() {
		hidden := h.visit(value)
		if !hidden.IsValid() {
			continue
		}

		if !copied.IsValid() {
			copied = reflect.MakeMap(v.Type())
			for key, value := range v.Seq2() {
				copied.SetMapIndex(key, value)
			}
		}
		copied.SetMapIndex(key, hidden)
	}
	return copied
}

func (h *hider) visitStruct(v reflect.Value) (copied reflect.Value) {
	for _, f := range listTextFields(v.Type()) {
		hidden := h.visitField(v, f)
		if !hidden.IsValid() {
			continue
		}

		if !copied.IsValid() {
			copied = reflect.New(v.Type()).Elem()
			copied.Set(v)
		}
		copied.Field(f.index).Set(hidden)
	}
	return copied
}

// visitField masks one field of the struct owner.
func (h *hider) visitField(owner reflect.Value, f textField) reflect.Value {
	v := owner.Field(f.index)
	switch {
	case f.holds == rerunCommand && v.Len() > 0:
		return replaceText(v, shownRerun(owner.Interface().(model.TestRun)))
	case f.holds == repeatCommand && v.Len() > 0:
		return replaceText(v, shownRepeat(owner.Interface().(model.StressRun)))
	case f.holds == shellCommand:
		return h.visitCommands(v)
	case f.holds == quotedLine && h.masksPayloads:
		return replaceText(v, h.maskQuote(owner.Interface().(model.Quote)))
	case f.holds == loggedMessage && h.masksPayloads:
		return replaceText(v, h.hideCredentials(memoize(h.lines, v.String(), payload.Mask)))
	}
	return h.visit(v)
}

// visitCommands masks a command or a list of commands. A credential in one is a part of a name from the logs.
func (h *hider) visitCommands(v reflect.Value) reflect.Value {
	hide := func(command string) string {
		if h.hideCredentials(command) == command {
			return command
		}
		return rewriteShell(command, h.hideCredentials)
	}
	if v.Kind() == reflect.String {
		return replaceText(v, hide(v.String()))
	}

	commands := v.Interface().([]string)
	hidden := slices.Clone(commands)
	for i, command := range commands {
		hidden[i] = hide(command)
	}
	if slices.Equal(hidden, commands) {
		return reflect.Value{}
	}
	return reflect.ValueOf(hidden)
}

func (h *hider) maskQuote(q model.Quote) string {
	if q.ShowsPayload {
		return q.Text
	}
	return h.hideCredentials(cmp.Or(q.Masked, memoize(h.lines, q.Text, payload.Mask)))
}
