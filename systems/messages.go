package systems

import (
	"cmp"
	"fmt"
	"slices"
)

// messagesFile explains the error messages that a system's users search for.
const messagesFile = "messages.yaml"

// A Message is a well-known error message. Unlike a Rule, it can appear in any line or in a client's
// output, and it has no effect on a diagnosis: only raftdiag explain and the site use it.
type Message struct {
	At      Position     `yaml:"-"`
	Text    string       `yaml:"text" required:"true" doc:"The message as it is printed, without values."`
	Also    List[string] `yaml:"also" doc:"Other spellings, and messages with the same meaning."`
	Systems List[string] `yaml:"systems" doc:"The systems that print it. The default is this pack's."`
	Means   string       `yaml:"means" required:"true" doc:"What it means, in whole sentences."`
	Impact  string       `yaml:"impact" required:"true" doc:"Its effect on the cluster and its clients."`
	Step    FirstStep    `yaml:"step" doc:"What to do first. The default is the step and the cause of its error class."`
	Cause   string       `yaml:"cause" doc:"The most likely cause: a name that raftdiag explain knows."`
	Proves  bool         `yaml:"proves" doc:"The message proves its cause, so the recovery procedure is printed with it."`
}

// Texts returns all spellings of the message.
func (m *Message) Texts() []string { return append([]string{m.Text}, m.Also...) }

// Validate reports a message that could not be printed, or that unrelated lines would contain.
func (m *Message) Validate() error {
	const shortest = 10
	if i := slices.IndexFunc(m.Texts(), func(text string) bool { return len(text) < shortest }); i >= 0 {
		return fmt.Errorf("the text %q has fewer than %d characters", m.Texts()[i], shortest)
	}
	return cmp.Or(checkOneLine(m.Texts()...), checkOneLine(m.Means, m.Impact, m.Step.Says), checkOneLine(m.Step.Run...))
}

// Messages reads the pack's messages.yaml. The list is empty if the pack has no such file.
func (p *Pack) Messages() (list []Message, err error) {
	_, err = p.Decode(messagesFile, &list)
	return list, err
}
