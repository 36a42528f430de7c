package intake

import (
	"regexp"
	"strconv"
	"strings"
)

var (
	podFolder = regexp.MustCompile(`^([^_/]+)_([^_/]+)_[0-9a-f]{8}[0-9a-f-]{4,}$`)
	podLink   = regexp.MustCompile(`^([^_/]+)_([^_/]+)_.+-[0-9a-f]{64}\.log`)
	reportOf  = regexp.MustCompile(`^sosreport-(.+?)-(?:[0-9]+-)?[0-9]{4}-[0-9]{2}-[0-9]{2}-`)
)

// genericNames are file and directory names that are the same on every node.
var genericNames = map[string]bool{"current.log": true, "previous.log": true, "current.insecure.log": true,
	"previous.insecure.log": true, "logs.txt": true, "monitor.log": true,
	"logs": true, "log": true, "container": true}

// Writer returns the process name in a log's path, for the tools that organise
// logs by pod or node:
//
//	/var/log/pods/NAMESPACE_POD_UID/CONTAINER/0.log
//	/var/log/containers/POD_NAMESPACE_CONTAINER-ID.log
//	namespaces/NAMESPACE/pods/POD/CONTAINER/CONTAINER/logs/current.log   (must-gather)
//	NAMESPACE/POD/logs.txt                                    (kubectl cluster-info dump)
//	server/NAME/monitor.log                                     (nomad operator debug)
//	debug/nodes/1/logs/cockroach.log                              (cockroach debug zip)
//	sosreport-HOST-2024-05-06-abcdefg/...
//
// It returns "" for other paths, where the file name is more informative.
func Writer(path string) string {
	if !strings.Contains(path, "/") && !strings.Contains(path, `\`) {
		return ""
	}

	parts := strings.Split(strings.ReplaceAll(path, `\`, "/"), "/")
	base := parts[len(parts)-1]
	if m := podLink.FindStringSubmatch(base); m != nil {
		return m[1]
	}

	host := ""
	for i, p := range parts[:len(parts)-1] {
		if m := podFolder.FindStringSubmatch(p); m != nil {
			return m[2]
		}
		switch {
		case len(parts)-i <= 3: // both layouts have at least three more levels
		case p == "pods" && i > 1 && parts[i-2] == "namespaces":
			return parts[i+1]
		case p == "nodes" && parts[i+2] == "logs" && isDigits(parts[i+1]):
			return "n" + parts[i+1]
		}
		if m := reportOf.FindStringSubmatch(p); m != nil {
			host = m[1]
		}
	}

	if genericNames[base] {
		for i := len(parts) - 2; i > 0; i-- {
			if !genericNames[parts[i]] {
				return parts[i]
			}
		}
	}
	return host
}

var segmentName = regexp.MustCompile(`^((?:.*[/\\])?calls-[^/\\]+)-(\d+-\d+-\d+)\.jsonl$`)

// Segment recognises a file of the flight recorder, calls-LIBRARY-NODE-STARTED-PID-NUMBER.jsonl. It returns the name that the files
// of one node share, and three numbers that order them by age.
func Segment(path string) (ring, order string, ok bool) {
	if !strings.Contains(path, "calls-") { // sorting a large folder calls this often
		return "", "", false
	}
	if m := segmentName.FindStringSubmatch(path); m != nil {
		return m[1], m[2], true
	}
	return "", "", false
}

// Run recognises the logs of successive runs of one container: 0.log and 1.log, or previous.log and current.log. It returns
// their common name and the run's chronological number.
func Run(path string) (stem string, n int, ok bool) {
	i := strings.LastIndexAny(path, `/\`) + 1
	dir, base := path[:i], path[i:]
	before, isLog := strings.CutSuffix(base, ".log")
	if isLog && isDigits(before) && len(before) < 7 && Writer(path) != "" {
		n, _ = strconv.Atoi(before) // six digits fit
		return dir + "#.log", n, true
	}
	if rest, found := strings.CutPrefix(base, "previous."); found {
		return dir + "current." + rest, 0, true
	}
	if strings.HasPrefix(base, "current.") {
		return path, 1, true
	}
	return "", 0, false
}
