package timeline

import "github.com/raftdiag/raftdiag/model"

// unnamed is the hash of the empty name, which hashicorptrace logs for a request without its sender's ID. It is not a node.
const unnamed model.NodeID = 2166136261

// noteNames keeps the node names that an event lists.
func (f *sourceFeed) noteNames(names []string) {
	if f.nodeNames == nil {
		f.nodeNames = map[string]bool{}
	}
	for _, name := range names {
		f.nodeNames[name] = true
	}
}

// collectNames returns the names behind hashed IDs: those that events list, and each writer whose hash is its node's ID.
func (s *Store) collectNames() model.NodeNames {
	names := model.NodeNames{}
	for _, f := range s.feeds {
		for name := range f.nodeNames {
			names.Add(name)
		}
		for key := range f.strips {
			if key.writer != "" && model.HashName(key.writer) == key.node {
				names.Add(key.writer)
			}
		}
	}
	return names
}
