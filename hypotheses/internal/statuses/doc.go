// Package statuses judges the outputs of status commands, which say where nodes stood at one
// moment. [Read] finds who answered, and merges what one member said at one moment into a
// snapshot. The checks in checks.go say what one snapshot proves, or two that are far enough apart.
package statuses
