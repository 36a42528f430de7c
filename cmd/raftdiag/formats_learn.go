package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/command/assistant"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

// learnFlags are the flags of raftdiag formats learn.
type learnFlags struct {
	name, with      string
	mapping, prompt bool
	showsPayloads   bool
	timeout         time.Duration
}

func newFormatsLearn() *cobra.Command {
	var f learnFlags
	cmd := &cobra.Command{
		Use:   "learn LOG...",
		Short: "Draft a mapping from logs, or have your assistant write one",
		Long: `learn drafts a mapping for a program's own logs. Pass the logs of all nodes.

A mapping says exactly what each kind of line means, in any wording. Edit the
draft, and check it with raftdiag check --format-file.

--prompt prints an instruction and the kinds of line, in at most 16 KB, for a
language model. Payloads, recognised secrets and values under unknown keys are
masked, apart from flags, small numbers and addresses. Words without a key are
not: read it before you send it. --with gives that prompt to COMMAND on standard
input, checks the reply, returns the findings at most twice, and prints the
mapping. Run the assistant without tools, since anybody may have written to a
log. raftdiag itself opens no connection.`,
		Example: `  raftdiag formats learn --mapping logs/ > my.yaml
  raftdiag formats learn --prompt logs/ | less
  raftdiag formats learn --with 'my-assistant --no-tools' logs/ > my.yaml
  raftdiag check --format-file my.yaml logs/
  raftdiag analyze --format-file my.yaml logs/`,
		RunE: func(cmd *cobra.Command, args []string) error { return runLearn(cmd, args, f) },
	}

	cmd.Flags().StringVar(&f.name, "name", "mine", "`NAME` of the program, for the title of the draft")
	cmd.Flags().BoolVar(&f.mapping, "mapping", false, "draft a mapping to edit; this is the default")
	cmd.Flags().BoolVar(&f.prompt, "prompt", false, "print the prompt from which a language model writes a mapping")
	cmd.Flags().StringVar(&f.with, "with", "", "have the shell `COMMAND` answer that prompt, and print the checked mapping")
	cmd.Flags().DurationVar(&f.timeout, "timeout", 5*time.Minute, "the `DURATION` that --with waits for each reply")
	payloadsFlag(cmd, &f.showsPayloads)
	return cmd
}

// validate rejects the flags that contradict each other, or would have no effect.
func (f learnFlags) validate(cmd *cobra.Command) error {
	hasCommand := cmd.Flags().Changed("with")
	switch {
	case f.mapping && f.prompt, hasCommand && (f.mapping || f.prompt):
		return exit.Usagef("--mapping, --prompt and --with exclude each other")
	case hasCommand && f.with == "":
		return exit.Usagef("--with: the command is empty")
	case cmd.Flags().Changed("timeout") && (!hasCommand || f.timeout <= 0):
		return exit.Usagef("--timeout needs --with, and a duration above 0")
	case cmd.Flags().Changed("name") && (hasCommand || f.prompt):
		return exit.Usagef("--name is the title of a draft, and has no effect with --prompt or --with")
	}
	return nil
}

func runLearn(cmd *cobra.Command, args []string, f learnFlags) error {
	if err := f.validate(cmd); err != nil {
		return err
	}
	inputs, err := inputsOr(cmd, args)
	if err != nil {
		return err
	}

	var text string
	if f.with != "" {
		text, err = learnWith(cmd, inputs, f)
	} else {
		text, err = describeKinds(cmd, inputs, f)
	}

	if err == nil {
		_, err = io.WriteString(cmd.OutOrStdout(), text)
	}
	return err
}

// describeKinds returns the prompt if f asks for an assistant, and otherwise the draft of a mapping.
func describeKinds(cmd *cobra.Command, inputs []string, f learnFlags) (text string, err error) {
	m := newMeter(cmd.ErrOrStderr(), false)
	logs, err := parser.Inspect(cmd.Context(), inputs, parser.Options{Stdin: cmd.InOrStdin(), Progress: m.progress()})
	m.clear()
	if err != nil {
		return "", err
	}
	defer logs.Close()

	isDraft := !f.prompt && f.with == ""
	mask := assistant.MaskForAssistant(logs)
	if f.showsPayloads {
		mask = assistant.Unmasked
	} else if isDraft {
		mask = assistant.MaskForUser(logs)
	}

	if err = errors.Join(logs.Unreadable()...); err == nil && isDraft {
		text, err = logs.DraftMapping(cmd.Context(), report.Safe(f.name), mask)
	} else if err == nil {
		table := logs.Kinds(cmd.Context())
		if text = assistant.Prompt(table, mask); len(table.Kinds) == 0 {
			err = errors.New("the logs are empty")
		}
	}

	if err != nil {
		return "", exit.Error{Code: exit.NoEvent, Err: errors.New(safeLines(err))}
	}
	return text, nil
}

// learnWith returns the mapping that the user's assistant writes.
func learnWith(cmd *cobra.Command, inputs []string, f learnFlags) (string, error) {
	dir, err := abort.MkdirTemp("raftdiag-learn-")
	if err != nil {
		return "", err
	}
	defer func() { _ = abort.RemoveAll(dir) }() // the next run removes what is left

	if inputs, err = copyPipes(inputs, cmd.InOrStdin(), dir); err != nil {
		return "", err
	}
	prompt, err := describeKinds(cmd, inputs, f)
	if err != nil {
		return "", err
	}

	progress := func(text string) { fmt.Fprintln(cmd.ErrOrStderr(), "raftdiag:", report.Safe(text)) }
	session := assistant.Session{Inputs: inputs, Prompt: prompt, Progress: progress, ShowsPayloads: f.showsPayloads,
		Ask: assistant.Command{Text: f.with, Timeout: f.timeout, Stderr: cmd.ErrOrStderr()}.Ask}

	file, result, err := session.Run(cmd.Context())
	if failure, ok := errors.AsType[*assistant.Failure](err); ok {
		return "", exit.Error{Code: exit.Fault, Err: errors.New(report.Safe(failure.Error() + keepReply(failure.Reply)))}
	} else if err != nil {
		return "", err
	}

	if n := len(result.Mistakes); n > 0 {
		progress(fmt.Sprintf("warning: the check still finds %s, which a fault of the cluster may explain "+
			"(hint: run raftdiag check --format-file on a healthy run)", phrase.CountOf(n, "mistake")))
	}
	return file, nil
}

// copyPipes returns the inputs with a file in dir in place of each pipe, since they are read once for each reply.
func copyPipes(inputs []string, stdin io.Reader, dir string) ([]string, error) {
	inputs = slices.Clone(inputs)
	for i, name := range inputs {
		if info, err := os.Stat(name); name != "-" && (err != nil || info.Mode().IsRegular() || info.IsDir()) {
			continue
		}

		inputs[i] = filepath.Join(dir, "pipe-"+string(rune('a'+i%26))+".log") // a number would be taken for its node
		if err := copyPipe(inputs[i], name, stdin); err != nil {
			return nil, fmt.Errorf("copy %s: %w", name, err)
		}
	}
	return inputs, nil
}

func copyPipe(path, name string, in io.Reader) error {
	if name != "-" {
		pipe, err := os.Open(name)
		if err != nil {
			return err
		}
		defer pipe.Close()
		in = pipe
	}

	out, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, in)
	return errors.Join(err, out.Close())
}

// keepReply saves a reply that the user may want to correct, and returns the end of the error that says where.
func keepReply(reply string) string {
	if reply == "" {
		return ""
	}

	file, err := os.CreateTemp("", "mapping-reply-*.txt")
	if err == nil {
		_, err = file.WriteString(reply)
		err = errors.Join(err, file.Close())
	}
	if err != nil {
		return fmt.Sprintf(" (its last reply could not be kept: %v)", err)
	}
	return " (its last reply is in " + file.Name() + ")"
}
