package parser

import (
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/logpath"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/intake"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
)

// numberIn returns the number at the end of a name: 2 for node2, n2, raft-2 and 2.
func numberIn(name string) model.NodeID {
	i := len(name)
	for i > 0 && ascii.IsDigit(name[i-1]) {
		i--
	}

	if i == len(name) || len(name)-i > 19 {
		return 0
	}

	n, err := strconv.ParseUint(name[i:], 10, 64)
	if err != nil {
		return 0
	}
	return model.NodeID(n)
}

// A nameNumber is the node number in a name; stem is the rest of the name. If the numbers of a stem start at 0, they are
// ordinals and not node IDs.
type nameNumber struct {
	n    uint64
	stem string
	ok   bool
}

// numberOf finds a node's number in a name: after a word such as "node" or, if loose, at the end. It ignores dates.
func numberOf(name string, loose bool) nameNumber {
	if from, to := dateIn("." + name); from > 0 {
		name = name[:from-1] + name[to-1:]
	}

	name = strings.TrimRight(name, ".-_")
	lower := strings.ToLower(name)
	found := nameNumber{}
	for i := 0; i < len(lower); {
		if !ascii.IsDigit(lower[i]) {
			i++
			continue
		}

		j := i
		for j < len(lower) && ascii.IsDigit(lower[j]) {
			j++
		}

		before := strings.TrimRight(lower[:i], "-_.")
		w := len(before)
		for w > 0 && before[w-1] >= 'a' && before[w-1] <= 'z' {
			w--
		}

		word := before[w:]
		known := slices.ContainsFunc(envelope.NodeWords, func(k string) bool { return word == k || len(k) > 2 && strings.HasSuffix(word, k) })
		isNumber := j-i <= 19 && (j == len(lower) || !ascii.IsLower(lower[j]))
		isVersionOrRun := word == "v" || word == "run" || word == "test"
		isNodeSuffix := loose && j == len(lower) && !isVersionOrRun

		if isNumber && (known || isNodeSuffix) {
			if n, err := strconv.ParseUint(lower[i:j], 10, 64); err == nil {
				found = nameNumber{n, lower[:i] + "#" + lower[j:], true}
				if known {
					return found
				}
			}
		}
		i = j
	}
	return found
}

// genericNames are file and directory names that are the same on every node.
var genericNames = map[string]bool{"current": true, "previous": true, "previous.insecure": true, "stdout": true, "stderr": true, "output": true, "log": true, "logs": true,
	"messages": true, "syslog": true, "journal": true, "ovsdb-server": true, "ovsdb-server-nb": true, "ovsdb-server-sb": true, "container": true, "containers": true, "pods": true, "var": true, "tmp": true}

// folderName derives the process name from a directory when the file name is generic, as in the paths below. Otherwise it
// returns "".
//
//	/var/log/pods/NAMESPACE_POD_UID/CONTAINER/3.log
//	must-gather/.../pods/POD/CONTAINER/CONTAINER/logs/current.log
func folderName(path string) string {
	parts := strings.Split(filepath.ToSlash(path), "/")
	base, dirs := parts[len(parts)-1], parts[:len(parts)-1]
	stem, _, _ := strings.Cut(base, ".")
	if ascii.AllDigits(stem) {
		if len(dirs) < 2 {
			return ""
		}
		if pod := strings.Split(dirs[len(dirs)-2], "_"); len(pod) == 3 {
			return pod[1]
		}
		return ""
	}

	if !genericNames[strings.ToLower(stem)] {
		return ""
	}

	for i := len(dirs) - 1; i >= 0 && i >= len(dirs)-5; i-- {
		d := dirs[i]
		if pod := strings.Split(d, "_"); len(pod) == 3 {
			return pod[1]
		}
		if !genericNames[strings.ToLower(d)] && strings.ContainsAny(d, "0123456789") && !ascii.AllDigits(d) {
			return d
		}
	}
	return ""
}

// fileNumber finds a node's number in a path: in the file's name, else in a
// directory that is named for a node.
func fileNumber(path string) nameNumber {
	if name := folderName(path); name != "" {
		return numberOf(name, true)
	}

	path = filepath.ToSlash(path)
	if writer := intake.Writer(path); writer != "" { // in 12.log, the number counts container restarts
		return numberOf(writer, true)
	}

	dir, base := "", path
	if i := strings.LastIndexByte(path, '/'); i >= 0 {
		dir, base = path[:i], path[i+1:]
	}

	stem := rotationOf(base).stem
	for _, end := range []string{".log", ".txt", ".out", ".err", ".jsonl", ".ndjson", ".json", ".stdout", ".stderr"} {
		stem = strings.TrimSuffix(stem, end)
	}

	if n := numberOf(stem, true); n.ok {
		n.stem = dir + "/" + n.stem
		return n
	}

	for range 3 {
		if dir == "" {
			break
		}
		name := dir
		if i := strings.LastIndexByte(dir, '/'); i >= 0 {
			dir, name = dir[:i], dir[i+1:]
		} else {
			dir = ""
		}
		if n := numberOf(name, false); n.ok {
			n.stem = dir + "/" + n.stem
			return n
		}
	}
	return nameNumber{}
}

// writerNumber finds a node's number in the writer name from a line prefix.
func writerNumber(writer string) nameNumber {
	if writer == "" {
		return nameNumber{}
	}

	// Docker compose counts the containers of a service: node2_1 is the first, and
	// so far the only one, of node2.
	if service, ok := strings.CutSuffix(writer, "_1"); ok {
		if n := numberOf(service, true); n.ok {
			return n
		}
	}

	if namespace, _ := logpath.Container("", writer); namespace != "" || strings.HasPrefix(writer, "pod/") {
		parts := strings.Split(writer, "/")
		if n := numberOf(parts[1], true); n.ok {
			return n
		}
	}

	if envelope.FileEnd([]byte(writer)) == len(writer) {
		return fileNumber(writer)
	}
	return numberOf(writer, true)
}
