package systems

import (
	"errors"

	"go.yaml.in/yaml/v4"
)

// A List is a list of which a file may give a single item without brackets.
type List[T any] []T

// UnmarshalYAML reads a list, or its only item.
func (l *List[T]) UnmarshalYAML(n *yaml.Node) error {
	return (&yaml.Node{Kind: yaml.SequenceNode, Content: itemsOf(n)}).Load((*[]T)(l), yaml.WithKnownFields())
}

func itemsOf(n *yaml.Node) []*yaml.Node {
	if n.Kind == yaml.SequenceNode {
		return n.Content
	}
	return []*yaml.Node{n}
}

// Pairs are the entries of a mapping whose order matters.
type Pairs[V any] []Pair[V]

// A Pair is one entry of Pairs.
type Pair[V any] struct {
	At    Position
	Key   string
	Value V
}

func (Pairs[V]) isPairs() {}

// UnmarshalYAML reads a mapping, whose keys may repeat.
func (p *Pairs[V]) UnmarshalYAML(n *yaml.Node) error {
	if n.Kind != yaml.MappingNode {
		return errors.New("expected a mapping (key: value)")
	}

	*p = make(Pairs[V], len(n.Content)/2)
	for i := range *p {
		var value any = &(*p)[i].Value
		if list, ok := value.(*[]string); ok {
			value = (*List[string])(list)
		}

		if err := n.Content[2*i].Load(&(*p)[i].Key); err != nil {
			return err
		}
		if err := n.Content[2*i+1].Load(value, yaml.WithKnownFields()); err != nil {
			return err
		}
	}
	return nil
}
