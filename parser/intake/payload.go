package intake

import (
	"regexp"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// A log store takes a structured record apart: it moves the message or the time, nests the rest, or makes a column of each field.
// This file puts the record together again, so that the parser reads what the program has logged.

// sentenceStart matches a message that may mention a time, as in "lease expired at 2024-05-06T10:11:12Z".
var sentenceStart = regexp.MustCompile(`^[A-Za-z]+ [a-z]+[ :]`)

// isWholeLine reports whether a message is a line as the program wrote it, so that any field beside it is a copy or the container's.
func isWholeLine(message string) bool {
	t, isStamped := findTimestamp(message)
	return strings.HasPrefix(message, "{") || isStamped && t.Year() != stamp.UnknownYear && !sentenceStart.MatchString(message)
}

// payloadOf returns the program's record within a record of an export, or nil if it has no fields or no logger wrote it.
// whole is the export's record, unless that is a row of cells.
func payloadOf(whole gjson.Result, cells []cell, roles columnRoles) object {
	if isHitOfFields(whole) {
		whole, cells = gjson.Result{}, rowOfHit(whole, cells)
	}
	if roles[messageRole] < 0 {
		return payloadWithoutMessage(whole, cells, roles)
	}

	message := cells[roles[messageRole]]
	isJoinedLines := strings.Contains(strings.TrimSpace(message.value), "\n") && !message.isOfLogger() // such as a stack trace
	if isWholeLine(message.value) || isJoinedLines {
		return nil
	}

	parent := message.parent
	if !whole.IsObject() {
		own := withoutDatadogColumns(cells)
		whole, parent = gjson.Parse(nestCells(own, 0).json()), parentOf(strings.TrimSpace(own[roles[messageRole]].name))
	}

	// Rust's tracing has the message among its fields, and the node beside them.
	holder := objectAt(whole, parent)
	record := holder
	if parent == "fields" || strings.HasSuffix(parent, ".fields") {
		record = objectAt(whole, parentOf(parent))
	}

	inHolder := objectOf(holder)
	at := slices.IndexFunc(inHolder, isLoggerMessage)
	if at < 0 {
		return nil
	}

	fields := objectOf(record)
	if isDatadogLog(record) {
		fields = append(object{inHolder[at]}, objectOf(record.Get("attributes"))...)
	}
	return completePayload(withoutContainer(fields), cells, roles)
}

// payloadWithoutMessage is payloadOf for a record that has only fields, as zerolog writes them.
func payloadWithoutMessage(whole gjson.Result, cells []cell, roles columnRoles) object {
	if !roles.hasTimeAndLevel(cells) {
		return nil
	}
	if !whole.IsObject() {
		whole = gjson.Parse(nestCells(withoutDatadogColumns(cells), 0).json())
	}

	// The level is the logger's, so the record is the object around it. Only Google Cloud moves that key out.
	record := whole.Get("jsonPayload")
	if !record.IsObject() {
		record = objectAt(whole, parentOf(strings.TrimSpace(cells[roles[levelRole]].name)))
	}
	return completePayload(withoutContainer(objectOf(record)), cells, roles)
}

func parentOf(name string) string { return name[:max(strings.LastIndexByte(name, '.'), 0)] }

func isLoggerMessage(f field) bool {
	return f.value.Type == gjson.String && slices.Contains([]string{"msg", "message", "event"}, plainName(f.key))
}

// withoutContainer removes the keys that a container has put among a record's own.
func withoutContainer(fields object) object {
	fields = withoutFluentTimes(fields)
	isOfContainer := containerKeys(fields)
	return slices.DeleteFunc(fields, func(f field) bool { return isOfContainer(f.key) && !isLoggerMessage(f) })
}

// findOwnTime returns the index of the time at which a record was logged, or -1. Beats and Logstash add @timestamp for when they read
// the line. It is also hclog's key, in whose records time is a duration.
func findOwnTime(fields object) int {
	isOfHclog := slices.Contains(fields.keys(), "@message")
	at := slices.IndexFunc(fields, func(f field) bool { return isTime(f) && (f.key == "@timestamp") == isOfHclog })
	if at < 0 {
		return slices.IndexFunc(fields, isTime)
	}
	return at
}

func isTime(f field) bool {
	return columnRanks[timeRole][plainName(f.key)] >= loggerTimeRank && fitsRole(timeRole, f.value.String())
}

func isLevel(f field) bool {
	return columnRanks[levelRole][plainName(f.key)] >= loggerLevelRank && f.value.Type != gjson.JSON
}

// completePayload gives a record a time and a level in the spelling of loggers, and takes the container's where it has none. It
// returns nil for a record without other fields.
func completePayload(fields object, cells []cell, roles columnRoles) object {
	writer := "" // the collector's key for it
	if at := roles[nodeRole]; at >= 0 && namesProcess(cells[at].name) {
		writer = strings.TrimSpace(cells[at].name)
	}

	var record object
	if at := findOwnTime(fields); at >= 0 {
		record = append(record, timeField(fields[at].value))
		fields = slices.Delete(fields, at, at+1)
	} else if at := roles.value(cells, timeRole); at != "" {
		record = append(record, stringField("time", normalTime(at)))
	}
	if level := roles.value(cells, levelRole); level != "" && !slices.ContainsFunc(fields, isLevel) {
		record = append(record, stringField("level", level))
	}

	hasFields := false
	for _, f := range fields {
		switch {
		case isLoggerMessage(f):
			f.key = plainName(f.key)
		case isLevel(f):
			f.key = "level"
		case f.key == "@timestamp", writer != "" && strings.HasPrefix(writer+".", f.key+"."):
			continue
		default:
			hasFields = true
		}
		record = append(record, f)
	}
	if !hasFields {
		return nil
	}
	return record
}

// timeField leaves a time as loggers write it, and converts that of a spreadsheet or a web page.
func timeField(v gjson.Result) field {
	if v.Type == gjson.Number {
		return field{"time", v}
	}
	return stringField("time", normalTime(strings.TrimSpace(v.String())))
}
