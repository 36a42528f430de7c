// Package scale runs the steps of package steps as a pipeline of Apache Beam:
//
//	scan    one task for each log; its events leave with their part as the key
//	judge   one task for each part, after the engine has grouped by that key
//	merge   one task, which writes the report
//
// The report is that of raftdiag analyze on the same logs. Every task gives the same
// output when it is repeated, and takes its input in any order and more than once.
package scale

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/apache/beam/sdks/v2/go/pkg/beam"
	"github.com/apache/beam/sdks/v2/go/pkg/beam/register"

	"github.com/raftdiag/raftdiag/internal/command/steps"
	"github.com/raftdiag/raftdiag/parser"
)

// A Job specifies the logs to diagnose and the destination of the report.
type Job struct {
	// Files are files, directories and patterns that all workers can read: local
	// paths, or URLs of a file system that is registered with Beam.
	Files []string
	// Settle is for files that are still being uploaded: the job begins when no file
	// has appeared or grown for this long.
	Settle time.Duration
	// Kafka is read if it has topics.
	Kafka Kafka
	// Output is the directory that gets ReportFile, FullFile, PageFile, SummaryFile and VerdictFile. It must have none of them.
	Output string
	Options
}

// Options are the settings that all tasks of a job share.
type Options struct {
	Parts    int    // as in steps.ScanOptions
	Patience int    // as in steps.JudgeOptions
	Complete bool   // as in steps.JudgeOptions
	Format   []byte // the content of a format file; may be empty
	Tasks    int    // how many run at once in one process; 0 means one for each processor

	ShowsPayloads bool // the reports have credentials and payloads; see report.ShowPayloads
}

func (o Options) formats() (*parser.Described, error) {
	if len(o.Format) == 0 {
		return nil, nil
	}
	return parser.ParseFormats("--format-file", o.Format)
}

func init() {
	register.Function4x0(route)
	register.Function1x2(emptyPart)
	register.Function4x0(onlyPart)
	register.Emitter1[chunk]()
	register.Emitter2[int, chunk]()
	register.Iter1[chunk]()
}

// Build lists the job's logs and adds its transforms to s.
func (j Job) Build(ctx context.Context, s beam.Scope) error {
	j.Parts = cmp.Or(j.Parts, steps.DefaultParts)
	if j.Parts < 1 || j.Parts > steps.MostParts {
		return fmt.Errorf("invalid number of parts: %d (hint: 1 to %d)", j.Parts, steps.MostParts)
	}
	if _, err := j.formats(); err != nil {
		return err
	}
	if err := checkOutput(ctx, j.Output); err != nil {
		return err
	}

	var scans []beam.PCollection
	if len(j.Files) > 0 {
		logs, err := settled(ctx, j.Settle, func() ([]logFiles, error) { return list(ctx, j.Files) })
		if err != nil {
			return err
		}
		s := s.Scope("scan files")
		scans = append(scans, beam.ParDo(s, &scanFilesFn{j.Options}, beam.Reshuffle(s, beam.CreateList(s, logs))))
	}

	if len(j.Kafka.Topics) > 0 {
		scan, err := j.Kafka.scan(ctx, s.Scope("scan Kafka"), j.Options)
		if err != nil {
			return err
		}
		scans = append(scans, scan)
	}

	if len(scans) == 0 {
		return errors.New("no input (hint: pass files or Kafka topics)")
	}

	j.diagnose(s, beam.Flatten(s, scans...))
	return nil
}

// diagnose adds the transforms that follow the scan.
func (j Job) diagnose(s beam.Scope, scan beam.PCollection) {
	events, facts, signs := beam.ParDo3(s, route, scan)

	judge := s.Scope("judge")
	parts := make([]int, j.Parts)
	for i := range parts {
		parts[i] = i
	}
	empty := beam.ParDo(judge, emptyPart, beam.CreateList(judge, parts))
	byPart := beam.GroupByKey(judge, beam.Flatten(judge, events, empty))
	partials := beam.ParDo(judge, &judgeFn{j.Options}, byPart, beam.SideInput{Input: facts})

	// The report draws the worst group. A first merge finds its part, so that only the
	// events of that part go to the second.
	together := func(s beam.Scope, files ...beam.PCollection) beam.PCollection {
		return beam.GroupByKey(s, beam.AddFixedKey(s, beam.Flatten(s, files...)))
	}
	rank := s.Scope("find the worst group")
	worst := beam.ParDo(rank, &rankFn{j.Options}, together(rank, facts, signs, partials))
	drawn := beam.ParDo(rank, onlyPart, events, beam.SideInput{Input: worst})

	merge := s.Scope("merge")
	beam.ParDo0(merge, &mergeFn{j.Options, j.Output}, together(merge, facts, signs, partials, drawn))
}

// route sends a chunk of a scan to the steps that need its file.
func route(c chunk, events func(int, chunk), facts, signs func(chunk)) {
	switch part := steps.Part(c.File); part {
	case steps.AllParts:
		facts(c)
	case steps.NoPart:
		signs(c)
	default:
		events(part, c)
	}
}

// emptyPart makes sure that a part without events is judged too.
func emptyPart(part int) (int, chunk) { return part, chunk{File: "empty"} }

func onlyPart(part int, c chunk, wanted int, emit func(chunk)) {
	if part == wanted {
		emit(c)
	}
}
