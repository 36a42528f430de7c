// Package snapshots judges the outputs of status commands, which say where nodes stood at one moment.
package snapshots
