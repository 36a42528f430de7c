package intake

import (
	"strings"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// A columnRole is which part of a log record a column or key holds.
type columnRole uint8

const (
	noRole columnRole = iota
	messageRole
	timeRole
	levelRole
	nodeRole
	numRoles
)

// columnRanks maps normalised column names and keys to a confidence from 1 to 99 that they have a role. The highest wins. A
// dotted name is looked up whole, then by its suffixes.
var columnRanks = [numRoles]map[string]int{
	messageRole: {
		"raw": 99, "event.original": 98, "textpayload": 96, "jsonpayload.message": 95, "message": 94, "msg": 92, "line": 88, "logmessage": 87,
		"syslogmessage": 87, "log": 86, "logline": 86, "logentry": 86, "fullmessage": 85, "shortmessage": 84, "rawdata": 83, "body": 80, "logs": 78, "text": 76,
		"content": 74, "renderedmessage": 72, "messagetext": 72, "event": 40, "details": 30, "description": 25, "value": 20, "data": 20,
	},
	timeRole: {
		"timestamp": 99, "timegenerated": 98, "time": 97, "datetime": 95, "date": 90, "ts": 90, "tsns": 80, "sourcerealtimetimestamp": 85, "realtimetimestamp": 84,
		"eventtime": 70, "created": 50, "createdat": 50, "receivetimestamp": 30, "ingestiontime": 20, "when": 20, "timeutc": 95, "timestamputc": 95, "timegeneratedutc": 98,
	},
	levelRole: {
		"level": 99, "severity": 95, "loglevel": 95, "log.level": 99, "severitytext": 90, "levelname": 90, "lvl": 85, "status": 50, "priority": 45,
	},
	nodeRole: {
		"podname": 99, "pod": 99, "k8s.pod.name": 99, "pod.name": 99, "kubernetes.pod": 99, "serviceinstanceid": 90, "service.instance.id": 90, "instance": 80, "containername": 75, "container.name": 75,
		"container": 70, "logstreamname": 68, "logstream": 68, "logstreams": 60, "ingestionstream": 60, "instancename": 66, "hostname": 64, "host.name": 64, "host": 60, "computer": 60,
		"nodename": 55, "node": 55, "node.name": 55, "server": 50, "servername": 50, "machine": 50, "roleinstance": 50, "instanceid": 45, "source": 20, "filename": 25, "path": 15,
	},
}

// Below these ranks, names such as created and status are also ordinary fields.
const (
	loggerTimeRank  = 90
	loggerLevelRank = 85
)

// plainName lowercases a name and removes punctuation other than inner dots.
func plainName(name string) string {
	isKept := func(c byte) bool { return c >= 0x80 || c == '.' || ascii.IsAlnum(c) }

	// This runs on each key of each record, and most are plain already.
	n := 0
	for n < len(name) && isKept(name[n]) {
		n++
	}
	if n < len(name) {
		kept := append(make([]byte, 0, 64), name[:n]...)
		for ; n < len(name); n++ {
			if isKept(name[n]) {
				kept = append(kept, name[n])
			}
		}
		name = string(kept)
	}
	return strings.TrimFunc(strings.ToLower(name), func(c rune) bool { return c == '.' || c == '\u00a0' })
}

// rankColumnName returns how strongly a column name suggests the role r.
func rankColumnName(r columnRole, name string) int { return rankPlainName(r, plainName(name)) }

func rankPlainName(r columnRole, name string) int {
	for {
		if rank := columnRanks[r][name]; rank > 0 {
			return rank
		}
		_, rest, more := strings.Cut(name, ".")
		if !more {
			return 0
		}
		name = rest
	}
}

// A cell is a value of a record with its name.
type cell struct {
	name, value string
	parent      string // the name of the enclosing object, if nested
	at          int64  // byte offset in the JSON value
	whole       bool   // the record is a complete JSON object
}

// isEmpty reports whether a record lacks the value. Kibana then writes a hyphen.
func (c cell) isEmpty() bool {
	return strings.TrimSpace(c.value) == "" || c.value == "-" || c.value == "null"
}

// isOfLogger reports whether a cell has a name that loggers give a message, and collectors do not give a line.
func (c cell) isOfLogger() bool {
	name := "." + plainName(c.name)
	return strings.HasSuffix(name, ".msg") || strings.HasSuffix(name, ".event")
}

// A columnRoles holds the index of the cell that has each role, or -1.
type columnRoles [numRoles]int

// hasTimeAndLevel reports whether a record has both under the names that loggers use. That shows a record even without a message.
func (roles columnRoles) hasTimeAndLevel(cells []cell) bool {
	at, level := roles[timeRole], roles[levelRole]
	return at >= 0 && rankColumnName(timeRole, cells[at].name) >= loggerTimeRank &&
		level >= 0 && rankColumnName(levelRole, cells[level].name) >= loggerLevelRank
}

// value returns the text of the cell that has the role r, or "".
func (roles columnRoles) value(cells []cell, r columnRole) string {
	if i := roles[r]; i >= 0 && i < len(cells) {
		return strings.TrimSpace(cells[i].value)
	}
	return ""
}

// rolesOf assigns roles by column name, and falls back to the cells' content for the message and the time.
func rolesOf(cells []cell) columnRoles {
	var found columnRoles
	var bestRank [numRoles]int
	for r := range found {
		found[r] = -1
	}

	for i, c := range cells {
		if c.isEmpty() {
			continue
		}

		name := plainName(c.name)
		for r := messageRole; r < numRoles; r++ {
			n := rankPlainName(r, name)
			if n <= bestRank[r] || !fitsRole(r, c.value) {
				continue
			}
			bestRank[r], found[r] = n, i
		}
	}

	if found[messageRole] < 0 { // use the longest cell that looks like a message
		longest := 20
		for i, c := range cells {
			if len(c.value) > longest && looksLikeMessage(c.value) {
				longest, found[messageRole] = len(c.value), i
			}
		}
	}

	for r := timeRole; r < numRoles; r++ {
		if found[r] == found[messageRole] {
			found[r] = -1
		}
	}

	if found[timeRole] < 0 {
		for i, c := range cells {
			if _, ok := parseTimeCell(c.value); ok && i != found[messageRole] && !isDigits(c.value) {
				found[timeRole] = i
				break
			}
		}
	}
	return found
}

func isDigits(s string) bool { return s != "" && ascii.AllDigits(s) }

// fitsRole reports whether value is plausible for the role r.
func fitsRole(r columnRole, value string) bool {
	switch r {
	case timeRole:
		_, ok := parseTimeCell(value)
		return ok
	case levelRole:
		return len(value) < 16
	case nodeRole:
		isLongNumber := len(value) >= 6 && isDigits(value)
		return len(value) < 256 && !strings.ContainsAny(value, " {\n") && !isLongNumber
	}
	return true
}

// looksLikeMessage reports whether s has several words or is itself a log record.
func looksLikeMessage(s string) bool {
	return strings.HasPrefix(s, "{") && strings.HasSuffix(strings.TrimSpace(s), "}") || strings.Count(s, " ") >= 2
}
