package intake

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"io"
	"time"
)

// A busy log with whole seconds may have a single time in its head, so its order shows only further on.

const (
	maxAhead     = 64 << 20 // bytes of text that are searched for the order; they are held in memory
	maxPipeAhead = 3 << 20  // likewise of a pipe, whose limits on groups and nodes are not checked meanwhile
	maxUnstamped = 1 << 20  // bytes without a timestamp that end the search
	enoughSteps  = 3        // rises or falls; fewer also come from a clock that is set back, or from concatenated logs
)

// isNewestFirstAhead reports whether the text of in is sorted newest first, although [newestFirst] does not see that in its head.
// head is unpacked, and whole means that it is the entire text. It consumes nothing from in, but invalidates what was peeked.
func (d *Desk) isNewestFirstAhead(ctx context.Context, p streamOrigin, in *bufio.Reader, packing Packing, head []byte, whole bool) bool {
	text, encoding := decodeHead(head)
	if !isText(text) {
		return false
	}

	var start orderSearch
	start.read(bytes.NewReader(text))
	isInOrder := start.order.rises >= enoughSteps && !start.isNewestFirst()
	if start.stamped == 0 || isInOrder {
		return false
	}
	if d.Plain != nil && d.Plain(text) {
		return false
	}
	if whole {
		return start.isNewestFirst()
	}

	most := int64(maxAhead)
	if p.isPipe {
		most = maxPipeAhead
	}

	var all orderSearch
	readAhead(in, func(r io.Reader) {
		z, err := Unpack(contextReader{ctx, r}, packing)
		if err != nil {
			return // the reader of the log reports it
		}
		defer z.Close()

		r = NewTextReader(io.LimitReader(z, most))
		if encoding.hasCREnds {
			r = crToLFReader{r}
		}
		all.read(r)
	})
	return all.isNewestFirst()
}

// readAhead lets look read from in, and then puts those bytes back, since a pipe cannot be opened again.
func readAhead(in *bufio.Reader, look func(io.Reader)) {
	var seen bytes.Buffer
	rest := new(*in)
	look(io.TeeReader(rest, &seen))
	*in = *bufio.NewReaderSize(io.MultiReader(&seen, rest), rest.Size())
}

// An orderSearch follows the times of a text until they show its order.
type orderSearch struct {
	order   timeOrder
	left    map[string]time.Time // by writer, the time before the current one
	stamped int                  // the offset after the last line with a timestamp, or 0
}

// read takes lines from r until the order is known, or no more is to be learned.
func (s *orderSearch) read(r io.Reader) {
	in, release := borrowReader(&lineReaders, r, MaxLine)
	defer release()

	for offset := 0; offset-s.stamped < maxUnstamped && !s.isDecided(offset); {
		line, err := in.ReadSlice('\n')
		offset += len(line)
		if s.add(string(bytes.TrimRight(line, "\r\n"))) {
			s.stamped = offset
		}
		if err != nil && !errors.Is(err, bufio.ErrBufferFull) {
			return
		}
	}
}

// add counts the time of a line, and reports whether it has one.
func (s *orderSearch) add(line string) bool {
	t, ok := findTimestamp(line)
	if !ok {
		return false
	}

	writer := ""
	if isOnlyTime(line) {
		writer = "alone"
	}

	// Threads print the old second and the new one in turn, which says nothing about the order.
	current := s.order.last[writer]
	isJitter := t.Equal(s.left[writer]) && t.Sub(current).Abs() <= time.Second
	if t.Equal(current) || isJitter {
		return true
	}

	if s.left == nil {
		s.left = map[string]time.Time{}
	}
	s.left[writer] = current
	s.order.add(writer, t)
	return true
}

// isDecided reports whether the text up to an offset shows the order. The first lines of merged logs may fall by chance, so falls
// decide only after the head.
func (s *orderSearch) isDecided(offset int) bool {
	hasRisen := s.order.rises >= enoughSteps
	if offset < headSize {
		return hasRisen && s.order.falls <= s.order.rises
	}
	return hasRisen || s.order.falls >= enoughSteps && s.isNewestFirst()
}

func (s *orderSearch) isNewestFirst() bool { return s.order.isNewestFirst(3) }
