package stress

import (
	"fmt"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

var dataMention = regexp.MustCompile(`\$\{?DATA\b`)

// CheckData returns an error if the command of a node does not mention $DATA. Such a node opens its usual data, which the run would
// fill with test keys. Without --nodes, any process may be a node.
func (o *Options) CheckData() error {
	var with, without []string
	for i, name := range o.Procfile.Names {
		switch {
		case len(o.Members) > 0 && !slices.Contains(o.Members, name):
		case dataMention.MatchString(o.Procfile.Commands[i]):
			with = append(with, name)
		default:
			without = append(without, name)
		}
	}
	if len(without) == 0 {
		return nil
	}

	hint := fmt.Sprintf(`give each node that folder, as in %s: ./server -dir "$DATA"; `+
		`for a script that reads the variable itself, write DATA="$DATA" ./start.sh; `, without[0])
	if len(o.Members) == 0 && len(with) >= leastVoters {
		hint += fmt.Sprintf("if only the others are members, pass --nodes %s; ", strings.Join(with, ","))
	}
	return exit.Usagef("the %s of %s %s not mention $DATA, so test keys could be written into existing data "+
		"(hint: %sif there is no data to protect, pass --no-data)",
		phrase.Plural(len(without), "command", "commands"), phrase.List(without), phrase.Plural(len(without), "does", "do"), hint)
}

// keepData makes the temporary folder with each node's $DATA permanent, and describes it. It returns nil if that has no file.
//
// The folder stays outside of the run's own, which gets shared: it may be large, and have keys. Only its owner can read it.
func keepData(dir string) *model.StressData {
	data, hasFiles := &model.StressData{Path: dir}, false

	// What cannot be listed is only missing from the size.
	_ = filepath.WalkDir(dir, func(_ string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return nil
		}
		hasFiles = true
		if info, err := entry.Info(); err == nil {
			data.Bytes += sizeOnDisk(info)
		}
		return nil
	})
	if !hasFiles {
		return nil
	}

	if absolute, err := filepath.Abs(dir); err == nil {
		data.Path = absolute
	}
	abort.Keep(dir)
	return data
}
