package stacks

import (
	"encoding/json"
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag/internal/input/godump"
	"github.com/raftdiag/raftdiag/model"
)

// RecordFile is the name of a Record beside its trace. Its first line is the holds in JSON, and the rest is a goroutine dump.
const RecordFile = "locks.trace"

// A Section is the part of a function that runs after one lock call and before its unlock.
type Section struct {
	Lock   model.Location `json:"lock"`
	Name   string         `json:"name,omitempty"`  // of the mutex, as the source has it
	Always []int          `json:"always,omitzero"` // the lines that only run with the mutex held
	Maybe  []int          `json:"maybe,omitzero"`  // the lines that do so on some paths
	Exits  []int          `json:"exits,omitzero"`  // the lines that can return with it held
}

// A Hold is a mutex that the watchdog found locked.
type Hold struct {
	Mutex  uint64 `json:"mutex"`
	Millis int    `json:"ms"` // for which it had been held, roughly
	Section

	// IsParallel is set if the stacks also have the goroutines of other tests, whose mutexes are not recorded.
	IsParallel bool `json:"parallel,omitempty"`
}

// A Record is the mutexes that were held when a test failed, and the stacks while they were.
type Record struct {
	Holds      []Hold
	Goroutines []*godump.Goroutine
}

// ParseRecord reads the text of the RecordFile at source.
func ParseRecord(source, text string) (r Record, err error) {
	head, _, _ := strings.Cut(text, "\n")
	if err := json.Unmarshal([]byte(head), &r.Holds); err != nil {
		return Record{}, fmt.Errorf("read %s: %w", source, err)
	}

	r.Goroutines, err = godump.ParseAll(text)
	if err != nil {
		return Record{}, fmt.Errorf("read %s: %w", source, err)
	}

	for _, g := range r.Goroutines {
		g.Shown.Source = source
	}
	return r, nil
}
