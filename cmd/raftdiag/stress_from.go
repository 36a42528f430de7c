package main

import (
	"bufio"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/stream"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/internal/command/stress"
	"github.com/raftdiag/raftdiag/internal/input/journal"
)

// An earlierRun is the run that --from repeats.
type earlierRun struct {
	journal.Origin
	path            string // of its journal
	hasSameProcfile bool   // the user has named no other
}

func (f *stressFlags) earlierJournal() string {
	if f.from == "" || filepath.Base(f.from) == journal.FileName {
		return f.from
	}
	return filepath.Join(f.from, journal.FileName)
}

// adopt takes from the journal of --from each argument that the user has not given.
func (f *stressFlags) adopt(flags *pflag.FlagSet) (*earlierRun, error) {
	path := f.earlierJournal()
	j, err := journal.Read(path)
	if err != nil {
		return nil, exit.Usagef("--from: %w (hint: pass the unpacked folder of a run of raftdiag stress)", err)
	}

	// Only these flags are known, so a journal can neither name an output nor confirm itself.
	stored := newClusterFlags()
	if err := stored.Parse(j.Origin.Arguments); err != nil || stored.NArg() != 1 {
		return nil, exit.Usagef("--from: %s does not have the arguments of a run (hint: upgrade raftdiag, or pass them yourself)", path)
	}

	// A folder from another machine may not exist here.
	if info, err := os.Stat(j.Origin.Folder); err == nil && info.IsDir() {
		f.folder = j.Origin.Folder
		if err := f.anchorPaths(); err != nil {
			return nil, exit.Usagef("--from: %w", err)
		}
	}

	earlier := &earlierRun{Origin: j.Origin, path: path, hasSameProcfile: f.procfile == ""}
	if earlier.hasSameProcfile {
		f.procfile = stored.Arg(0)
	}
	if len(f.steps) == 0 {
		f.steps = j.ListSteps()
	}
	return earlier, copyFlags(flags, stored)
}

// anchorPaths makes the paths that the user has typed independent of the folder.
func (f *stressFlags) anchorPaths() (err error) {
	paths := []*string{&f.procfile, &f.envFile}
	for i := range f.formatFiles {
		paths = append(paths, &f.formatFiles[i])
	}

	for _, path := range paths {
		if *path != "" && err == nil {
			*path, err = filepath.Abs(*path)
		}
	}
	return err
}

// copyFlags sets the stored flags that are not overridden. A command of one kind of client overrides those of the other kinds.
func copyFlags(flags, stored *pflag.FlagSet) (err error) {
	hasKeys, hasNumbers := flags.Changed("put") || flags.Changed("get"), flags.Changed("write") || flags.Changed("read")
	isLasting := flags.Changed("client")
	isReplaced := map[string]bool{"write": hasKeys || isLasting, "read": hasKeys || isLasting,
		"put": hasNumbers || isLasting, "get": hasNumbers || isLasting, "client": hasKeys || hasNumbers, "ok": isLasting}

	stored.Visit(func(flag *pflag.Flag) {
		if flags.Changed(flag.Name) || isReplaced[flag.Name] {
			return
		}
		for _, value := range listValues(flag) {
			if setErr := flags.Set(flag.Name, value); setErr != nil {
				err = exit.Usagef("--from: %w", setErr)
			}
		}
	})
	return err
}

// approve prints the commands that o will run, and returns an error unless they may run now.
func (e *earlierRun) approve(cmd *cobra.Command, o *stress.Options, isConfirmed bool) error {
	if unset := o.ListUnset(e.Variables); len(unset) > 0 {
		return exit.Usagef("--from: %s %s set in that run, and the failure may depend on that (hint: set %s again, if need be to nothing)",
			phrase.List(unset), phrase.Plural(len(unset), "was", "were"), phrase.Plural(len(unset), "it", "them"))
	}

	// A mask could hide code from a user who is asked about it.
	needsAnswer := e.Owner != identifyOwner() && !isConfirmed
	canAsk := stream.IsTerminal(cmd.InOrStdin()) && stream.IsTerminal(cmd.ErrOrStderr())
	printCommands(cmd.ErrOrStderr(), o, needsAnswer && canAsk)
	if !needsAnswer {
		return nil
	}

	doubt := shell.Files(e.path) + " may be from another user or machine"
	if !canAsk {
		return exit.Usagef("--from: %s (hint: read the commands in its first line, and pass --yes to run them)", doubt)
	}

	fmt.Fprintf(cmd.ErrOrStderr(), "%s. Run these commands? [y/N] ", doubt)
	answer, _ := bufio.NewReader(cmd.InOrStdin()).ReadString('\n') // the end of the input means no
	if !slices.Contains([]string{"y", "yes"}, strings.ToLower(strings.TrimSpace(answer))) {
		return exit.Usagef("--from: not confirmed")
	}
	return nil
}

func printCommands(w io.Writer, o *stress.Options, showsCredentials bool) {
	place := shell.Files(o.Origin.Folder)
	if o.UsesHostNetwork {
		place += ", with --host-network"
	}

	fmt.Fprintf(w, "Commands, in %s:\n", place)
	for _, command := range o.ListCommands() {
		text := command.Text
		if !showsCredentials {
			text = secrets.HideInCommand(text)
		}

		// A control character could hide a part of the command.
		if strings.ContainsFunc(text, func(c rune) bool { return !unicode.IsPrint(c) }) {
			text = shell.Quote(text)
		}
		fmt.Fprintf(w, "  %s %s\n", command.Name, text)
	}
}

// identifyOwner returns a value that is the same only for this user on this machine, and reveals neither.
func identifyOwner() string {
	// Each part that is missing only makes the value easier to guess.
	host, _ := os.Hostname()
	machine, _ := os.ReadFile("/etc/machine-id")
	home, _ := os.UserHomeDir()

	sum := sha256.Sum256(fmt.Appendf(nil, "raftdiag stress %q %q %q %d", host, machine, home, os.Getuid()))
	return fmt.Sprintf("%.16x", sum)
}
