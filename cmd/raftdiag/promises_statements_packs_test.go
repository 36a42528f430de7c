package main

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"

	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/systems"
)

// This file has the part of promise 23 in which a program's other lines happen to have the words of a pack's samples.

// A packText is the message of a sample, without its envelopes.
type packText struct {
	pack      model.System
	text      string
	isRoutine bool // it is no warning, and reports neither an error nor an exit
}

// listPackTexts returns the texts of each pack that has any.
var listPackTexts = sync.OnceValue(func() (packs [][]packText) {
	for _, name := range systems.Names() {
		file, err := systems.Builtin(name).Lines()
		if err != nil {
			panic(err) // the tests of package systems report it
		}

		var texts []packText
		for _, d := range file.Dialects {
			for _, rule := range d.Rules {
				for _, s := range rule.Samples {
					if x := newPackText(name, s.Line); x.text != "" && !strings.Contains(x.text, "\n") {
						texts = append(texts, x)
					}
				}
			}
		}
		if len(texts) > 0 {
			packs = append(packs, texts)
		}
	}
	return packs
})

func newPackText(pack model.System, line string) packText {
	var formats *parser.Described
	whole, _ := formats.ReadLine(line)
	x := packText{pack, formats.ReadMessage(line), isRoutine(whole.Event.Symptom)}

	// A server's pack also has samples of the library that it embeds.
	if bare, ok := formats.ReadLine(x.text); ok && bare.Pack.IsLibrary() {
		x.pack = bare.Pack
	}
	return x
}

func isRoutine(y *model.Symptom) bool {
	return y != nil && y.Level < model.Warn && y.Trouble == 0 && y.Sign != model.Died
}

// drawPackTexts returns one text of each pack, among those that accept takes.
func drawPackTexts(seed uint64, accept func(packText) bool) (texts []string) {
	rng := rand.New(rand.NewPCG(seed, 0))
	for _, all := range listPackTexts() {
		if list := slices.DeleteFunc(slices.Clone(all), func(x packText) bool { return !accept(x) }); len(list) > 0 {
			texts = append(texts, list[rng.IntN(len(list))].text)
		}
	}
	return texts
}

// checkRoutineLines requires the same events, answer and advice beside the routine lines of servers. Those of the common pack are
// about any process, such as systemd's about a stop, and so are related.
func checkRoutineLines(t tester, seed uint64, logs simapp.Logs, want *reading) {
	texts := drawPackTexts(seed, func(x packText) bool { return x.isRoutine && !x.pack.IsLibrary() && x.pack != "common" })
	got := readStatements(t, "drawn", logs.AddTexts(seed, texts), want.style)
	if difference := cmp.Or(want.compareEvents(got), want.compareAnswer(got), want.compareAdvice(got)); difference != "" {
		t.Fatalf("%s\nbeside %q", difference, texts)
	}
}

// checkAnyLines requires the same events beside any lines. Errors and a library's lines may change the answer, but no line makes the
// program a server, and none but a library's own identifies that.
func checkAnyLines(t tester, seed uint64, logs simapp.Logs, want *reading) {
	for _, hasLibraries := range []bool{false, true} {
		texts := drawPackTexts(seed, func(x packText) bool { return hasLibraries || !x.pack.IsLibrary() })
		got := readStatements(t, "drawn", logs.AddTexts(seed, texts), want.style)
		if difference := want.compareEvents(got); difference != "" {
			t.Fatalf("%s\nbeside %q", difference, texts)
		}

		for _, in := range got.report.Inputs {
			if in.System != model.UnknownSystem && in.System != want.report.System && !(hasLibraries && in.System.IsLibrary()) {
				t.Fatalf("got the system %q, want %q, beside %q", in.System, want.report.System, texts)
			}
		}
	}
}

// compareAdvice describes a difference in the system, the library or the steps, or returns "".
func (r *reading) compareAdvice(other *reading) string {
	describe := func(report *model.Report) string {
		text := fmt.Sprintf("system %q", report.System)
		for _, g := range report.Groups {
			text += fmt.Sprintf(", group %q on %q", g.Group, g.Library)
		}
		for _, step := range report.Answer.Steps {
			text += "\n     " + step.Says
		}
		return text
	}

	if want, got := describe(r.report), describe(other.report); want != got {
		return fmt.Sprintf("want %s\ngot  %s", want, got)
	}
	return ""
}
