package systems

import (
	_ "embed"
	"slices"
	"strings"
	"sync"
)

// A Program is software that is often mistaken for a Raft server.
type Program struct {
	Name   string       `yaml:"name" required:"true"`
	Detect List[string] `yaml:"detect" required:"true"`
	Says   string       `yaml:"says" required:"true"`
	Hint   string       `yaml:"hint" required:"true"` // where to look instead
}

//go:embed without-raft.yaml
var withoutRaftFile []byte

var programs = sync.OnceValue(func() (list []Program) {
	if err := Decode("systems/without-raft.yaml", withoutRaftFile, &list); err != nil {
		panic(err) // a test reads the file
	}
	return list
})

// FindProgram returns the first Program with a Detect string in text, or nil.
func FindProgram(text string) *Program {
	for i, p := range programs() {
		if slices.ContainsFunc(p.Detect, func(mark string) bool { return strings.Contains(text, mark) }) {
			return &programs()[i]
		}
	}
	return nil
}
