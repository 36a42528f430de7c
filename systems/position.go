package systems

import (
	"fmt"
	"strconv"

	"go.yaml.in/yaml/v4"
)

// A Position is a line of a file. Decode fills in a field At of this type with the line
// at which its struct begins.
type Position struct {
	File string
	Line int
	node *yaml.Node // the mapping that begins there
}

// Of returns the position of a key of the struct that begins at p, or p if the file does not give that key.
func (p Position) Of(key string) Position {
	if i := p.find(key); i >= 0 {
		return Position{File: p.File, Line: p.node.Content[i].Line}
	}
	return p
}

// Has reports whether the file gives a key of the struct that begins at p.
func (p Position) Has(key string) bool { return p.find(key) >= 0 }

// find returns the index of a key among the children of the mapping, or -1.
func (p Position) find(key string) int {
	for i := 0; p.node != nil && i < len(p.node.Content); i += 2 {
		if p.node.Content[i].Value == key {
			return i
		}
	}
	return -1
}

// to returns the position of another node of the file.
func (p Position) to(n *yaml.Node) Position { return Position{p.File, n.Line, n} }

func (p Position) String() string { return p.File + ":" + strconv.Itoa(p.Line) }

// WithColumn returns FILE:LINE:COLUMN. A mapping has a whole rule on one line, so its errors need the column.
func (p Position) WithColumn() string {
	if p.node == nil {
		return p.String()
	}
	return p.String() + ":" + strconv.Itoa(p.node.Column)
}

// Errorf returns an error that begins with the position.
func (p Position) Errorf(format string, args ...any) error {
	return fmt.Errorf("%s: %w", p, fmt.Errorf(format, args...))
}
