package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/command/steps"
	"github.com/raftdiag/raftdiag/parser"
)

func newScan() *cobra.Command {
	var (
		o       steps.ScanOptions
		out     string
		formats []string
		quiet   bool
		list    bool
	)

	cmd := &cobra.Command{
		Use:   "scan [INPUT...] -o DIR",
		Short: "Step 1: parse logs that are too large for one machine",
		Long: `scan reads logs as analyze does and writes their events to DIR: the Raft groups,
divided into parts, and the data that all parts share. The output is about a tenth of
the size of the logs. judge then analyzes each part, and merge combines the results:

  raftdiag scan node1.log node2.log node3.log -o scan --parts 8
  for k in $(seq 0 7); do raftdiag judge scan --part $k -o part-$k; done
  raftdiag merge part-*

The report is identical to that of analyze, however the work is divided. Scans can
run on several machines and write to one directory or several, but all need the same
--parts. Pass all files of one log to the same scan; --list shows which belong
together. A killed scan leaves no partial output, and a repeated scan writes identical bytes.

Nothing in the files is masked, so only you can read them.

docs/SCALE.md shows how to run the steps on several machines, and what they cost.`,
		Example: `  raftdiag scan /var/log/etcd.log --under $(hostname) -o /shared/scan
  raftdiag scan logs/ -o scan --keep-lines
  kubectl logs -l app=etcd --prefix --tail=-1 | raftdiag scan -o scan`,
		RunE: func(cmd *cobra.Command, args []string) error {
			inputs, err := inputsOr(cmd, args)
			if err != nil {
				return err
			}

			if list {
				if out != "" {
					return exit.Usagef("--list writes no scan (hint: omit -o)")
				}
				return listLogs(cmd.OutOrStdout(), inputs)
			}

			if out == "" {
				return exit.Usagef("scan: missing output directory (hint: raftdiag scan LOG... -o DIR)")
			}
			if o.Parts < 1 || o.Parts > steps.MostParts {
				return exit.Usagef("--parts %d: must be between 1 and %d", o.Parts, steps.MostParts)
			}
			if o.Workers < 0 {
				return exit.Usagef("--jobs must be at least 1 (hint: omit it to use the default)")
			}
			if o.Formats, err = formatFiles(formats); err != nil {
				return err
			}

			o.Stdin = cmd.InOrStdin()
			if err := (overwrite.Inputs{Logs: inputs, Stdin: o.Stdin, Files: formats}).Check("-o "+out, steps.ScanFiles(out)...); err != nil {
				return err
			}
			if err := steps.CheckOutput(out); err != nil {
				return err
			}

			m := newMeter(cmd.ErrOrStderr(), quiet).announce(inputs, func(total int64) string {
				return fmt.Sprintf("%s of logs need up to %s in %s; more with --keep-lines", gigabytes(total), gigabytes(total/eventCompression), out)
			})
			o.Progress = m.progress()
			err = steps.Scan(cmd.Context(), inputs, steps.Dir(out), o)
			m.clear()
			if err == nil {
				warn(cmd.ErrOrStderr(), nil, o.Formats.WarnOfUnusedMapping())
			}
			return err
		},
	}

	flags := cmd.Flags()
	flags.StringVarP(&out, "output", "o", "", "output `DIR`; created if missing")
	flags.IntVar(&o.Parts, "parts", steps.DefaultParts, "divide the groups into `N` parts; must be the same in all scans")
	flags.StringVar(&o.Under, "under", "", "prefix the logs' names with the directory `NAME`, to distinguish machines that use the same path")
	flags.BoolVar(&o.KeepLines, "keep-lines", false, "also store the lines, for machines where judge and merge cannot read the logs")
	flags.BoolVar(&list, "list", false, "do not scan; print one JSON array for each log, with the inputs to pass to its scan")
	flags.IntVar(&o.Workers, "jobs", 0, "use `N` CPUs (default all)")
	flags.BoolVarP(&quiet, "quiet", "q", false, "suppress progress")
	formatFileFlag(cmd, &formats)
	return cmd
}

// listLogs prints the inputs of each log, so that a job can divide the logs among its scans.
func listLogs(w io.Writer, inputs []string) error {
	for _, u := range parser.Units(inputs) {
		if u.Err != nil {
			return exit.Usagef("%v", u.Err)
		}
		if u.Pipe {
			return exit.Usagef("--list: %s is a pipe, which another scan cannot read (hint: save it as a file)", u.Inputs[0])
		}

		// The report names a file's copies, so its scan has to see them, under the same label.
		args := slices.Clone(u.Inputs)
		for _, name := range slices.Sorted(maps.Keys(u.Copies)) {
			label := ""
			if !slices.Contains(u.Inputs, name) {
				label = u.Inputs[0][:strings.IndexByte(u.Inputs[0], '=')+1]
			}
			for _, duplicate := range u.Copies[name] {
				args = append(args, label+duplicate)
			}
		}

		if err := json.NewEncoder(w).Encode(args); err != nil {
			return err
		}
	}
	return nil
}

// scanDirs opens directories that scan wrote, and returns their absolute paths.
func scanDirs(dirs []string) (scans []fs.FS, paths []string, err error) {
	for _, dir := range dirs {
		info, err := os.Stat(dir)
		switch {
		case errors.Is(err, fs.ErrNotExist):
			return nil, nil, exit.Usagef("%s: no such directory (hint: raftdiag scan LOG... -o %[1]s writes it)", dir)
		case err != nil:
			return nil, nil, err
		case !info.IsDir():
			return nil, nil, exit.Usagef("%s is not a scan directory", dir)
		}

		path, err := filepath.Abs(dir)
		if err != nil {
			return nil, nil, fmt.Errorf("find %s: %w", dir, err)
		}
		scans, paths = append(scans, os.DirFS(dir)), append(paths, path)
	}
	return scans, paths, nil
}
