package scale

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/apache/beam/sdks/v2/go/pkg/beam/io/filesystem"

	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/command/steps"
	"github.com/raftdiag/raftdiag/picture"
	"github.com/raftdiag/raftdiag/report"
)

// The files in a job's Output.
const (
	ReportFile  = "report.json"
	FullFile    = "full.txt" // what analyze --full prints
	PageFile    = "incident.html"
	SummaryFile = "summary.txt" // the first screen
	VerdictFile = "verdict"     // one word, or empty if no Raft event was read; written last
)

func within(dir, name string) string { return strings.TrimSuffix(dir, "/") + "/" + name }

// checkOutput refuses an Output that has one of the job's files. The task that writes them cannot, since a runner may repeat it.
func checkOutput(ctx context.Context, dir string) error {
	store, err := filesystem.New(ctx, dir)
	if err != nil {
		return err
	}
	defer store.Close()

	isLocal := !strings.Contains(dir, "://")
	for _, name := range []string{ReportFile, FullFile, PageFile, SummaryFile, VerdictFile} {
		path := within(dir, name)
		if isLocal {
			err = overwrite.CheckNew(path)
		} else if _, missing := store.Size(ctx, path); missing == nil {
			err = overwrite.Refusal(path)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func writeOutput(ctx context.Context, dir string, m *steps.Merged) error {
	if err := m.Lanes(); err != nil {
		return err
	}

	page, err := m.Picture()
	if err != nil {
		return err
	}

	store, err := filesystem.New(ctx, dir)
	if err != nil {
		return err
	}
	defer store.Close()

	for _, file := range []struct {
		name  string
		write func(io.Writer) error
	}{
		{ReportFile, func(w io.Writer) error { return report.JSON(w, m.Report) }},
		{PageFile, func(w io.Writer) error { return picture.Write(w, page) }},
		{FullFile, func(w io.Writer) error { return report.Text(w, m.Report, report.Options{}) }},
		{SummaryFile, func(w io.Writer) error { return report.Brief(w, m.Report, report.Options{}) }},
	} {
		f, err := store.OpenWrite(ctx, within(dir, file.name))
		if err == nil {
			w := bufio.NewWriter(f)
			err = errors.Join(file.write(w), w.Flush(), f.Close())
		}
		if err != nil {
			return fmt.Errorf("write %s: %w", within(dir, file.name), err)
		}
	}

	verdict := ""
	if v := m.Report.Verdict; v != nil {
		verdict = string(*v)
	}
	return filesystem.Write(ctx, store, within(dir, VerdictFile), []byte(verdict+"\n"))
}

// Result returns a file of the job's Output, after the pipeline has run.
func (j Job) Result(ctx context.Context, name string) ([]byte, error) {
	store, err := filesystem.New(ctx, j.Output)
	if err != nil {
		return nil, err
	}
	defer store.Close()
	return filesystem.Read(ctx, store, within(j.Output, name))
}
