package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/fetch"
	"github.com/spf13/cobra"
)

// A job holds the flags that all commands have.
type job struct {
	since, until, out string
}

func (j *job) flags(cmd *cobra.Command) {
	f := cmd.Flags()
	f.SortFlags = false
	f.StringVar(&j.since, "since", "1h",
		"start of the range: a `TIME` (2026-12-01T15:04:05Z; UTC if it has no zone), or a duration before the end")
	f.StringVar(&j.until, "until", fetch.DefaultUntil, "end of the range: a `TIME`, or how long ago; 0s is now")
	f.StringVarP(&j.out, "output", "o", "", "write one file per node to `DIRECTORY` (default: standard output, with the node as a prefix)")
}

// run fetches the range, and writes the location of the result and the next step to messages.
func (j *job) run(ctx context.Context, messages, out io.Writer, from fetch.Source) error {
	r, err := fetch.ParseRange(j.since, j.until, time.Now())
	if err != nil {
		return err
	}
	if j.out == "" {
		return stream(ctx, messages, out, r, from)
	}

	dir, err := fetch.NewDir(j.out)
	if err != nil {
		return err
	}

	stop := progress(messages, dir)
	err = from.Fetch(ctx, r, dir)
	stop()
	records, writers := dir.Counts()
	switch {
	case records == 0 || errors.Is(err, fetch.ErrNoNodeField):
		removeErr := dir.Discard()
		if err == nil {
			err = removeErr
		}
		if err == nil {
			err = nothing(r)
		}
		return err
	case err != nil:
		return fmt.Errorf("%w\nThe logs are incomplete. The partial files are in %s. Do not analyze them: "+
			"a node whose log ends early appears to be down", err, dir.Unfinished())
	}

	if err := dir.Close(); err != nil {
		return fmt.Errorf("write to %s: %w", j.out, err)
	}

	fmt.Fprintf(messages, "%s: %s, %s\nnext: raftdiag analyze %s\n", j.out, counted(records, writers), r,
		quote(filepath.Clean(j.out)+string(filepath.Separator)))
	return nil
}

func stream(ctx context.Context, messages, out io.Writer, r fetch.Range, from fetch.Source) error {
	to := fetch.NewStream(out)
	err := from.Fetch(ctx, r, to)
	if closeErr := to.Close(); err == nil && closeErr != nil {
		err = fmt.Errorf("write to standard output: %w", closeErr)
	}

	records, writers := to.Counts()
	if err != nil {
		if records > 0 && !errors.Is(err, fetch.ErrNoNodeField) {
			err = fmt.Errorf("%w\nThe logs are incomplete: a node whose log ends early appears to be down", err)
		}
		return err
	}

	if records == 0 {
		return nothing(r)
	}

	fmt.Fprintf(messages, "%s, %s\n", counted(records, writers), r)
	return nil
}

func nothing(r fetch.Range) error {
	return fmt.Errorf("nothing found %s (hint: check the query, or use an earlier --since)", r)
}

func counted(records, writers int) string {
	if records == writers {
		return plural(records, "file")
	}
	return plural(records, "line") + " of " + plural(writers, "writer")
}

func plural(n int, what string) string {
	if n != 1 {
		what += "s"
	}
	return fmt.Sprintf("%d %s", n, what)
}

// quote quotes a path for a shell. This module is installed without the main one, so it cannot use internal/base/text/shell.
func quote(path string) string {
	const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/._-+:@%"
	if strings.Trim(path, plain) != "" {
		return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'"
	}
	return path
}

// progress shows the download's progress on a terminal until the returned function is called.
func progress(w io.Writer, dir *fetch.Dir) func() {
	f, ok := w.(*os.File)
	if !ok {
		return func() {}
	}
	if info, err := f.Stat(); err != nil || info.Mode()&os.ModeCharDevice == 0 {
		return func() {}
	}

	end, ended := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(ended)
		tick := time.NewTicker(time.Second)
		defer tick.Stop()
		for {
			select {
			case <-end:
				fmt.Fprint(f, "\r\x1b[K")
				return
			case <-tick.C:
				records, writers := dir.Counts()
				fmt.Fprintf(f, "\r\x1b[K%s", counted(records, writers))
			}
		}
	}()

	return func() {
		close(end)
		<-ended
	}
}
