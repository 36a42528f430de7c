package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/steps"
)

func newScan() *cobra.Command {
	var (
		o       steps.ScanOptions
		out     string
		formats []string
		quiet   bool
	)
	cmd := &cobra.Command{
		Use:   "scan [INPUT...] -o DIR",
		Short: "first of three steps for logs too large for one machine: read logs, write events",
		Long: `scan reads logs, as analyze does, and writes what they say into DIR: the events of the
Raft groups in parts, and beside them what all parts need. It takes about a tenth of
the logs' size. judge then judges each part, and merge makes one report of all:

  raftdiag scan node1.log node2.log node3.log -o scan --parts 8
  for k in $(seq 0 7); do raftdiag judge scan --part $k -o part-$k; done
  raftdiag merge part-*

The report is the one that analyze makes of the same logs, however the work was divided.
Scans may run on several machines and write into one directory or several; all need the
same --parts. Give the rotated pieces of one log to one scan. A scan that is killed
leaves nothing half, and one that is repeated writes the same bytes.

docs/SCALE.md shows the steps on several machines, and what they cost.`,
		Example: `  raftdiag scan /var/log/etcd.log --under $(hostname) -o /shared/scan
  raftdiag scan logs/ -o scan --keep-lines
  kubectl logs -n kube-system -l component=etcd --prefix --tail=-1 | raftdiag scan -o scan`,
		RunE: func(cmd *cobra.Command, args []string) error {
			inputs, err := inputsOr(cmd, args)
			if err != nil {
				return err
			}
			if out == "" {
				return usagef("scan: where to? (hint: raftdiag scan LOG... -o DIR)")
			}
			if o.Parts < 1 || o.Parts > steps.MostParts {
				return usagef("--parts %d: there can be 1 to %d parts", o.Parts, steps.MostParts)
			}
			if o.Workers < 0 {
				return usagef("--jobs counts from 1 (hint: leave it out for the default)")
			}
			if o.Formats, err = formatFiles(formats); err != nil {
				return err
			}
			o.Stdin = cmd.InOrStdin()
			m := newMeter(cmd.ErrOrStderr(), quiet).announce(inputs, func(total int64) string {
				return fmt.Sprintf("%s of log text take up to %s in %s; more with --keep-lines", gigabytes(total), gigabytes(total/eventShare), out)
			})
			o.Progress = m.progress()
			err = steps.Scan(cmd.Context(), inputs, steps.Dir(out), o)
			m.clear()
			return err
		},
	}
	flags := cmd.Flags()
	flags.StringVarP(&out, "output", "o", "", "the `DIR` to write into; it is created")
	flags.IntVar(&o.Parts, "parts", steps.DefaultParts, "divide the groups into `N` parts, the same number in all scans")
	flags.StringVar(&o.Under, "under", "", "call the logs as if they lay in a directory `NAME`: tells apart logs of several machines that have one path")
	flags.BoolVar(&o.KeepLines, "keep-lines", false, "write the lines too, for judge and merge on machines that cannot read the logs")
	flags.IntVar(&o.Workers, "jobs", 0, "use `N` processors (default all)")
	flags.BoolVarP(&quiet, "quiet", "q", false, "no progress on stderr")
	formatFileFlag(cmd, &formats)
	return cmd
}

// scanDirs opens directories that scan wrote, and returns their absolute paths.
func scanDirs(dirs []string) (scans []fs.FS, paths []string, err error) {
	for _, dir := range dirs {
		info, err := os.Stat(dir)
		switch {
		case errors.Is(err, fs.ErrNotExist):
			return nil, nil, usagef("%s: no such directory (hint: raftdiag scan LOG... -o %[1]s writes it)", dir)
		case err != nil:
			return nil, nil, err
		case !info.IsDir():
			return nil, nil, usagef("%s is no directory that scan wrote", dir)
		}
		path, err := filepath.Abs(dir)
		if err != nil {
			return nil, nil, fmt.Errorf("find %s: %w", dir, err)
		}
		scans, paths = append(scans, os.DirFS(dir)), append(paths, path)
	}
	return scans, paths, nil
}
