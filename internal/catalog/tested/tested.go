// Package tested lists the versions of each system that raftdiag has been run against. The rules for any other system
// were written from its source code and from published logs.
package tested

import (
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// Versions returns the tested versions of a system as a list for a sentence, or the empty string.
func Versions(s model.System) string { return strings.Join(versions[s], ", ") }

// HasLogs reports whether the system's log lines are tested. A distribution logs the lines of the system that it runs.
func HasLogs(s model.SystemInfo) bool { return len(versions[s.System])+len(versions[s.Runs]) > 0 }

// Describe says what is tested of a system, for a list of systems.
func Describe(s model.SystemInfo) string {
	switch {
	case Versions(s.System) != "":
		return "tested: " + Versions(s.System)
	case HasLogs(s):
		return "logs tested as " + string(s.Runs) + ", commands untested"
	}
	return "untested"
}

// Caveat says in one line what is untested of a system. It is empty for a tested one.
func Caveat(s model.SystemInfo) string {
	switch {
	case Versions(s.System) != "":
		return ""
	case HasLogs(s):
		return "The commands for " + s.Title + "; its " + string(s.Runs) + " logs are tested."
	case s.System == model.UnknownSystem:
		return "These logs identify no system that raftdiag has been run against."
	}
	return "raftdiag has not been run against " + s.Title + "."
}
