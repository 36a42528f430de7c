package sink

import "encoding/json"

// Names adds the node names whose hashes the event has as IDs, unless there are none.
func (b *Batch) Names(names []string) *Batch {
	if b != nil && len(names) > 0 {
		list, _ := json.Marshal(names) // strings always encode
		b.buf = append(b.key("names"), list...)
	}
	return b
}
