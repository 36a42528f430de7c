package follow

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

// The rules that the probes check. Most of their sentences depend on the path that a message takes.
var (
	MessageLost = &rule.Rule{
		Name: answer.MessageLost, Part: "send",
		Title: "pass each message from its Ready to the recipient's Step",
		Step:  "Check why these messages take this path. Each message of a Ready must be sent, and passed to Step() by its recipient",
	}

	fieldNotRead = &rule.Rule{
		Name: "field-not-read", Part: "loop",
		Title: "handle every field of a Ready",
		Says:  "{Node} got a Ready with {field}, and no line of the program reads that field",
		Step:  "Handle this field in the Ready loop, before Advance()",
	}

	applyError = &rule.Rule{
		Name: "apply-error", Part: "apply",
		Title: "check the error of applying a command",
		Step:  "Check whether this error is a normal result. Every node must get the same one, and the client should see it",
	}
)

// Rules lists the rules. Only applyError also applies to hashicorp/raft.
var Rules = []*rule.Rule{MessageLost, fieldNotRead, applyError}

// HasRule reports whether one of Rules has that name.
func HasRule(name string) bool {
	return slices.ContainsFunc(Rules, func(r *rule.Rule) bool { return r.Name == name })
}

// newDeviation returns a hint. at may be nil.
func newDeviation(namer model.Namer, r *rule.Rule, basis model.Basis, nodes []nodeID, at *model.Location, w say.Wording) model.Deviation {
	d := model.Deviation{
		Rule:     r.Name,
		Parts:    []string{string(r.Part)},
		Nodes:    say.NodeNames(namer, nodes...),
		Basis:    basis,
		Count:    1,
		Level:    model.HintLevel,
		Summary:  w.Sentence(),
		NextStep: r.NextStep(model.UnknownSystem),
		Proof:    []model.Quote{},
	}

	if len(nodes) > 0 {
		d.Node = d.Nodes[0]
	}
	if at != nil {
		d.Location = new(*at)
	}
	return d
}

// addProof quotes lines of the trace about a node.
func addProof(d *model.Deviation, o check.Options, id nodeID, lines ...*calltrace.Call) {
	for _, c := range lines {
		d.Proof = append(d.Proof, say.QuoteCall(o.Names, c, id, o.Text))
	}
}

// addCondition adds the condition that leads to a site, unless it is on the same line.
func addCondition(d *model.Deviation, s *site) {
	if s.Guard != 0 && s.Guard != s.Line {
		addRelated(d, "because of", model.Location{File: s.File, Line: s.Guard, Function: s.Function})
	}
}

func addRelated(d *model.Deviation, label string, at model.Location) {
	d.Related = append(d.Related, model.RelatedLocation{Label: label, Location: at})
}

// withError is the part of a template that quotes an error. Package redact knows these words, and replaces the text.
const withError = "with the error {error}"
