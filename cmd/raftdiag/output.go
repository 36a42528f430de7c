package main

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/stream"
	"github.com/raftdiag/raftdiag/internal/input/logtext"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/picture"
	"github.com/raftdiag/raftdiag/report"
)

// formats are the output formats of a report.
var formats = []struct {
	name  string
	doc   string
	write func(w io.Writer, r *model.Report, o report.Options) error
}{
	{"text", "every finding as text; on standard output only the first screen, unless --full is set", report.Text},
	{"summary", "the first screen only", report.Brief},
	{"json", "for programs; see docs/report.schema.json",
		func(w io.Writer, r *model.Report, _ report.Options) error { return report.JSON(w, r) }},
	{"markdown", "a post-mortem of about one page, with the full report folded; fits in a pull request comment", writePostMortem},
	{"html", "an interactive view of the traffic between the nodes, with the evidence; a single file that works offline",
		func(w io.Writer, r *model.Report, _ report.Options) error {
			return picture.Write(w, picture.Build(picture.Input{Report: r}))
		}},
	{"junit", "JUnit XML for CI, with one failure for each failed run or faulty group",
		func(w io.Writer, r *model.Report, _ report.Options) error { return report.JUnit(w, r) }},
	{"github", "GitHub Actions annotations, as workflow commands", report.GitHub},
	{"sarif", "SARIF 2.1.0, for traced code and logs that are in the repository", report.SARIF},
}

func formatNames() []string {
	var names []string
	for _, f := range formats {
		names = append(names, f.name)
	}
	return names
}

// writeReport writes a report in the named format.
func writeReport(name string, w io.Writer, r *model.Report, o report.Options) error {
	for _, f := range formats {
		if f.name == name {
			return f.write(w, r, o)
		}
	}
	return fmt.Errorf("unknown format %q", name)
}

// An output is one -o: a format and a path, which is empty for stdout.
type output struct{ format, path string }

// parseOutputs parses the values of -o, which default to text. names are the formats that the command supports.
func parseOutputs(specs, names []string) ([]output, error) {
	if len(specs) == 0 {
		specs = []string{"text"}
	}

	var outs []output
	taken := map[string]string{}
	for _, spec := range specs {
		name, path, hasPath := strings.Cut(spec, "=")
		if !slices.Contains(names, name) {
			if meant := findMeantOutput(spec, names); meant != "" {
				return nil, exit.Usagef("-o %s: unknown format (hint: did you mean -o %s?)", spec, meant)
			}
			hint := cmp.Or(didYouMean(name, names), " (hint: choose from "+strings.Join(names, ", ")+")")
			return nil, exit.Usagef("-o %s: unknown format%s", spec, hint)
		}
		if hasPath && path == "" {
			return nil, exit.Usagef("-o %s: the path is missing (hint: -o %s=FILE, or -o %s for stdout)", spec, name, name)
		}
		if path == "-" {
			path = ""
		}

		key := path
		if key != "" {
			key = filepath.Clean(key)
		}

		if other, ok := taken[key]; ok {
			where := "stdout"
			if key != "" {
				where = path
			}
			return nil, exit.Usagef("-o %s and -o %s both write to %s (hint: send one to a file, as in -o %s=FILE)", other, spec, where, name)
		}

		taken[key] = spec
		if err := writable(spec, path); err != nil {
			return nil, err
		}
		outs = append(outs, output{name, path})
	}
	return outs, nil
}

// writable checks an output path, so that a mistake is reported before the logs are read.
func writable(spec, path string) error {
	if path == "" {
		return nil
	}
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return exit.Usagef("-o %s: %s is a directory (hint: add a file name)", spec, path)
	}

	info, err := os.Stat(filepath.Dir(path))
	if err != nil {
		return exit.Usagef("-o %s: %w", spec, err)
	}
	if !info.IsDir() {
		return exit.Usagef("-o %s: %s is not a directory", spec, filepath.Dir(path))
	}
	return nil
}

// refuseOverwritingInputs returns a usage error if an output file is also an input.
func refuseOverwritingInputs(outs []output, in overwrite.Inputs) error {
	for _, o := range outs {
		if isEmptiedByShell(o.path) {
			continue
		}
		if err := in.Check("-o "+o.format+"="+o.path, o.path); err != nil {
			return err
		}
	}
	return nil
}

// isEmptiedByShell reports whether path is our standard output or error and has no content, as in -o json=/dev/stdout >logs/out.json.
func isEmptiedByShell(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Size() == 0 && ownStream(path) != nil
}

// sourcesOf returns the logs that r was made from. They include those that an input refers to, such as the traces of a test.
func sourcesOf(r *model.Report) overwrite.Inputs {
	var in overwrite.Inputs
	for _, input := range r.Inputs {
		in.Found = append(in.Found, input.Source)
	}
	return in
}

// toStdout reports whether one of the outputs is this format on stdout.
func toStdout(outs []output, name string) bool {
	return slices.ContainsFunc(outs, func(o output) bool { return o.path == "" && o.format == name })
}

// writeAll writes every output and returns the first error. It continues after an error, so that one full disk does not lose
// the other outputs. A broken pipe on stdout is not an error.
func writeAll(outs []output, stdout io.Writer, styled report.Options,
	write func(format string, w io.Writer, o report.Options) error) error {
	plain := styled
	plain.Color, plain.Links = false, nil
	var first error
	for _, o := range outs {
		var err error
		if o.path == "" {
			err = buffered(stdout, func(w io.Writer) error { return write(o.format, w, styled) })
			if stream.IsClosed(err) {
				err = nil
			}
		} else {
			err = writeFile(o.path, func(w io.Writer) error { return write(o.format, w, plain) })
		}
		if err != nil && first == nil {
			first = exit.Error{Code: exit.Internal, Err: fmt.Errorf("write %s: %w", o.format, err)}
		}
	}
	return first
}

func buffered(w io.Writer, write func(io.Writer) error) error {
	b := bufio.NewWriterSize(w, 64<<10)
	if err := write(b); err != nil {
		return err
	}
	return b.Flush()
}

// writeFile replaces a file atomically. Special files, such as a FIFO, are written in place. So is an open descriptor such as
// /dev/stdout that the shell has redirected to a file, after the text that is already there.
func writeFile(path string, write func(io.Writer) error) error {
	return replaceFile(path, 0o777, write)
}

// writePrivateFile is writeFile for a file that only its owner may read.
func writePrivateFile(path string, write func(io.Writer) error) error {
	if stream := ownStream(path); stream != nil {
		restrictToOwner(stream)
	}
	return replaceFile(path, 0o700, write)
}

// restrictToOwner makes w private if the shell has redirected it to a file.
func restrictToOwner(w io.Writer) {
	if f, ok := w.(*os.File); ok && isRegularFile(f) {
		_ = f.Chmod(0o600) // another user's file stays as its owner has chosen
	}
}

// replaceFile is writeFile with a limit on the permissions of the new file.
func replaceFile(path string, allowed fs.FileMode, write func(io.Writer) error) error {
	if stream := ownStream(path); stream != nil {
		return buffered(stream, write)
	}

	if info, serr := os.Stat(path); serr == nil && (!info.Mode().IsRegular() || strings.HasPrefix(path, "/dev/fd/")) {
		f, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
		if err != nil {
			return err
		}
		return errors.Join(buffered(f, write), f.Close())
	}

	if target, lerr := filepath.EvalSymlinks(path); lerr == nil {
		path = target // replace what a link points to, not the link
	}

	mode := fs.FileMode(0o666)
	info, serr := os.Stat(path)
	if serr == nil {
		mode = info.Mode().Perm()
	}
	mode &= allowed

	var f *os.File
	unfinished, err := abort.Track(func() (name string, err error) {
		if f, err = createBeside(path, mode); err != nil {
			return "", err
		}
		return f.Name(), nil
	})

	if err != nil {
		return err
	}
	defer abort.RemoveAll(unfinished)

	if err := errors.Join(buffered(f, write), f.Close()); err != nil {
		return err
	}

	if serr == nil {
		if err := os.Chmod(f.Name(), mode); err != nil {
			return err
		}
	}
	return os.Rename(f.Name(), path)
}

// ownStream returns our standard output or error if that is redirected to the regular file at path, and otherwise nil.
func ownStream(path string) *os.File {
	named, err := os.Stat(path)
	if err != nil || !named.Mode().IsRegular() {
		return nil
	}

	for _, stream := range []*os.File{os.Stdout, os.Stderr} {
		if open, err := stream.Stat(); err == nil && os.SameFile(named, open) {
			return stream
		}
	}
	return nil
}

// createBeside creates a new file in the directory of path. Unlike
// os.CreateTemp it leaves the permissions to the umask.
func createBeside(path string, mode fs.FileMode) (*os.File, error) {
	dir, base := filepath.Split(path)
	for i := 0; ; i++ {
		name := dir + "." + base + "." + strconv.Itoa(os.Getpid()) + "." + strconv.Itoa(i) + ".tmp"
		f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
		if err == nil || !errors.Is(err, fs.ErrExist) || i == 100 {
			return f, err
		}
	}
}

// The values of --color.
const (
	colorAuto   = "auto"
	colorAlways = "always"
	colorNever  = "never"
)

// colorFlags adds --color, and --no-color as an alias of --color=never.
func colorFlags(cmd *cobra.Command, when *string) {
	flags := cmd.Flags()
	*when = colorAuto
	flags.Func("color", "`WHEN` to use colour: auto (on a terminal), always or never (default auto)", func(s string) error {
		if s != colorAuto && s != colorAlways && s != colorNever {
			return errors.New("must be auto, always or never")
		}
		*when = s
		return nil
	})

	flags.BoolFunc("no-color", "disable colour (same as NO_COLOR)", func(s string) error {
		no, err := strconv.ParseBool(s)
		if no {
			*when = colorNever
		}
		return err
	})
	complete(cmd, "color", []string{colorAuto, colorAlways, colorNever})
}

// colored reports whether to use colour. --color overrides the environment (no-color.org, bixense.com/clicolors), which
// overrides terminal detection.
func colored(when string, terminal bool) bool {
	force := os.Getenv("CLICOLOR_FORCE")
	switch {
	case when == colorAlways:
		return true
	case when == colorNever || os.Getenv("NO_COLOR") != "":
		return false
	case force != "" && force != "0":
		return true
	}
	return terminal && os.Getenv("TERM") != "dumb" && os.Getenv("CLICOLOR") != "0"
}

// supportsLinks reports whether the terminal is known to support hyperlinks.
func supportsLinks() bool {
	if os.Getenv("TMUX") != "" {
		return false
	}
	vte, _ := strconv.Atoi(os.Getenv("VTE_VERSION"))
	return vte >= 5000 || slices.Contains([]string{"iTerm.app", "WezTerm", "vscode", "ghostty", "Hyper"}, os.Getenv("TERM_PROGRAM")) ||
		slices.ContainsFunc([]string{"KITTY_WINDOW_ID", "WT_SESSION", "KONSOLE_VERSION", "DOMTERM"},
			func(name string) bool { return os.Getenv(name) != "" })
}

// fileLinks links log positions to file URLs on this host.
type fileLinks struct{ host string }

// Link implements report.Linker.
func (l fileLinks) Link(source string, _ int64) string {
	path, err := filepath.Abs(source)
	if err != nil {
		return ""
	}
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return ""
	}
	return (&url.URL{Scheme: "file", Host: l.host, Path: filepath.ToSlash(path)}).String()
}

// renderOptions returns the colour, width and link settings for text written to w. Piped output is probably read in a pager,
// so it gets the width of the terminal on stderr.
func renderOptions(w io.Writer, color string) report.Options {
	o := report.Options{Version: versionString(), Color: colored(color, false), ASCII: logtext.NeedsASCII(os.Getenv), Files: findRepository()}
	if n, err := strconv.Atoi(os.Getenv("COLUMNS")); err == nil && n > 0 {
		o.Width = n
	}

	f, ok := w.(*os.File)
	if ok && o.Width == 0 && isPipe(f) {
		o.Width = pagerWidth()
	}
	if !ok || !term.IsTerminal(int(f.Fd())) {
		return o
	}
	if n, _, err := term.GetSize(int(f.Fd())); err == nil && n > 0 && o.Width == 0 {
		o.Width = n
	}

	o.Color = colored(color, true)
	if o.Color && supportsLinks() {
		host, _ := os.Hostname()
		o.Links = fileLinks{host}
	}
	return o
}

func isPipe(f *os.File) bool {
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeNamedPipe != 0
}

// pagerWidth returns the width of the terminal on stderr, capped at the default width, or 0 if there is no terminal.
func pagerWidth() int {
	if n, _, err := term.GetSize(int(os.Stderr.Fd())); err == nil && n > 0 {
		return min(n, 100)
	}
	return 0
}

// quoteFirstFew lists the first five names and counts the rest.
func quoteFirstFew(names []string) string {
	quoted := make([]string, 0, 5)
	for _, n := range names[:min(5, len(names))] {
		quoted = append(quoted, strconv.Quote(secrets.Hide(n)))
	}
	s := strings.Join(quoted, ", ")
	if more := len(names) - 5; more > 0 {
		s += fmt.Sprintf(" and %d more", more)
	}
	return s
}
