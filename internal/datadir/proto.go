package datadir

import "google.golang.org/protobuf/encoding/protowire"

// A message holds the fields of a protocol buffer that have the numbers 1 to 4, which are all
// that the files' small messages have. Their generated types would bring in the servers' modules.
type message struct {
	numbers [5]uint64
	bytes   [5][]byte
	lists   [5][][]byte // every value of a repeated field
}

// parseMessage reads a message. It reports whether the bytes are one.
func parseMessage(b []byte) (m message, ok bool) {
	for len(b) > 0 {
		field, kind, n := protowire.ConsumeField(b)
		if n < 0 {
			return m, false
		}
		_, _, tag := protowire.ConsumeTag(b)
		switch {
		case int(field) >= len(m.numbers):
		case kind == protowire.VarintType:
			m.numbers[field], _ = protowire.ConsumeVarint(b[tag:])
		case kind == protowire.BytesType:
			m.bytes[field], _ = protowire.ConsumeBytes(b[tag:])
			m.lists[field] = append(m.lists[field], m.bytes[field])
		}
		b = b[n:]
	}
	return m, true
}
