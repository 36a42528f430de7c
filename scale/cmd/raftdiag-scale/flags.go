package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/apache/beam/sdks/v2/go/pkg/beam/runners"

	"github.com/raftdiag/raftdiag/fetch"
	"github.com/raftdiag/raftdiag/internal/command/steps"
	"github.com/raftdiag/raftdiag/scale"
)

const usage = `raftdiag-scale diagnoses a Raft cluster from its logs on an Apache Beam runner.

  raftdiag-scale [FLAGS] INPUT...

An INPUT is a file, a directory, a pattern such as 's3://logs/prod/*/*.log' or
'gs://logs/prod/**', or kafka:TOPIC. The exit codes are those of raftdiag
analyze. Beam's own flags also work: --runner (prism, flink, spark, dataflow),
--endpoint and others.

`

// parseFlags reads the command line, of which Beam takes its own flags.
func parseFlags(args []string) (job scale.Job, verbose bool, err error) {
	own := flag.NewFlagSet("", flag.ContinueOnError)
	own.StringVar(&job.Output, "output", "", "write report.json and incident.html into this `DIR` or bucket")
	own.IntVar(&job.Parts, "parts", steps.DefaultParts, "divide the groups into `N` parts; use several per worker")
	own.IntVar(&job.Tasks, "workers", 0, "run `N` tasks at once in each process (default one per CPU)")
	own.DurationVar(&job.Settle, "settle", 0, "start once no file has appeared or grown for this `DURATION`")
	own.IntVar(&job.Patience, "patience", 0, "`ROUNDS` of heartbeats, retries or elections\nbefore a wait counts as stuck (default 3)")
	own.BoolVar(&job.Complete, "complete", false, "treat the logs as complete: anything pending at their end is stuck")
	own.BoolVar(&job.ShowsPayloads, "payloads", false, "show credentials and the data of entries")
	own.BoolVar(&verbose, "verbose", false, "print the local runner's log and complete errors")
	format := own.String("format-file", "", "load a custom log format from `FILE`")
	brokers := own.String("bootstrap-server", "", "Kafka: comma-separated brokers, as `HOST:PORT`")
	own.StringVar(&job.Kafka.Properties, "command-config", "", "Kafka: a client's properties `FILE`, at the same path on all workers")
	own.StringVar(&job.Kafka.By, "by", "", "Kafka: `FIELD` that identifies the node, or key\n(default the pod, else the host)")
	since := own.String("since", "1h", "Kafka: start of the range, a `TIME` or a duration\nbefore its end")
	until := own.String("until", fetch.DefaultUntil, "Kafka: end of the range, a `TIME` or how long ago; 0s is now")
	own.VisitAll(func(f *flag.Flag) { flag.Var(f.Value, f.Name, f.Usage) })

	*runners.Runner = "prism"
	flag.CommandLine.Init("raftdiag-scale", flag.ContinueOnError) // else it exits with 2, which is a verdict
	flag.CommandLine.SetOutput(io.Discard)
	for { // flags may follow inputs
		if err = flag.CommandLine.Parse(args); errors.Is(err, flag.ErrHelp) {
			fmt.Print(usage)
			own.SetOutput(os.Stdout)
			own.PrintDefaults()
		}

		if err != nil {
			return job, false, err
		}
		if flag.NArg() == 0 {
			break
		}

		if topic, ok := strings.CutPrefix(flag.Arg(0), "kafka:"); ok {
			job.Kafka.Topics = append(job.Kafka.Topics, topic)
		} else {
			job.Files = append(job.Files, flag.Arg(0))
		}
		args = flag.Args()[1:]
	}
	if err := checkFlags(job); err != nil {
		return job, false, err
	}
	if *format != "" {
		if job.Format, err = os.ReadFile(*format); err != nil {
			return job, false, err
		}
	}
	job.Kafka.Brokers = strings.FieldsFunc(*brokers, func(r rune) bool { return r == ',' })
	job.Kafka.Range, err = fetch.ParseRange(*since, *until, time.Now())
	return job, verbose, err
}

// checkFlags rejects flags that would have no effect, or lead to an exit code that is not a verdict on the logs.
func checkFlags(job scale.Job) (err error) {
	if job.Tasks < 0 || job.Patience < 0 {
		return errors.New("--workers and --patience must be at least 1")
	}

	switch *runners.Runner {
	case "prism", "flink", "spark", "dataflow", "universal":
	default:
		return fmt.Errorf("--runner %s: unknown runner (hint: prism, flink, spark, dataflow, universal)", *runners.Runner)
	}

	flag.Visit(func(f *flag.Flag) {
		switch f.Name {
		case "since", "until", "by", "bootstrap-server", "command-config":
			if len(job.Kafka.Topics) == 0 {
				err = fmt.Errorf("--%s requires a kafka:TOPIC input", f.Name)
			}
		case "async", "execute_async", "dry_run", "template_location":
			err = fmt.Errorf("--%s is not supported: the command waits for the report", f.Name)
		}
	})
	return err
}
