package pipestatus

import "bytes"

// A tail holds the newest bytes of a stream in a ring, so that a fast stream costs one copy and no allocation.
type tail struct {
	limit int
	ring  []byte // grows up to limit
	total int64  // bytes written
	head  []byte // the first of them, up to headSize
}

// headSize is enough to tell what kind of text a stream has.
const headSize = 64 << 10

func (t *tail) write(data []byte) {
	if t.ring == nil {
		t.ring = make([]byte, 0, t.limit) // pages that are never written cost nothing
	}
	t.head = append(t.head, data[:min(len(data), headSize-len(t.head))]...)

	for len(data) > 0 {
		n := min(len(data), t.limit-len(t.ring))
		if n > 0 {
			t.ring = append(t.ring, data[:n]...)
		} else {
			n = copy(t.ring[t.total%int64(t.limit):], data)
		}
		t.total += int64(n)
		data = data[n:]
	}
}

// copyLines returns a copy of the whole lines among the newest size bytes. If the stream has earlier ones, head is its start.
func (t *tail) copyLines(size int) (lines, head []byte) {
	size = min(size, len(t.ring))
	start := int((t.total - int64(size)) % int64(t.limit))
	end := min(start+size, len(t.ring))
	text := bytes.Join([][]byte{t.ring[start:end], t.ring[:size-(end-start)]}, nil)

	if t.total > int64(size) {
		_, text, _ = bytes.Cut(text, []byte("\n"))
		head = t.head
	}
	return text[:bytes.LastIndexByte(text, '\n')+1], head
}
